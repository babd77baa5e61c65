// Reboots a Linux machine that has a root shell. Its kernel's boot id is both the guard and the proof.
import { patientTimeoutMs, requireBoot } from '../../../leases/boot.ts'
import { nodeOf } from '../../../own-commands.ts'
import { describeSource } from '../../../source.ts'
import type { SourceLike } from '../../../target/keys/source.ts'
import { asRoot } from '../../on-node.ts'
import { onlyInBoot, requireOwnKernel } from '../../own-kernel.ts'
import { rootRuns } from '../../planned.ts'
import { acceptsLogins, ignoreLostSession, requestBy, whyNotOnNode, type RebootMethod } from './method.ts'

/** Without options, it asks init to stop the services first: reboot(8). */
const command = 'reboot'
/** A shell adds this to the number of the signal that has ended a command. */
const signalled = 128

/** `own` replaces the usual command. */
export function byShell(own: SourceLike | undefined): RebootMethod {
  return {
    every: '500ms',
    whyImpossible(node, target) {
      if (!nodeOf(target, node)?.root) return `it needs a root shell on ${node}`
      return own === undefined ? undefined : whyNotOnNode(own)
    },
    inspect: requireOwnKernel,
    async request({ boot }, node, context) {
      if (own !== undefined) return asRoot(node, onlyInBoot(boot), context).then(() => requestBy(own, node, context))
      const ended = await context.access
        .root(node)
        .run(`${onlyInBoot(boot)}\n${command}`, { signal: context.signal, timeoutMs: patientTimeoutMs })
        .catch(ignoreLostSession)
      if (ended?.code && ended.code < signalled)
        throw new Error(`\`${command}\` on ${node} exited with ${ended.code}: ${(ended.stderr || ended.stdout).trim()}`)
      return ended?.stdout
    },
    async stateOf({ boot }, node, context) {
      if (!(await acceptsLogins(node, context))) return 'down'
      const { id } = await requireBoot(context.access, node, context.signal, patientTimeoutMs)
      return id.startsWith(boot) ? 'unchanged' : 'rebooted'
    },
    plan: (node, target) => ({
      do: [own === undefined ? rootRuns(node, command) : describeSource(own, node, target)],
      proof: [`${node} stops answering, and then has another boot id`],
    }),
  }
}
