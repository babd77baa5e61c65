// Says what a costly command takes from the nodes and from the verdict, in `target check` and in a run's scope.
import type { Calibration } from '../../../history/schema/machine-samples.ts'
import { sayMs } from '../../../time/duration.ts'
import { cpuShare } from './pace.ts'

/** With a longer period, a role command misses more than a reader would assume. */
const usualPeriodMs = 1000

/** Each list has the commands of one node. */
export function costCaveats(byNode: Calibration[][]): string[] {
  const everyMs = rolePeriodMs(byNode.flat().filter(({ fromHost }) => !fromHost))
  const share = Math.max(
    0,
    ...byNode.map(all => all.reduce((sum, { cpuMs, sampled }) => sum + (sampled ? cpuMs / sampled.everyMs : 0), 0)),
  )
  const rare = `\`isPrimary\` is so costly that it runs only every ${sayMs(Math.round(everyMs / 100) * 100)}`
  const heavy = `the status commands take ${Math.ceil(100 * share)} % of a core on a node`
  return [
    ...(everyMs > usualPeriodMs ? [`${rare}, so a short split brain can be missed`] : []),
    ...(share > cpuShare ? [`${heavy}, which is over their budget of ${Math.round(100 * cpuShare)} %`] : []),
    ...slowingCaveats(byNode.flat()),
  ]
}

function slowingCaveats(all: Calibration[]): string[] {
  const costliest = new Map(all.toSorted((a, b) => a.cpuMs - b.cpuMs).map(one => [one.key, one]))
  return [...costliest.values()].flatMap(({ key, cpuMs, slowed }) =>
    slowed
      ? `\`${key}\` takes ${sayMs(cpuMs)} of CPU, so it runs every ${sayMs(slowed.everyMs)} instead of every ` +
        `${sayMs(slowed.usualMs)}, and a shorter failure can be missed`
      : [],
  )
}

export function remoteCaveats(byNode: Calibration[][]): string[] {
  const everyMs = rolePeriodMs(byNode.flat().filter(({ fromHost }) => fromHost))
  if (everyMs === 0) return []
  return [
    `less evidence: roles are asked from the test host, about every ${Math.ceil(everyMs / 1000)} s, ` +
      'so a shorter split brain can be missed, and the role of an unreachable node is unknown',
  ]
}

function rolePeriodMs(all: Calibration[]): number {
  return Math.max(0, ...all.map(({ sampled }) => (sampled?.probe === 'flight' ? sampled.everyMs : 0)))
}
