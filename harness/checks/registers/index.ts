// The checks of what clients read from registers: values that they overwrite, each time with a new one.
import type { Check, ScenarioView, Verdict } from '../../check.ts'
import type { Need } from '../../needs.ts'
import { registerChecks } from '../../workload/register-ops.ts'
import { memoized } from '../analysis/evidence.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import { impossibleReads, lostReads, staleReads, unorderedVersions, type Anomaly } from './anomalies.ts'
import { coverageOf } from './coverage.ts'
import { explained } from './explain.ts'
import { registersOf, type Version } from './operations.ts'

/** Only a stated guarantee selects them: many correct clusters serve stale reads. */
function byGuarantee(name: Need): Pick<Check, 'name' | 'bounds' | 'needs' | 'optIn' | 'applies'> {
  return { name, bounds: [], needs: [name, 'workload'], optIn: name, applies: () => false }
}

export const noStaleReads: Check = {
  ...byGuarantee(registerChecks.stale),
  title: 'No stale reads',
  statement: 'No read returns a value that an acknowledged write had already replaced.',
  judge: view => judge(view, 'no stale read', staleIn(view), invented(view)),
}

export const readsAreDurable: Check = {
  ...byGuarantee(registerChecks.durable),
  title: 'Reads are durable',
  statement: 'A value that a client has read is still there after recovery, unless a later write replaced it.',
  judge: view =>
    judge(view, 'no loss of a value that was read', inEachRegister(view, lostReads), [
      ...invented(view),
      ...unread(view),
    ]),
}

export const linearizable: Check = {
  ...byGuarantee(registerChecks.linearizable),
  title: 'Linearizable registers',
  statement: 'Each read and write of a register appears to take effect at one instant between its request and answer.',
  judge(view) {
    // An operation is recorded when it ends, so a run that was killed may lack the write of a value.
    const isKilled = view.begin !== undefined && view.end === undefined
    const plain = [...impossibleIn(view).filter(({ kind }) => !isKilled || kind !== 'invented'), ...staleIn(view)]
    // A stale read is also a pair of unordered versions, but is easier to follow.
    return judge(view, 'a linearizable history', plain.length > 0 ? plain : inEachRegister(view, unorderedVersions))
  },
}

const staleIn = memoized(view => inEachRegister(view, staleReads))
const impossibleIn = memoized(view => inEachRegister(view, impossibleReads))

function inEachRegister(view: ScenarioView, find: (versions: Version[]) => Anomaly[]): Anomaly[] {
  return registersOf(view).registers.flatMap(versions => find(versions))
}

function judge(view: ScenarioView, expected: string, anomalies: Anomaly[], gaps: Finding[] = []): Verdict {
  const { missing, observed } = coverageOf(view)
  return conclude({
    broken: explained(view, expected, anomalies),
    missing: [...missing, ...gaps],
    seen: () => finding(`${expected} in ${observed}`),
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
