// Measures how the CPU time and the memory of reading a run grow with its scenarios and faults.
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { costOf, haywire, scratchFolder, type Cost } from './command.ts'
import { against, type Figure } from './figure.ts'
import { writeManyFaults, writeManyScenarios } from './long-history.ts'

const [few, many] = [10, 100]
const mostMegabytes = { manyScenarios: 600, largeHistory: 1000 }
/** These take just over 2 GB. */
const scenariosOfLargeHistory = 1000

/** `judge`, `report` and `acceptance-report` on 100 scenarios, compared with 10. */
export async function manyScenarios(signal: AbortSignal): Promise<Figure[]> {
  using folder = scratchFolder()
  const [small, large] = [join(folder.path, 'few'), join(folder.path, 'many')]
  writeManyScenarios(small, few)
  writeManyScenarios(large, many)
  const figures: Figure[] = []
  for (const command of ['judge', 'report', 'acceptance-report']) {
    const name = `${command}, ${many} scenarios`
    const onFew = await costOf([haywire, command, small], signal)
    const onMany = await costOf([haywire, command, large], signal)
    figures.push(linear(name, onMany, onFew), memory(name, onMany, mostMegabytes.manyScenarios))
  }
  return figures
}

/** `judge` on one scenario with 100 faults, compared with 10. */
export async function manyFaults(signal: AbortSignal): Promise<Figure[]> {
  using folder = scratchFolder()
  const path = join(folder.path, 'history.jsonl')
  const judged = (count: number): Promise<Cost> => {
    writeManyFaults(path, count)
    return costOf([haywire, 'judge', path], signal)
  }
  return [linear(`judge, one scenario with ${many} faults`, await judged(many), await judged(few))]
}

export async function largeHistory(signal: AbortSignal): Promise<Figure[]> {
  using folder = scratchFolder()
  writeManyScenarios(folder.path, scenariosOfLargeHistory)
  const gigabytes = statSync(join(folder.path, 'history.jsonl')).size / 1e9
  const cost = await costOf([haywire, 'judge', folder.path], signal)
  return [memory(`judge, a history of ${gigabytes.toFixed(1)} GB`, cost, mostMegabytes.largeHistory)]
}

function linear(name: string, onMany: Cost, onFew: Cost): Figure {
  const primitive = { name: `with ${few}`, samplesMs: [onFew.cpuMs] }
  return { name: `${name}: CPU time`, samplesMs: [onMany.cpuMs], shown: 1, primitive, mostRatio: 11 }
}

function memory(name: string, { megabytes }: Cost, limit: number): Figure {
  return { name: `${name}: memory`, samplesMs: [megabytes], unit: 'MB', ...against(limit) }
}
