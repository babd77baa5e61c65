// A call through one peer is no concern of the others: it goes on when they are lost, and when they come back.
import type { Check } from '../../../check.ts'
import { evidenceOf, isRecord, nodesOf, readingsOf } from '../../../checks/analysis/evidence.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/say.ts'
import { isJustHealed, isUntouched, restartAfterHeal } from './untouched.ts'

export const runningCallsGoOn: Check = {
  name: 'running-calls-go-on',
  title: 'No dropped calls',
  statement: 'A call goes on while nothing is done to the peer that it goes through, whatever becomes of the others.',
  bounds: [],
  tolerances: [restartAfterHeal],
  needs: ['sip', 'second-peer', 'registration'],
  applies: view => evidenceOf(view).samples.has('long-call'),
  judge(view) {
    const lines = nodesOf(view).map(node => ({
      node,
      readings: readingsOf(view, { probe: 'long-call', node }, value =>
        isRecord(value) && typeof value.state === 'string' ? { state: value.state, by: String(value.by) } : undefined,
      ).readings,
    }))
    const justHealed = lines.some(({ node, readings }) =>
      readings.some(({ t, end, value }) => value?.state === 'over' && isJustHealed(view, node, t, end)),
    )
    return conclude({
      tolerated: [justHealed && restartAfterHeal],
      broken: lines.flatMap(({ node, readings }) =>
        readings.flatMap(({ t, end, value }) =>
          value?.state === 'over' && isUntouched(view, node, t, end)
            ? [
                finding(
                  `expected the call through ${node} to go on, as nothing was done to that peer; it was over ${atTime(t)} (${value.by}; ${sinceFault(view, t)})`,
                  t,
                ),
              ]
            : [],
        ),
      ),
      missing: lines
        .filter(({ readings }) => !readings.some(({ value }) => value?.state === 'goes on'))
        .map(({ node }) => finding(`no call through ${node} was ever seen to go on`)),
      seen: () => finding('each call went on for as long as its peer was left alone'),
    })
  },
}
