// Measures `haywire judge` on a history file with a million operations on registers, from its start to its exit.
import { join } from 'node:path'
import { costOf, haywire, scratchFolder } from './command.ts'
import { against, type Figure } from './figure.ts'
import { writeRegisterHistory } from './register-history.ts'

const operations = 1_000_000
const limits = { ms: 10_000, megabytes: 1000 }

export async function millionOperations(signal: AbortSignal): Promise<Figure[]> {
  using folder = scratchFolder()
  const path = join(folder.path, 'history.jsonl')
  writeRegisterHistory(path, operations)
  const { tookMs, megabytes } = await costOf([haywire, 'judge', path], signal)
  return [
    { name: 'check a million operations: time', samplesMs: [tookMs], ...against(limits.ms) },
    { name: 'check a million operations: memory', samplesMs: [megabytes], unit: 'MB', ...against(limits.megabytes) },
  ]
}
