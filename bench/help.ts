// Measures `haywire --help`, compared with a start of Node that does nothing.
import { costOf, haywire } from './command.ts'
import type { Figure } from './figure.ts'

export async function help(signal: AbortSignal, times = 20): Promise<Figure[]> {
  const [own, bare]: [number[], number[]] = [[], []]
  for (let round = 0; round < times; round += 1) {
    own.push((await costOf([haywire, '--help'], signal)).tookMs)
    bare.push((await costOf(['--eval', '0'], signal)).tookMs)
  }
  const primitive = { name: 'starting Node', samplesMs: bare }
  return [{ name: 'haywire --help', samplesMs: own, shown: 0.5, primitive, mostRatio: 4 }]
}
