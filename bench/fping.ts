// Runs fping, the usual tool for measuring outages, at the same rate as Haywire's probes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { apply } from '../app/cli/doctor/fix.ts'
import { findProgram } from '../harness/host/programs.ts'
import { ExitError, exitCodes } from '../app/exit.ts'
import type { Endpoint } from '../harness/endpoints/endpoint.ts'

/** The same timeout that the probes use for a connection. */
const answerLimitMs = 250

/** Installs fping if it is missing, and says so first. */
export async function requireFping(say: (line: string) => void): Promise<void> {
  if (findProgram('fping') || (await apply({ packages: ['fping'] }, say))) return
  throw new ExitError(exitCodes.unfit, 'fping is missing. Install it: the benchmark compares outage times with it.')
}

interface Fping {
  /** the outage that `fping -o` reports, in ms */
  stop(): Promise<number>
}

export function fping({ host, everyMs }: Pick<Endpoint, 'host' | 'everyMs'>): Fping {
  const child = spawn(
    findProgram('fping') ?? 'fping',
    ['--loop', '--outage', `--period=${everyMs}`, `--timeout=${answerLimitMs}`, host],
    { stdio: ['ignore', 'ignore', 'pipe'] },
  )
  const ended = once(child, 'close')
  let said = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said += text
  })
  return {
    async stop() {
      child.kill('SIGINT')
      await ended
      const outage = /outage\(ms\) = (\d+)/.exec(said)?.[1]
      if (outage === undefined) throw new Error(`fping reported no outage time: ${said.trim()}`)
      return Number(outage)
    },
  }
}
