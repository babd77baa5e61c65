// Runs fping, the usual tool for measuring outages, at the same rate as Haywire's probes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { apply } from '../app/cli/doctor/fix.ts'
import { findProgram } from '../harness/host/programs.ts'
import { ExitError, exitCodes } from '../app/exit.ts'
import { now, type RunClock } from '../harness/time/clock.ts'
import type { Endpoint } from '../harness/endpoints/endpoint.ts'

/** The same timeout that the probes use for a connection. */
const answerLimitMs = 250

/** Installs fping if it is missing, and says so first. */
export async function requireFping(say: (line: string) => void): Promise<void> {
  if (findProgram('fping') || (await apply({ packages: ['fping'] }, say))) return
  throw new ExitError(exitCodes.unfit, 'fping is missing. Install it: the benchmark compares outage times with it.')
}

interface Fping {
  /** when each reply was printed, on the run's clock */
  answers: number[]
  /** the outage that `fping -o` reports, in ms */
  stop(): Promise<number>
}

export function fping({ host, everyMs }: Pick<Endpoint, 'host' | 'everyMs'>, clock: RunClock): Fping {
  const child = spawn(
    findProgram('fping') ?? 'fping',
    ['--loop', '--outage', `--period=${everyMs}`, `--timeout=${answerLimitMs}`, host],
    { stdio: ['ignore', 'pipe', 'pipe'] },
  )
  const ended = once(child, 'close')
  const answers: number[] = []
  createInterface(child.stdout).on('line', line => {
    if (line.includes(' bytes, ')) answers.push(now(clock))
  })
  let said = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said += text
  })
  return {
    answers,
    async stop() {
      child.kill('SIGINT')
      await ended
      const outage = /outage\(ms\) = (\d+)/.exec(said)?.[1]
      if (outage === undefined) throw new Error(`fping reported no outage time: ${said.trim()}`)
      return Number(outage)
    },
  }
}
