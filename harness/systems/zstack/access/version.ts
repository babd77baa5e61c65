// Runs `zsha -v` on a node.
import type { Access } from '../../../access.ts'
import { answered, completed } from '../../../access/unanswered.ts'
import { readFacts, textOrigin } from '../../shared/facts/read-facts.ts'
import { versionFact } from '../facts/version.ts'
import { consoleLimitMs } from './printed-status.ts'

/** `version` throws `Unreadable` when it is used, if Haywire cannot read it. */
export function versionOn(
  at: { access: Access; node: string; signal: AbortSignal },
  program = 'zsha',
): Promise<{ version: string }> {
  const { access, node, signal } = at
  const ask = async (): Promise<string> => {
    const called = `${program} -v on ${node}`
    const result = await access.console(node).run(`${program} -v`, { signal, timeoutMs: consoleLimitMs })
    const { stdout, stderr } = completed(called, result)
    return answered(called, stdout + stderr)
  }
  return readFacts({ version: versionFact }, textOrigin(at, ask))
}
