// `worker.ts FROM END STEP` examines its share of a campaign's seeds, and sends each finding to its parent.
import { messageOf } from '../../../harness/text/error-text.ts'
import { caseOf } from '../truth/cases.ts'
import { examine } from '../truth/properties.ts'
import type { Examined } from './tally.ts'

const [from = 0, end = 0, step = 1] = process.argv.slice(2).map(Number)
let countedMs = 0

for (let seed = from; seed < end && process.connected; seed += step) {
  const given = await caseOf(seed)
  const finding = await examine(given).catch(error => ({ outcome: 'wrong' as const, why: messageOf(error), runs: 1 }))
  const { user, system } = process.cpuUsage()
  const examined: Examined = {
    ...finding,
    seed,
    scenarios: given.scenarios,
    hasDefect: given.defect !== undefined,
    cpuMs: (user + system) / 1000 - countedMs,
    memoryMb: process.resourceUsage().maxRSS / 1024,
  }
  countedMs += examined.cpuMs
  await new Promise(resolve => process.send?.(examined, resolve))
}
