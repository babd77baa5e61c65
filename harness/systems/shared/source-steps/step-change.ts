// The change of a step that has an `undo`. It is journalled like a fault, so any process can undo it.
import { AccessError, quote } from '../../../access.ts'
import type { FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { readBeforeUndo, readUntil, type Reading } from '../../../faults/own-change.ts'
import { stepChange, undoNotNeeded } from '../../../leases/journal.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import { readSource, timeoutOf, type SourceResult } from '../../../source.ts'
import { readLimitS } from '../../../sources/output.ts'
import { folderOf } from '../../../sources/read-command.ts'
import type { Source } from '../../../target/keys/source.ts'
import type { OwnPlace } from './companion.ts'
import { asProof, type UsualNo } from './proof.ts'
import { unanswered } from './step-reader.ts'

export interface StepChange {
  /** Makes the change, and never rejects. The journal does not keep it. */
  act?(lease: string): Promise<void>
  /** how long that may take */
  limitMs: number
  undo: Source
  /** what the placeholders meant when the change was made */
  place: { node?: string | undefined; primary?: string | undefined; variables: Record<string, string> }
  /** where the undo runs */
  on?: OwnPlace
  /** the step's `prove`, which has said no before the action; the journal of an earlier release may lack it */
  proof?: ChangeProof
  /** where a `clientCommand` runs */
  folder: string
  /** the undo in words, without secrets */
  byHand: string
  /** the values among the variables that must not be shown */
  secrets: string[]
}

interface ChangeProof {
  source: Source
  on: OwnPlace
  lagMs: number
  usual: UsualNo | undefined
}

/** Waits for a healthy cluster. Undefined if it stays unhealthy. */
export type Recovery = (
  context: FaultContext,
) => Promise<{ primary: string | undefined; wasUnhealthy: boolean } | undefined>

const unknownResult = 'the step has no `prove`, so `undo` was not run. Check whether the step made its change'

export function stepChangeKind(recovery: Recovery): FaultKind<StepChange> {
  const proofs = new WeakMap<FaultContext, Proof>()
  return {
    name: stepChange,
    what: 'The change of a `do` step or of t.run() that has an `undo`. It is not a failure, and excuses no outage.',
    effect: () => 'unharmed',
    needs: [],
    timeoutMs: ({ limitMs, undo, proof }) =>
      Math.max(limitMs, timeoutOf(undo) ?? actionLimitMs) +
      (proof ? proof.lagMs + 2 * (timeoutOf(proof.source) ?? 1000 * readLimitS) : 0),
    inject: async (change, _, { lease }) => change.act?.(lease),
    // The step judges its own output.
    prove: async () => ({ proven: true, evidence: 'the step has ended' }),

    async heal(change, _, context) {
      if (!change.proof) return undefined
      const { proof, hasRun } = await undo({ ...change, proof: change.proof }, context, recovery)
      if (!proof.proven && !hasRun) throw new Error(proof.why)
      proofs.set(context, proof)
      return hasRun ? undefined : undoNotNeeded
    },

    proveHealed: async (_change, _, context) => proofs.get(context) ?? { proven: false, why: unknownResult },
    undo: ({ byHand }) => byHand,
  }
}

type ProvenChange = StepChange & { proof: ChangeProof }

interface Undone {
  proof: Proof
  hasRun: boolean
}

async function undo(written: ProvenChange, context: FaultContext, recovery: Recovery): Promise<Undone> {
  if (written.on === 'primary' || written.proof.on === 'primary') {
    const { primary } = (await recovery(context)) ?? {}
    if (primary === undefined) throw new Error('`undo` did not run, because it needs a healthy cluster with a primary')
    return attempt({ ...written, place: { ...written.place, primary } }, context, true)
  }
  // It does not wait at first, because the change may be what keeps the cluster unhealthy.
  const first = await attempt(written, context, false)
  if (first.proof.proven) return first
  const recovered = await recovery(context)
  if (!recovered || (first.hasRun && !recovered.wasUnhealthy)) return first
  const second = await attempt(written, context, true)
  return { ...second, hasRun: first.hasRun || second.hasRun }
}

async function attempt(change: ProvenChange, context: FaultContext, isHealthy: boolean): Promise<Undone> {
  const { source, lagMs, usual } = change.proof
  const read = async (): Promise<{ reading: Reading; said: string }> => {
    const { result, say } = await ask('prove', change, context)
    const { answer, problem } = asProof(result, source, usual)
    const other = asProof(result, source).answer === null ? 'unreadable' : 'changed'
    return { reading: answer === false ? 'as before' : other, said: say(problem ?? 'still shows the change') }
  }
  const waiting = { lagMs, signal: context.signal }
  // The action of a run that was killed may still be at work.
  const before = await readBeforeUndo(read, {
    ...waiting,
    mayYetChange: Boolean(context.unproven && !context.mayBeLate),
  })
  // A node that is still recovering may lack the change only for now.
  if (before.reading === 'as before' && !isHealthy)
    return { proof: { proven: false, why: `${before.said}, but the cluster is not healthy` }, hasRun: false }
  if (before.reading === 'as before')
    return { proof: { proven: true, evidence: `${before.said}, so \`undo\` did not run` }, hasRun: false }
  const { result, hasRun, say } = await ask('undo', change, context)
  const undone = say(result.problem ?? 'reported no error')
  const after = hasRun ? await readUntil(({ reading }) => reading === 'as before', read, waiting) : before
  const isGone = after.reading === 'as before' && !result.output.isCutShort
  return {
    proof: isGone ? { proven: true, evidence: after.said } : { proven: false, why: `${undone}; ${after.said}` },
    hasRun,
  }
}

interface Asked {
  result: SourceResult
  /** it may have reached the product */
  hasRun: boolean
  /** Completes the sentence `` `undo` on node-1 … ``, without secrets. */
  say(words?: string): string
}

/** Never rejects. */
async function ask(called: 'undo' | 'prove', change: ProvenChange, { access, signal }: FaultContext): Promise<Asked> {
  const { place, secrets, folder, proof } = change
  const isAction = called === 'undo'
  const { source: written, on } = isAction ? { source: change.undo, on: change.on } : proof
  const { clientCommand } = written
  // `haywire heal` may be started in any folder.
  const isElsewhere = clientCommand !== undefined && folder !== folderOf(access.target)
  const source = {
    ...written,
    ...(isElsewhere && { clientCommand: `cd ${quote(folder)} || exit 125\n${clientCommand}` }),
  }
  const runsOn = on === 'primary' ? place.primary : on?.[0]
  const machine = runsOn ?? place.node
  const say = (words = ''): string =>
    secrets.reduce(
      (rest, secret) => rest.replaceAll(secret, '…'),
      `\`${called}\`${machine ? ` on ${machine}` : ''} ${words}`,
    )
  try {
    const acting = isAction && { isAction, hasProof: true, limitMs: actionLimitMs }
    const node = place.node ?? runsOn
    const result = await readSource(source, { ...place, node, access, signal, runsOn, called, secrets, ...acting })
    return { result, hasRun: result.output.connection !== 'refused', say }
  } catch (error) {
    const hasRun = error instanceof AccessError && ['timeout', 'broken', 'host-changed'].includes(error.kind)
    return { result: unanswered(error), hasRun, say }
  }
}
