// An alarm of the cluster's comes once for each thing that was done to it: one that comes and goes by itself is believed
// by nobody.
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/say.ts'
import { clusterAlarms } from '../peers.ts'
import { consolesOf, type PeerSurface } from './readings.ts'

export const alarmsComeOnce: Check = {
  name: 'alarms-come-once',
  title: 'No spurious alarms',
  statement:
    'No alarm of the cluster’s comes before anything was done to it, and none that has gone comes again before something else is done.',
  bounds: [],
  applies: view => consolesOf(view).some(({ readings }) => readings.length > 0),
  judge(view) {
    const consoles = consolesOf(view)
    const comings = consoles.map(console => comingsOf(view, console))
    return conclude({
      broken: comings.flatMap(({ causeless }) => causeless),
      missing: consoles.flatMap(({ name, readings, odd }) => [
        ...odd,
        ...(readings.some(({ value }) => value) ? [] : [finding(`${name} never spoke`)]),
      ]),
      seen: () =>
        finding(
          `each of ${comings.reduce((sum, { count }) => sum + count, 0)} alarms came once after something was done to the cluster`,
        ),
    })
  },
}

function comingsOf(view: ScenarioView, { name, readings }: PeerSurface): { count: number; causeless: Finding[] } {
  const done = evidenceOf(view).faults.map(({ t }) => t)
  /** of each alarm, when it came last */
  const came = new Map<string, number>()
  let there: string[] = []
  let count = 0
  const causeless: Finding[] = []
  for (const { t, end, value } of readings) {
    if (!value) continue
    const alarms = clusterAlarms(value.alarms)
    for (const alarm of alarms.filter(one => !there.includes(one))) {
      const before = came.get(alarm)
      count += 1
      if (!done.some(at => at <= end && at > (before ?? -Infinity)))
        causeless.push(
          finding(
            before === undefined
              ? `${name} had the alarm ${alarm} ${atTime(t)}, before anything was done to the cluster`
              : `${name} had the alarm ${alarm} ${atTime(t)} once more since ${atTime(before).slice(3)}, and nothing had been done to the cluster in between`,
            t,
          ),
        )
      came.set(alarm, t)
    }
    there = alarms
  }
  return { count, causeless }
}
