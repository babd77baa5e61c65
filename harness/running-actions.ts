// A command on a node goes on if Haywire stops waiting, and could take effect after its undo. So a heal waits for it.
import { AccessError, quote } from './access.ts'

/** Whether a command or request timed out or broke off, so that it may have taken effect, or may yet do so. */
export function isUnanswered(error: unknown): boolean {
  return error instanceof AccessError && ['broken', 'timeout'].includes(error.kind)
}

/**
 * While the shell command runs, a process has the fault's `lease` among its arguments. The command is not among them,
 * because a `pkill -f` in it would kill that process.
 */
export function asAction(command: string, lease: string | undefined): string {
  const run = 'set -- "$HAYWIRE_ACTION"; unset HAYWIRE_ACTION; eval "$1"; exit'
  return lease ? `HAYWIRE_ACTION=${quote(command)} sh -c ${quote(run)} haywire-action-${lease}` : command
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
