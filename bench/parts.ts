// The parts of the benchmark, by the names that the command line gives them.
import { twinOf } from '../app/targets/twins.ts'
import { saying } from '../harness/engine/progress.ts'
import { accessTo } from '../harness/systems/index.ts'
import type { Bench } from './bench.ts'
import { containerCut } from './container-cut.ts'
import { cut } from './cut.ts'
import { failover } from './failover.ts'
import type { Figure, Part } from './figure.ts'
import { fileParts } from './file-parts.ts'
import { requireFping } from './fping.ts'
import { knownOutages } from './known-outages.ts'
import { idleLateness, lateness } from './lateness.ts'
import { moduleRate } from './module-rate.ts'
import { powerOff } from './power-off.ts'
import { presetClients } from './preset-clients.ts'
import { start } from './start.ts'
import { suite } from './suite.ts'
import { watchedByMany } from './viewers.ts'
import { watched, type Watched } from './watched.ts'
import { watchingCost } from './watching.ts'

export const say = (line: string): void => void process.stderr.write(`${line}\n`)

export const parts: Record<string, Part> = {
  // This goes first, because it creates the cached images that the next twin starts from.
  suite,
  faults: signal => onOneTwin(signal, faultsOnTwin),
  async outages(signal) {
    await requireFping(say)
    return onOneTwin(signal, bench => saying('outages', say, () => watched(bench, whileWatched)))
  },
  containers: signal => saying('partitions of a container', say, () => containerCut(say, signal)),
  watching: async signal => [await saying('the cost of watching', say, () => watchingCost(say, signal))],
  clients: signal => saying("the presets' clients", say, () => presetClients(say, signal)),
  workload: async signal => [await saying('a workload module and pgbench', say, () => moduleRate(say, signal))],
  ...Object.fromEntries(
    Object.entries(fileParts).map(([name, measure]): [string, Part] => [
      name,
      signal => saying(name, say, () => measure(signal)),
    ]),
  ),
}

async function onOneTwin(
  signal: AbortSignal,
  measure: (bench: Bench, startedInMs: number) => Promise<Figure[]>,
): Promise<Figure[]> {
  const asked = performance.now()
  const { target, down } = await twinOf('ssm').up({ defects: [], say, signal })
  const startedInMs = performance.now() - asked
  const access = accessTo(target)
  try {
    return await measure({ target, access, signal }, startedInMs)
  } finally {
    await access.close()
    await down()
  }
}

async function faultsOnTwin(bench: Bench, startedInMs: number): Promise<Figure[]> {
  return [
    await saying('cuts', say, () => cut(bench)),
    await saying('power losses', say, () => powerOff(bench)),
    await start(bench.target, startedInMs),
  ]
}

async function whileWatched(run: Watched): Promise<Figure[]> {
  const idle = await idleLateness(run)
  const followed = await watchedByMany(run)
  const known = await knownOutages(run)
  const taken = await lateness('in a failover', run, () => failover(run))
  return [idle, followed, ...known, taken.result, taken.figure]
}
