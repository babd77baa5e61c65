// Checks that a peer releases each call from before the first fault once it has ended. A call that stays listed holds a
// licence from the cluster's pool.
import type { Check, ScenarioView } from '../../../check.ts'
import { isRecord } from '../../../checks/analysis/evidence.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { operationsOn, revisitedSessionsOf } from '../../../checks/analysis/sessions.ts'
import type { Operation } from '../../../checks/analysis/ledger.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { mixesVersions } from '../../../scenario/disruption.ts'
import { storedId } from '../../../history/stored-ids.ts'

export interface CallFate {
  /** the call lasted until it was hung up after the recovery */
  wentOn: boolean
  /** the peer accepted the hang-up, or said that there is no such call */
  confirmed: boolean
  /** `xStatus Calls` still lists it after the hang-up */
  listed: boolean
}

/** The name of a held call in the history. */
export const callName = 'call'

const unheardHangUp: Tolerance = {
  name: 'unheard-hang-up',
  allows: 'an ended call that a peer still lists, if the peer never confirmed the hang-up and did not lose power',
  reason: 'A partitioned peer learns that the call is over only from its session timer, 30 minutes by default.',
}

export const noStuckCalls: Check = {
  name: storedId('check', 'no-stuck-calls'),
  title: 'No stuck calls',
  topic: 'calls in progress',
  judges: facts => !mixesVersions(facts),
  statement: 'A call from before the first fault continues or ends, and its peer no longer lists it once it has ended.',
  bounds: [],
  needs: ['sip', 'second-peer', 'registration'],
  tolerances: [unheardHangUp],
  applies: view => operationsOn(view, callName, 'take').length > 0,
  unwatched(view) {
    const takes = operationsOn(view, callName, 'take')
    return takes.length > 0 && takes.every(taken => fateIn(taken).listed === false)
      ? 'before any fault, `xStatus Calls` did not list the call in progress'
      : undefined
  },
  judge(view) {
    const { pairs, missing } = revisitedSessionsOf(view, callName, node =>
      node ? `the call through ${node}` : 'a call',
    )
    const broken: Finding[] = []
    let unheard = false
    for (const { node = '', taken, revisited } of pairs) {
      const { listed, confirmed } = fateIn(revisited)
      const t = revisited.completed
      if (fateIn(taken).listed !== true || listed === undefined)
        missing.push(finding(`it is unknown whether ${node} lists its call`, t))
      else if (listed && (confirmed || lostPower(view, node))) {
        const why = confirmed ? 'it had confirmed the hang-up' : 'it had lost power since'
        broken.push(finding(`expected ${node} to release its call, as ${why}; it still listed it ${atTime(t)}`, t))
      } else unheard ||= listed
    }
    const wentOn = pairs.filter(({ revisited }) => fateIn(revisited).wentOn).length
    const released = pairs.filter(({ revisited }) => !fateIn(revisited).listed).length
    return conclude({
      broken,
      missing,
      tolerated: [unheard && unheardHangUp],
      seen: () =>
        finding(
          `${wentOn} of ${pairs.length} calls lasted until they were hung up, and ${released} were released`,
          ...pairs.map(({ revisited }) => revisited.completed),
        ),
    })
  },
}

function fateIn({ value }: Operation): Partial<CallFate> {
  return isRecord(value) ? value : {}
}

function lostPower(view: ScenarioView, node: string): boolean {
  return faultsOf(view).some(fault => fault.node === node && fault.effect === 'off')
}
