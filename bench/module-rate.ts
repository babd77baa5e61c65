// Measures the write rate of a workload module on Patroni, with its history, against pgbench with the same statement.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { projectRoot } from '../app/project.ts'
import { knownTwin } from '../app/targets/twins.ts'
import { quote } from '../harness/access.ts'
import { HistoryWriter, readHistory } from '../harness/history/history.ts'
import { runHere, sayEnded } from '../harness/host/commands.ts'
import { Journal } from '../harness/leases/journal.ts'
import { writerOf } from '../harness/systems/generic/registers/writer.ts'
import type { GenericTarget } from '../harness/systems/generic/target.ts'
import { startClock } from '../harness/time/clock.ts'
import { contentOf } from '../harness/workload/content.ts'
import { Workload } from '../harness/workload/workload.ts'
import type { Figure } from './figure.ts'

const connections = 8
const seconds = 10
const rounds = 3

/** The figure is the time for 1000 writes, so a ratio of 2 is half of pgbench's rate. */
export async function moduleRate(say: (line: string) => void, signal: AbortSignal): Promise<Figure> {
  const { target, down } = await knownTwin('patroni').up({ defects: [], say, signal })
  try {
    const [byModule, byPgbench]: [number[], number[]] = [[], []]
    for (let round = 0; round < rounds; round += 1) {
      byModule.push(1e6 / (await rateOfModule(target as GenericTarget, signal)))
      byPgbench.push(1e6 / (await rateOfPgbench(target as GenericTarget, signal)))
    }
    return {
      name: `1000 writes by a workload module on ${connections} connections`,
      samplesMs: byModule,
      shown: 0.5,
      primitive: { name: 'pgbench', samplesMs: byPgbench },
      mostRatio: 2,
    }
  } finally {
    await down()
  }
}

/** Acknowledged writes per second. Like pgbench's figure, it leaves out the time to start. */
async function rateOfModule(patroni: GenericTarget, signal: AbortSignal): Promise<number> {
  const module = join(projectRoot, 'examples/workloads/postgres.ts')
  const workload = { prefix: 'hw', perSecond: 100_000, cleanUp: 'keep', module, connections } as const
  const target = { ...patroni, workload }
  const folder = mkdtempSync(join(tmpdir(), 'haywire-bench-'))
  const writer = writerOf(target)
  try {
    const path = join(folder, 'history.jsonl')
    const history = new HistoryWriter(path, startClock())
    const load = new Workload({ target, run: 'bench', history, journal: new Journal(join(folder, 'journal')), writer })
    await load.start(signal)
    // After an abort, `stop` rejects.
    await pause(seconds * 1000, undefined, { signal }).catch(() => undefined)
    await load.stop(signal)
    const times = readHistory(path).flatMap(event => (event.type === 'op' && event.phase === 'ok' ? event.t : []))
    if (times.length < 2) throw new Error('the workload module wrote nothing')
    return (1000 * times.length) / ((times.at(-1) ?? 0) - (times[0] ?? 0))
  } finally {
    await writer.close?.()
    rmSync(folder, { recursive: true })
  }
}

/** pgbench runs on the cluster's client machine. Like the module, it sends its values as parameters. */
async function rateOfPgbench({ onThisHost }: GenericTarget, signal: AbortSignal): Promise<number> {
  const content = contentOf(2, { longest: 2000 })
  const pgbench =
    "echo 'insert into haywire (name, content) values (:name, :content)' | " +
    `pgbench -n -f - -M extended -c ${connections} -T ${seconds} -D name=hw-bench-1-000001 ` +
    `-D content=${quote(content)} service=demo`
  // The lab's client commands contain the login to that machine.
  const [ssh] = /ssh -F .*? root@\S+/.exec(onThisHost.write ?? '') ?? []
  const ended = await runHere(`${ssh} ${quote(pgbench)}`, { env: {}, folder: tmpdir(), limitMs: 120_000, signal })
  const rate = Number(/^tps = ([\d.]+)/m.exec(ended.stdout)?.[1])
  if (rate > 0) return rate
  throw new Error(`pgbench failed: ${sayEnded(ended)}`)
}
