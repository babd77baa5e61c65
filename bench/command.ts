// Runs the `haywire` command from its start to its exit, and measures its time and peak memory.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { projectRoot } from '../app/project.ts'

export interface Cost {
  tookMs: number
  cpuMs: number
  megabytes: number
}

export const haywire = join(projectRoot, 'bin/haywire.mjs')

const printUsage = "process.on('exit',()=>console.error('usage',JSON.stringify(process.resourceUsage())))"
/** Allure's report and the PDF are the work of other programs. Haywire goes on if it cannot find them. */
const withoutOtherPrograms = { JAVA_HOME: '/nonexistent', CHROMIUM: '/nonexistent' }

/** Rejects unless Node exits 0. */
export async function costOf(args: string[], signal: AbortSignal): Promise<Cost> {
  const began = performance.now()
  const child = spawn(process.execPath, ['--import', `data:text/javascript,${printUsage}`, ...args], {
    signal,
    env: { ...process.env, ...withoutOtherPrograms },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const [stderr] = await Promise.all([text(child.stderr), once(child, 'close')])
  const tookMs = performance.now() - began
  const usage = /^usage (.*)$/m.exec(stderr)?.[1]
  if (child.exitCode !== 0 || usage === undefined)
    throw new Error(`node ${args.join(' ')} ended with ${child.exitCode ?? child.signalCode}:\n${stderr}`)
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(usage) as NodeJS.ResourceUsage
  return { tookMs, cpuMs: (userCPUTime + systemCPUTime) / 1000, megabytes: (maxRSS * 1024) / 1e6 }
}

/** A folder for a benchmark's histories. */
export function scratchFolder(): Disposable & { path: string } {
  const path = mkdtempSync(join(tmpdir(), 'haywire-bench-'))
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true }) }
}
