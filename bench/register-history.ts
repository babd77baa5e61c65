// Writes the history of clients of a simulated register, for measuring the checks.
import { HistoryWriter, type NewEvent } from '../harness/history/history.ts'
import { startClock } from '../harness/time/clock.ts'
import { registerChecks, registerOps } from '../harness/workload/register-ops.ts'

const [clients, registers, nodes] = [12, 2, 3]
const operationsPerWrite = 10_000

/**
 * Each operation takes effect at its own millisecond, and begins and ends up to 6 ms from it, so the history is
 * linearizable. A third are writes, of which one in a thousand is indeterminate.
 */
export function writeRegisterHistory(path: string, operations: number): void {
  const history = new HistoryWriter(path, startClock())
  const scenario = { type: 'scenario', scenario: 'any/registers' } as const
  const target = { name: 'simulated', system: 'described', twin: true, nodes: [] }
  const clock = { monotonicNs: '0', utc: history.clock.startUtc }
  history.append(
    { t: 0, type: 'run', run: 'bench', target, bounds: {}, seed: 0, clock },
    { t: 0, ...scenario, phase: 'begin', promises: Object.values(registerChecks) },
  )
  const values = new Map<string, string>()
  const batch: NewEvent[] = []
  for (let id = 1; id <= operations; id += 1) {
    const isFinal = id > operations - registers
    const isWrite = !isFinal && Math.random() < 1 / 3
    const key = String((id % registers) + 1)
    if (isWrite) values.set(key, `v${id}`)
    const value = values.get(key) ?? null
    const f = isWrite ? registerOps.set : isFinal ? registerOps.finalGet : registerOps.get
    const operation = { type: 'op', id, client: 'registers', key, node: `node-${(id % nodes) + 1}`, f } as const
    const [before = 0, after = 0] = [Math.random(), Math.random()].map(part => Math.round(part * clients * 500))
    const phase = isWrite && Math.random() < 0.001 ? 'info' : 'ok'
    batch.push({ t: clients + id - before / 1000, ...operation, phase, value, tookMs: (before + after) / 1000 })
    if (id % operationsPerWrite === 0) history.append(...batch.splice(0))
  }
  history.append(...batch, { t: operations + 2 * clients, ...scenario, phase: 'end' })
}
