// The change of a step that has an `undo`. It is journalled like a fault, so any process can undo it.
import { AccessError, quote } from '../../../access.ts'
import type { FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { stepChange } from '../../../leases/journal.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import { readSource, timeoutOf } from '../../../source.ts'
import { folderOf } from '../../../sources/read-command.ts'
import type { Source } from '../../../target/keys/source.ts'
import { messageOf } from '../../../text/error-text.ts'
import { machineNamed } from './places.ts'
import { unlessRefused } from './refusals.ts'

export interface StepChange {
  /** Makes the change, and never rejects. The journal does not keep it. */
  act?(lease: string): Promise<void>
  /** how long that may take */
  limitMs: number
  undo: Source
  /** what the placeholders meant when the change was made */
  place: { node?: string | undefined; primary?: string | undefined; variables: Record<string, string> }
  /** a machine, or the role; absent if the undo runs where the change was made */
  on?: [string] | 'primary' | undefined
  /** where a `clientCommand` runs */
  folder: string
  /** the undo in words, without secrets */
  byHand: string
  /** the values among the variables that must not be shown */
  secrets: string[]
}

/** Waits for a healthy cluster. Undefined if it stays unhealthy. */
export type Recovery = (
  context: FaultContext,
) => Promise<{ primary: string | undefined; wasUnhealthy: boolean } | undefined>

const unknownResult = 'the run ended during the step, so `undo` was not run. Check whether the step made its change'

export function stepChangeKind(recovery: Recovery): FaultKind<StepChange> {
  const proofs = new WeakMap<FaultContext, Proof>()
  return {
    name: stepChange,
    what: 'The change of a `do` step or of t.run() that has an `undo`. It is not a failure, and excuses no outage.',
    effect: () => 'unharmed',
    needs: [],
    timeoutMs: ({ limitMs, undo }) => Math.max(limitMs, timeoutOf(undo) ?? actionLimitMs),
    inject: async (change, _, { lease }) => change.act?.(lease),
    // The step judges its own output.
    prove: async () => ({ proven: true, evidence: 'the step has ended' }),

    async heal(change, _, context) {
      if (context.unproven) return
      const { proof, hasRun } = await undo(change, context, recovery)
      if (!proof.proven && !hasRun) throw new Error(proof.why)
      proofs.set(context, proof)
    },

    proveHealed: async (_change, _, context) => proofs.get(context) ?? { proven: false, why: unknownResult },
    undo: ({ byHand }) => byHand,
  }
}

interface Attempt {
  proof: Proof
  hasRun: boolean
}

async function undo(change: StepChange, context: FaultContext, recovery: Recovery): Promise<Attempt> {
  if (change.on === 'primary') {
    const { primary } = (await recovery(context)) ?? {}
    if (primary === undefined) throw new Error('`undo` did not run, because it needs a healthy cluster with a primary')
    return attempt({ ...change, place: { ...change.place, primary } }, primary, context)
  }
  // It does not wait at first, because the change may be what keeps the cluster unhealthy.
  const first = await attempt(change, change.on?.[0], context)
  if (first.proof.proven || !(await recovery(context))?.wasUnhealthy) return first
  return attempt(change, change.on?.[0], context)
}

async function attempt(change: StepChange, runsOn: string | undefined, context: FaultContext): Promise<Attempt> {
  const { access, signal } = context
  const { place, secrets, folder } = change
  const { clientCommand } = change.undo
  // `haywire heal` may be started in any folder.
  const isElsewhere = clientCommand !== undefined && folder !== folderOf(access.target)
  const source = {
    ...change.undo,
    ...(isElsewhere && { clientCommand: `cd ${quote(folder)} || exit\n${clientCommand}` }),
  }
  const machine = runsOn ?? place.node
  const say = (result: string): string =>
    secrets.reduce(
      (rest, secret) => rest.replaceAll(secret, '…'),
      `\`undo\`${machine ? ` on ${machine}` : ''} ${result}`,
    )
  try {
    const options = { access, signal, runsOn, called: 'undo', isAction: true, limitMs: actionLimitMs }
    const node = place.node ?? runsOn
    const result = await readSource(source, { ...place, node, ...options })
    const [own, primary] = [node, place.primary].map(name => (name ? machineNamed(name, access.target) : undefined))
    const { answer, problem = '', output } = unlessRefused(result, source, { ...place, node: own, primary })
    const success = source.expect ? `showed "${source.expect.join('", "')}"` : 'succeeded'
    return {
      proof: answer ? { proven: true, evidence: say(success) } : { proven: false, why: say(problem) },
      hasRun: output.connection !== 'refused',
    }
  } catch (error) {
    const hasRun = error instanceof AccessError && ['timeout', 'broken', 'host-changed'].includes(error.kind)
    return { proof: { proven: false, why: say(`gave no answer (${messageOf(error)})`) }, hasRun }
  }
}
