// Measures `haywire judge` on a history file with a million operations on registers, from its start to its exit.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { projectRoot } from '../app/project.ts'
import type { Figure } from './figure.ts'
import { writeRegisterHistory } from './register-history.ts'

const operations = 1_000_000
const limits = { ms: 10_000, megabytes: 1000 }
const reportMemory = "process.on('exit',()=>console.error('maxRSS',process.resourceUsage().maxRSS))"

export async function millionOperations(signal: AbortSignal): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-bench-'))
  try {
    const path = join(folder, 'history.jsonl')
    writeRegisterHistory(path, operations)
    const judge = ['--import', `data:text/javascript,${reportMemory}`, join(projectRoot, 'bin/haywire.mjs'), 'judge']
    const began = performance.now()
    // It rejects unless every check passes.
    const { stderr } = await promisify(execFile)(process.execPath, [...judge, path], { signal })
    const tookMs = performance.now() - began
    const megabytes = (Number(/maxRSS (\d+)/.exec(stderr)?.[1]) * 1024) / 1e6
    const against = (limit: number) => ({ shown: 1, primitive: { name: 'limit', samplesMs: [limit] }, mostRatio: 1 })
    return [
      { name: 'check a million operations: time', samplesMs: [tookMs], ...against(limits.ms) },
      { name: 'check a million operations: memory', samplesMs: [megabytes], unit: 'MB', ...against(limits.megabytes) },
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
