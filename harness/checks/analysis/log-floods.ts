// Whether a log grew much faster during a scenario than its usual traffic and the scenario's clients explain.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { evidenceOf } from './evidence.ts'
import { finding, type Finding } from './findings.ts'
import type { Logs } from './logs.ts'

const allowed = { timesUsual: 3, morePerSecond: 50, perOperation: 10 }

export const logVolume: Tolerance = {
  name: 'log-volume',
  allows:
    `a log that averages up to ${allowed.timesUsual} times its rate before the scenario plus ` +
    `${allowed.morePerSecond} lines a second, and ${allowed.perOperation} lines for each client operation`,
  reason: 'A failover and a boot are logged, requests may be, and a survivor takes over the traffic of the lost node.',
}

/**
 * `tolerated`: a log grew faster than usual, but within the limit. Old histories have no usual rate and are skipped.
 */
export function floodsIn(
  view: ScenarioView,
  node: string,
  logs: Logs['logs'],
): { broken: Finding[]; tolerated: boolean } {
  const volumes = logs.flatMap(({ log, from, to, lines = 0, dropped, usualPerSecond }) => {
    if (usualPerSecond === undefined) return []
    const seconds = (to - from) / 1000
    const { ops, keptOps } = evidenceOf(view)
    const operations = [...ops, ...keptOps].filter(
      ({ t, phase, key }) => (phase === 'invoke' || key !== undefined) && t >= from && t <= to,
    )
    const usual = usualPerSecond * seconds
    const most = usual * allowed.timesUsual + seconds * allowed.morePerSecond + operations.length * allowed.perOperation
    const count = lines + dropped
    const why =
      `${node}: ${log} was flooded with ${count} lines in ${sayMs(to - from)}; limit ${Math.floor(most)}, ` +
      `at ${usualPerSecond} lines a second before the scenario`
    return [{ grew: count > usual, flood: count > most ? finding(why, to) : undefined }]
  })
  return {
    broken: volumes.flatMap(({ flood }) => flood ?? []),
    tolerated: volumes.some(({ grew, flood }) => grew && !flood),
  }
}
