// The checks of what clients read from registers: values that they overwrite, each time with a new one.
import type { Check, ScenarioView, Verdict } from '../../check.ts'
import { registerChecks, registerOps } from '../../workload/register-ops.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import { impossibleReads, lostReads, staleReads, unorderedVersions, type Anomaly } from './anomalies.ts'
import { coverageOf } from './coverage.ts'
import { explained } from './explain.ts'
import { registersOf, type Version } from './operations.ts'

/** Only a stated guarantee selects them: many correct clusters serve stale reads. */
const byGuarantee = { bounds: [], optIn: true, applies: () => false } satisfies Partial<Check>

export const noStaleReads: Check = {
  ...byGuarantee,
  name: registerChecks.stale,
  title: 'No stale reads',
  statement: 'No read returns a value that an acknowledged write had already replaced.',
  judge: view => judge(view, 'no stale read', staleReads, invented(view)),
}

export const readsAreDurable: Check = {
  ...byGuarantee,
  name: registerChecks.durable,
  title: 'Reads are durable',
  statement: 'A value that a client has read is still there after recovery, unless a later write replaced it.',
  judge: view => judge(view, 'no loss of a value that was read', lostReads, [...invented(view), ...unread(view)]),
}

export const linearizable: Check = {
  ...byGuarantee,
  name: registerChecks.linearizable,
  title: 'Linearizable registers',
  statement: 'Each read and write of a register appears to take effect at one instant between its request and answer.',
  judge: view =>
    judge(view, 'a linearizable history', versions => {
      // An operation is recorded when it ends, so a run that was killed may lack the write of a value.
      const isKilled = view.begin !== undefined && view.end === undefined
      const impossible = impossibleReads(versions).filter(({ kind }) => !isKilled || kind !== 'invented')
      const plain = [...impossible, ...staleReads(versions)]
      // A stale read is also a pair of unordered versions, but is easier to follow.
      return plain.length > 0 ? plain : unorderedVersions(versions)
    }),
}

function judge(
  view: ScenarioView,
  expected: string,
  anomaliesIn: (versions: Version[]) => Anomaly[],
  gaps: Finding[] = [],
): Verdict {
  const { missing, observed } = coverageOf(view)
  return conclude({
    broken: explained(view, expected, registersOf(view).registers.flatMap(anomaliesIn)),
    missing: [...missing, ...gaps],
    seen: () => finding(`${expected} in ${observed}`),
  })
}

/** A value that no client wrote has no age, so it is neither stale nor current. */
function invented(view: ScenarioView): Finding[] {
  const reads = registersOf(view).registers.flatMap(impossibleReads)
  return explained(
    view,
    'only values that clients wrote',
    reads.filter(({ kind }) => kind === 'invented'),
  )
}

function unread(view: ScenarioView): Finding[] {
  const { operations } = registersOf(view)
  const keys = new Set<string>()
  for (const { f, key, outcome, value } of operations)
    if (f === registerOps.get && outcome === 'ok' && value !== null) keys.add(key)
  if (keys.size === 0) return [finding('no read returned a value')]
  for (const { f, key, outcome } of operations) if (f === registerOps.finalGet && outcome === 'ok') keys.delete(key)
  return keys.size > 0 ? [finding(`${keys.size} of the registers could not be read after recovery`)] : []
}
