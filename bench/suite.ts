// Measures what Haywire itself costs in a suite: its share of the time, its CPU and its memory.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { ExitError, exitCodes } from '../app/exit.ts'
import { readHistory } from '../harness/history/history.ts'
import { readRun } from '../reports/run-file.ts'
import { haywire, scratchFolder } from './command.ts'
import { against, type Figure } from './figure.ts'
import { firstFaultMs, firstStepMs, scenarioMs } from './own-time.ts'
import { usageBelow, type Usage } from './run-processes.ts'

/** Every eighth scenario, unless `--whole` asks for all. */
const share = process.argv.includes('--whole') ? [] : ['--shard', '1/8']
const sampledEveryMs = 5000

export async function suite(signal: AbortSignal): Promise<Figure[]> {
  // It stays if the suite does not pass, because it holds the evidence.
  const scratch = scratchFolder()
  const out = join(scratch.path, 'run')
  const began = performance.now()
  const usages = await usagesOf(['run', '--target', 'ssm-twin', ...share, '--out', out], signal)
  const tookMs = performance.now() - began
  const sinceReadyMs = Date.now() - Date.parse(readRun(out).startedAt)
  const insideMs = globSync(`${out}/**/history.jsonl`).reduce((sum, file) => sum + scenarioMs(readHistory(file)), 0)
  const first = readHistory(join(out, 'history.jsonl'))
  scratch[Symbol.dispose]()
  const third = Math.floor(usages.length / 3)
  const megabytes = usages.map(usage => usage.megabytes)
  return [
    { name: 'suite: from a ready cluster to the first fault', samplesMs: [firstFaultMs(first)], ...against(12_000) },
    {
      name: 'suite: from a ready cluster to the first step',
      samplesMs: [firstStepMs(first)],
      shown: 1,
      primitive: { name: 'to the first fault', samplesMs: [firstFaultMs(first)] },
    },
    {
      name: "suite: Haywire's own time",
      samplesMs: [sinceReadyMs - insideMs],
      shown: 1,
      primitive: { name: 'the whole suite', samplesMs: [sinceReadyMs] },
      mostRatio: 0.08,
    },
    {
      name: "suite: CPU of Haywire's processes and browsers",
      unit: '% of a core',
      samplesMs: [(100 * Math.max(...usages.map(({ cpuMs }) => cpuMs))) / tookMs],
      ...against(40),
    },
    { name: 'suite: their memory', unit: 'MB', samplesMs: megabytes, ...against(1000), shown: 0.5 },
    {
      name: 'suite: their memory in its last third',
      unit: 'MB',
      samplesMs: megabytes.slice(-third),
      shown: 0.5,
      primitive: { name: 'in its first third', samplesMs: megabytes.slice(0, third) },
      mostRatio: 1.2,
    },
  ]
}

/** Runs the command, and samples what its processes use. A run that does not pass has no figures. */
async function usagesOf(words: string[], signal: AbortSignal): Promise<Usage[]> {
  const child = spawn(process.execPath, [haywire, ...words], { stdio: ['ignore', 'pipe', 'inherit'] })
  // The command heals its faults before it exits.
  const interrupt = (): void => void child.kill('SIGTERM')
  signal.addEventListener('abort', interrupt, { once: true })
  const usages: Usage[] = []
  const sampling = setInterval(() => usages.push(usageBelow(child.pid ?? 0)), sampledEveryMs)
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')])
  clearInterval(sampling)
  signal.removeEventListener('abort', interrupt)
  if (child.exitCode !== 0) throw new ExitError(exitCodes.failed, `the suite did not pass:\n${output}`)
  return usages
}
