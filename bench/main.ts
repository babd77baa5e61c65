// `npm run bench`: measures Haywire's speed and precision against basic tools, and fails if a ratio is too high.
import { setTimeout as pause } from 'node:timers/promises'
import { saying } from '../harness/engine/progress.ts'
import { ExitError, exitCodes } from '../app/exit.ts'
import { listenForInterrupts } from '../app/run/interrupts.ts'
import { twinOf } from '../app/targets/twins.ts'
import { accessTo } from '../harness/systems/index.ts'
import type { Bench } from './bench.ts'
import { containerCut } from './container-cut.ts'
import { cut } from './cut.ts'
import { failover } from './failover.ts'
import { figureTable, measured, type Figure, type Measured } from './figure.ts'
import { fileParts, partsNamed } from './file-parts.ts'
import { requireFping } from './fping.ts'
import { knownOutages } from './known-outages.ts'
import { lateness } from './lateness.ts'
import { moduleRate } from './module-rate.ts'
import { powerOff } from './power-off.ts'
import { start } from './start.ts'
import { suite } from './suite.ts'
import { watchedByMany } from './viewers.ts'
import { watched, type Watched } from './watched.ts'
import { watchingCost } from './watching.ts'

const idleMs = 15_000

const say = (line: string): void => void process.stderr.write(`${line}\n`)
const interrupts = listenForInterrupts()
const signal = interrupts.interrupted

/** `npm run bench -- checker` measures only that part. */
const parts: Record<string, () => Promise<Figure[]>> = {
  // This goes first, because it creates the cached images that the next twin starts from.
  suite: () => suite(signal),
  faults: () => onOneTwin(faultsOnTwin),
  async outages() {
    await requireFping(say)
    return onOneTwin(bench => saying('outages', say, () => watched(bench, whileWatched)))
  },
  containers: () => saying('partitions of a container', say, () => containerCut(say, signal)),
  watching: async () => [await saying('the cost of watching', say, () => watchingCost(say, signal))],
  workload: async () => [await saying('a workload module and pgbench', say, () => moduleRate(say, signal))],
  ...Object.fromEntries(
    Object.entries(fileParts).map(([name, measure]) => [name, () => saying(name, say, () => measure(signal))]),
  ),
}

try {
  const figures: Measured[] = []
  for (const measure of chosenParts()) figures.push(...(await measure()).map(measured))
  process.stdout.write(
    process.argv.includes('--json') ? `${JSON.stringify(figures, null, 2)}\n` : `\n${figureTable(figures)}\n`,
  )
  if (figures.some(({ met }) => met === false)) process.exitCode = exitCodes.failed
} catch (error) {
  if (signal.aborted) process.exitCode = exitCodes.interrupted
  else if (error instanceof ExitError) {
    say(error.message)
    process.exitCode = error.code
  } else throw error
} finally {
  interrupts.stop()
}

function chosenParts(): (() => Promise<Figure[]>)[] {
  const names = partsNamed()
  const known = Object.keys(parts)
  const stranger = names.find(name => !known.includes(name))
  if (stranger !== undefined)
    throw new ExitError(exitCodes.usage, `the benchmark has no part ${stranger}; it has: ${known.join(', ')}`)
  return Object.entries(parts).flatMap(([name, measure]) => (names.length === 0 || names.includes(name) ? measure : []))
}

async function onOneTwin(measure: (bench: Bench, startedInMs: number) => Promise<Figure[]>): Promise<Figure[]> {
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
  const idle = await lateness('idle', run, () => pause(idleMs, undefined, { signal }))
  const followed = await watchedByMany(run)
  const known = await knownOutages(run)
  const taken = await lateness('in a failover', run, () => failover(run))
  return [{ ...idle.figure, mostRatio: 1.5 }, followed, ...known, taken.result, taken.figure]
}
