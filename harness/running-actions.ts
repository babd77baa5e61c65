// A command on a node goes on if Haywire stops waiting, and could take effect after its undo. So a heal waits for it.
import { AccessError, quote } from './access.ts'
import { timedOut } from './text/no-answer.ts'

/** Whether a command or request timed out or broke off, so that it may have taken effect, or may yet do so. */
export function isUnanswered(error: unknown): boolean {
  return error instanceof AccessError && ['broken', 'timeout'].includes(error.kind)
}

const runAction = 'set -- "$HAYWIRE_ACTION"; unset HAYWIRE_ACTION; eval "set --; $1"; exit'

/**
 * While the shell command runs, a process has the fault's `lease` among its arguments. The command is not among them,
 * because a `pkill -f` in it would kill that process.
 */
export function asAction(command: string, lease: string | undefined): string {
  return lease
    ? `HAYWIRE_ACTION=${quote(command)} sh -c ${quote(runAction)} haywire-action-${lease}`
    : `{ ${command}\n}`
}

/**
 * A script that sends the command SIGTERM at its timeout, if the node has `timeout`. The command may
 * have started the user's service, so it gets no SIGKILL. The script waits for the processes that go on instead.
 */
export function withActionTimeout(command: string, limitS: number): string {
  // BusyBox's `timeout` exits 143. A session also holds the groups of any `timeout` in the command. In a container, a
  // zombie may stay forever. For HAYWIRE_TIMEOUT, see `timeoutWithoutOrphans`. A sidecar's `sh` changes to the node's
  // root directory, where the tools have other paths.
  return `began=$(date +%s)
set -- $(command -v setsid >/dev/null && echo setsid) $(command -v timeout >/dev/null && echo timeout ${limitS})
[ -z "\${HAYWIRE_TIMEOUT-}" ] || set -- sh -c "$HAYWIRE_TIMEOUT" sh TERM ${limitS}
{ session=$(HAYWIRE_ACTION=${quote(command)} sh -c 'echo $$; exec "$@" >&3 3>&-' sh "$@" sh -c ${quote(runAction)})
code=$?; } 3>&1
[ $code != 143 ] || [ $(($(date +%s) - began)) -lt ${Math.floor(limitS)} ] || code=${timedOut}
while [ $code = ${timedOut} ] && grep -qsE "[)] [^Z] [0-9]+ [0-9]+ $session " /proc/[0-9]*/stat; do sleep 0.2; done
(exit $code)`
}

/** A script that ends when no process has `haywire-KIND-LEASE` among its arguments. */
export function untilEnded(kind: 'action' | 'upgrade', lease: string): string {
  return `while ${stillRuns(kind, lease)}; do sleep 0.2; done`
}

/** A shell condition that holds while there is such a process. */
export function stillRuns(kind: 'action' | 'upgrade', lease: string): string {
  // In this form, the pattern does not match its own command line.
  return `grep -qsa ${quote(`haywire-${kind}[-]${lease}`)} /proc/[0-9]*/cmdline`
}
