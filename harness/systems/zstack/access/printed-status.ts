// Returns the output of `zsha status`, or of `zsha status-conf`, which adds the cluster's configuration.
import type { Access } from '../../../access.ts'
import { answered, completed } from '../../../access/unanswered.ts'
import type { Origin } from '../../shared/facts/read-facts.ts'
import { Sections } from '../facts/sections.ts'

/** The timeout for zsha, which waits for unresponsive nodes and for a hung volume. */
export const consoleLimitMs = 20_000

/**
 * How an assertion polls zsha. On an isolated node, the output can be seconds old, so the last poll must begin after
 * the limit. The timeout is doubled to allow for the login.
 */
export const statusPolling = { every: '500ms', pollWithin: `${2 * consoleLimitMs}ms` } as const

export type StatusCommand = 'zsha status' | 'zsha status-conf'

/** It runs the command at most once. */
export function statusOrigin(
  at: { access: Access; node: string; signal: AbortSignal },
  command: StatusCommand,
): Origin<Sections> {
  const { access, node, signal } = at
  let printed: Promise<string> | undefined
  return {
    ...at,
    async ask() {
      const text = await (printed ??= printedStatus(access, node, signal, command))
      return { raw: new Sections(text, access.target), output: { text, lacksExitCode: true } }
    },
    rawOf: ({ text }) => new Sections(text, access.target),
  }
}

export async function printedStatus(
  access: Access,
  node: string,
  signal: AbortSignal,
  command: StatusCommand = 'zsha status',
): Promise<string> {
  const called = `${command} on ${node}`
  const result = await access.console(node).run(command, { signal, timeoutMs: consoleLimitMs })
  // Some versions print fewer sections, so only the exit code shows a cut. Behind an `entry` there is none.
  const hasPrompt =
    result.code === null && access.target.nodes.some(({ name, console }) => name === node && console.entry)
  const { stdout, stderr } = hasPrompt ? result : completed(called, result)
  return answered(called, stdout + stderr)
}
