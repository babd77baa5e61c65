// Adds up the holds, watches and pauses in the plan of `haywire run any --target pacemaker`.
import { chooseFor } from '../app/catalogue/choose.ts'
import { Schedule } from '../app/catalogue/schedule.ts'
import { openTarget } from '../app/targets/open-target.ts'
import { against, type Figure } from './figure.ts'

export async function fixedWaits(): Promise<Figure[]> {
  const { system, described } = openTarget('pacemaker')
  const schedule = new Schedule(described)
  let ms = 0
  for (const scenario of await chooseFor(['any'], { system, real: undefined }, {}))
    ms += (await schedule.of(scenario)).fixedMs
  return [{ name: 'fixed waits of `run any` on Pacemaker', samplesMs: [ms], ...against(55 * 60_000) }]
}
