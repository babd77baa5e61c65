// The checks of what clients read from registers: values that they overwrite, each time with a new one.
import type { Check, ScenarioView, Verdict } from '../../../check.ts'
import type { Need } from '../../../target/needs.ts'
import { registerChecks } from '../../../workload/register-ops.ts'
import { memoized } from '../../analysis/evidence.ts'
import { conclude, finding, type Finding } from '../../analysis/findings.ts'
import { acceptedLoss, type LossWindows } from '../../tolerances/accepted-loss.ts'
import { beyondAcceptedLoss, type Rule } from './accepted-loss.ts'
import { impossibleReads, lostReads, staleReads, unorderedVersions } from './anomalies.ts'
import { coverageOf } from './coverage.ts'
import { explained } from './explain.ts'
import { registersOf } from './operations.ts'
import { always } from '../../rules.ts'

/** With `lossWindows`, `limits.dataLoss` accepts the loss of writes around a fault on the primary. */
export function checksOfRegisters(
  lossWindows?: LossWindows,
): Record<'noStaleReads' | 'readsAreDurable' | 'linearizable', Check> {
  const judgeBy = (view: ScenarioView, rule: Rule): Found => beyondAcceptedLoss(view, rule, lossWindows)
  const staleIn = memoized(view => judgeBy(view, { find: staleReads, currentReads: 'all' }))
  return {
    noStaleReads: {
      ...byGuarantee(registerChecks.stale),
      title: 'No stale reads',
      topic: 'stale reads',
      judges: always,
      statement: 'No read returns a value that an acknowledged write had already replaced.',
      judge: view => judge(view, 'no stale read', staleIn(view), invented(view)),
    },
    readsAreDurable: {
      ...byGuarantee(registerChecks.durable),
      title: 'Reads are durable',
      topic: 'loss of data that was read',
      judges: always,
      statement: 'A value that a client has read is still there after recovery, unless a later write replaced it.',
      judge(view) {
        const found = judgeBy(view, { find: lostReads, currentReads: 'final' })
        return judge(view, 'no loss of a value that was read', found, [...invented(view), ...unread(view)])
      },
    },
    linearizable: {
      ...byGuarantee(registerChecks.linearizable),
      title: 'Linearizable registers',
      topic: 'linearizability',
      judges: always,
      statement:
        'Each read and write of a register appears to take effect at one instant between its request and answer.',
      judge(view) {
        // An operation is recorded when it ends, so a run that was killed may lack the write of a value.
        const isKilled = view.begin !== undefined && view.end === undefined
        const impossible = impossibleIn(view).filter(({ kind }) => !isKilled || kind !== 'invented')
        // A stale read is also a pair of unordered versions, but is easier to follow.
        const plain = { ...staleIn(view), anomalies: [...impossible, ...staleIn(view).anomalies] }
        const found =
          plain.anomalies.length > 0 ? plain : judgeBy(view, { find: unorderedVersions, currentReads: 'all' })
        return judge(view, 'a linearizable history', found)
      },
    },
  }
}

type Found = ReturnType<typeof beyondAcceptedLoss>

/** Only a stated guarantee selects them: many correct clusters serve stale reads. */
function byGuarantee(name: Need): Omit<Check, 'title' | 'statement' | 'judge'> {
  const needs: Need[] = [name, 'workload']
  return { name, bounds: ['dataLossMs'], needs, optIn: name, tolerances: [acceptedLoss], applies: () => false }
}

const impossibleIn = memoized(view => registersOf(view).registers.flatMap(versions => impossibleReads(versions)))

function judge(view: ScenarioView, expected: string, { anomalies, loss }: Found, gaps: Finding[] = []): Verdict {
  const { missing, observed } = coverageOf(view)
  const losses = loss?.said ?? []
  const isAccepted = loss !== undefined && loss.excused.size > 0 && loss.missing.length === 0
  return conclude({
    broken: explained(view, expected, anomalies, losses),
    missing: [...missing, ...gaps, ...(loss?.missing ?? [])],
    tolerated: [isAccepted && acceptedLoss],
    seen: () => finding([...losses, `${isAccepted ? 'otherwise ' : ''}${expected} in ${observed}`].join('; ')),
  })
}

/** A value that no client wrote has no age, so it is neither stale nor current. */
function invented(view: ScenarioView): Finding[] {
  const reads = impossibleIn(view).filter(({ kind }) => kind === 'invented')
  return explained(view, 'only values that clients wrote', reads)
}

function unread(view: ScenarioView): Finding[] {
  const { reads, finalReads } = registersOf(view)
  const keys = new Set<string>()
  for (const ofNode of reads.values())
    for (const { key, outcome, value } of ofNode) if (outcome === 'ok' && value !== null) keys.add(key)
  if (keys.size === 0) return [finding('no read returned a value')]
  for (const { key, outcome } of finalReads) if (outcome === 'ok') keys.delete(key)
  return keys.size > 0 ? [finding(`${keys.size} of the registers could not be read after recovery`)] : []
}
