// A `timeout` for a container without a sidecar, where an orphan becomes a child of the product's main process.
//
// PostgreSQL takes an orphan that was killed for a crashed backend, and ends all sessions. Redis never reaps one, and
// BusyBox's `timeout` leaves one at every call. So what a command leaves behind when it exits has to stay: it is an
// orphan by then, and a shell cannot adopt orphans, which takes prctl(PR_SET_CHILD_SUBREAPER).

/** A shell that starts one program after another is killed between two of them, which may take several rounds. */
const attemptsPerRound = 30

/**
 * A script for `sh -c SCRIPT sh SIGNAL SECONDS PROGRAM...`, which exits 124 after that time. A process gets the signal
 * only while it is stopped and has no child, not even a dead one. Each attempt lets it run a little longer to reap.
 */
export const timeoutWithoutOrphans = `signal=$1 seconds=$2; shift 2
end() (
  attempt=0
  while [ $((attempt += 1)) -le ${attemptsPerRound} ] && kill -STOP $1; do
    children=$(grep -ls "^PPid:.$1\\$" /proc/[0-9]*/status)
    if [ -z "$children" ]; then kill -$signal $1; kill -CONT $1; exit; fi
    for child in $children; do grep -qs '^State:.Z' $child || { child=\${child#/proc/}; end \${child%/*}; }; done
    kill -CONT $1
    turns=$((attempt * attempt / 4)); while [ $((turns -= 1)) -gt 0 ]; do :; done
  done
)
sleep $seconds </dev/null >/dev/null 2>&1 & timer=$!
{ { "$@" <&9 9<&-; code=$?; kill -KILL $timer 2>/dev/null; exit $code; } & } 9<&0
wait $timer 2>/dev/null || { wait $!; exit; }
while end $!; kill -0 $!; do sleep 0.2; done 2>/dev/null
exit 124`
