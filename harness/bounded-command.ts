// Runs a user's command on a node so that nothing of it outlives it or its timeout, even what ignores SIGTERM.
import { quote } from './access.ts'

/** Between SIGTERM and SIGKILL, so that a trap can remove its files. */
const graceS = 1

/** How much longer than the timeout to wait for the node's answer. */
export const boundedExtraMs = (graceS + 2) * 1000

/**
 * A shell command that exits as `command` does, or with 124 after that time. It then ends what the command has left
 * running, except in a session of its own. Without `timeout`, which every Linux has, there is no limit on the node.
 */
export function bounded(command: string, seconds: number): string {
  // `timeout` waits only for its own child, so that is a shell which SIGTERM always ends. BusyBox's makes no process
  // group and exits 143, and its `kill` rejects `--`. A session also holds the groups of any `timeout` in the command.
  // An image without a shell has only Haywire's, on the PATH. For HAYWIRE_TIMEOUT, see `timeoutWithoutOrphans`.
  return `(set -- sh -c ${quote(command)}
[ -z "\${HAYWIRE_TIMEOUT-}" ] || exec sh -c "$HAYWIRE_TIMEOUT" sh KILL ${seconds} "$@"
command -v timeout >/dev/null || exec "$@"
$(command -v setsid) timeout ${seconds} "$([ -x /bin/sh ] && echo /bin/sh || echo sh)" -c '"$@"; exit' sh "$@" &
wait $!; code=$?
case $code in 124 | 143)
  if pkill -s $! || kill -TERM -$!; then sleep ${graceS}; pkill -KILL -s $!; fi 2>/dev/null
esac
kill -KILL -$! 2>/dev/null
exit $code) </dev/null`
}
