// Checks that each cluster alarm is raised at most once per fault or heal. Administrators stop trusting alarms that
// flap.
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { clusterAlarms } from '../peers.ts'
import { consolesOf, hasRead, unreadOn, type PeerSurface } from './readings.ts'
import { always } from '../../../checks/rules.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const noSpuriousAlarms: Check = {
  name: storedId('check', 'no-spurious-alarms'),
  title: 'No spurious alarms',
  topic: 'alarms',
  judges: always,
  statement: 'No cluster alarm is raised before the first fault, or raised again without a new fault or heal.',
  bounds: [],
  applies: view => consolesOf(view).some(({ readings }) => readings.length > 0),
  judge(view) {
    const consoles = consolesOf(view)
    const raised = consoles.map(console => raisedAlarmsOf(view, console))
    return conclude({
      broken: raised.flatMap(({ spurious }) => spurious),
      missing: consoles.flatMap(({ name, readings, odd: invalid }) => [
        ...invalid,
        ...unreadOn({ name, readings }, 'alarms'),
        ...(readings.some(({ value }) => value) ? [] : [finding(`${name} never answered`)]),
      ]),
      seen: () => finding(`no spurious alarm among the ${raised.reduce((sum, { count }) => sum + count, 0)} raised`),
    })
  },
}

function raisedAlarmsOf(view: ScenarioView, { name, readings }: PeerSurface): { count: number; spurious: Finding[] } {
  const done = evidenceOf(view).faults.map(({ t }) => t)
  /** when each alarm was last raised */
  const lastRaised = new Map<string, number>()
  let there: string[] = []
  let count = 0
  const spurious: Finding[] = []
  for (const { t, end, value } of readings) {
    if (!value || !hasRead(value, 'alarms')) continue
    const alarms = clusterAlarms(value.alarms)
    for (const alarm of alarms.filter(one => !there.includes(one))) {
      const before = lastRaised.get(alarm)
      count += 1
      if (!done.some(at => at <= end && at > (before ?? -Infinity)))
        spurious.push(
          finding(
            before === undefined
              ? `${name} raised alarm ${alarm} ${atTime(t)}, before the first fault`
              : `${name} raised alarm ${alarm} again ${atTime(t)}, ` +
                  `with no fault or heal since it was raised ${atTime(before)}`,
            t,
          ),
        )
      lastRaised.set(alarm, t)
    }
    there = alarms
  }
  return { count, spurious }
}
