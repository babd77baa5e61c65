// Checks that a call through one peer survives the loss and the return of other peers.
import type { Check } from '../../../check.ts'
import { evidenceOf, isRecord, nodesOf, readingsOf } from '../../../checks/analysis/evidence.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { isUntouched } from './untouched.ts'
import { always } from '../../../checks/rules.ts'
import { storedId } from '../../../history/stored-ids.ts'
import { plannedOutage } from '../../../checks/tolerances/outages.ts'
import { overlapsPlannedOutage } from '../../../checks/tolerances/planned-outages.ts'

export const noDroppedCalls: Check = {
  name: storedId('check', 'no-dropped-calls'),
  title: 'No dropped calls',
  topic: 'calls in progress',
  judges: always,
  statement: 'A call is not dropped while its peer has no fault, whatever happens to the other peers.',
  bounds: [],
  tolerances: [plannedOutage],
  needs: ['sip', 'second-peer', 'registration'],
  applies: view => evidenceOf(view).samples.has('long-call'),
  judge(view) {
    const lines = nodesOf(view).map(node => ({
      node,
      readings: readingsOf(view, { probe: 'long-call', node }, value =>
        isRecord(value) && typeof value.state === 'string' ? { state: value.state, by: String(value.by) } : undefined,
      ).readings,
    }))
    const dropped = lines.flatMap(({ node, readings }) =>
      readings.flatMap(({ t, end, value }) => {
        if (value?.state !== 'over') return []
        const from = readings.findLast(one => one.t < t && one.value)?.t ?? t
        return isUntouched(view, node, from, end) ? { node, by: value.by, t, from, to: end } : []
      }),
    )
    const unplanned = dropped.filter(drop => !overlapsPlannedOutage(view, drop))
    return conclude({
      tolerated: [unplanned.length < dropped.length && plannedOutage],
      broken: unplanned.map(({ node, by, t, from, to }) => {
        const found = finding(
          `expected the call through ${node} to continue, as that peer had no fault; ` +
            `it was dropped ${atTime(t)} (${by}; ${sinceFault(view, t)})`,
          t,
        )
        return by === 'timeout' ? tooLate({ byMs: 0, from, to, ofReader: true }, found) : found
      }),
      missing: lines
        .filter(({ readings }) => !readings.some(({ value }) => value?.state === 'goes on'))
        .map(({ node }) => finding(`no call through ${node} was ever seen in progress`)),
      seen: () => finding('no call was dropped while its peer had no fault'),
    })
  },
}
