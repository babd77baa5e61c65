// Runs each job as a separate `haywire` process, so that a crash in the job does not kill the worker.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, renameSync, rmdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { codeEnding } from '../../../harness/host/code-ending.ts'
import { findProgram } from '../../../harness/host/programs.ts'
import { hasResult } from '../../../reports/index.ts'
import { oneLine } from '../../../reports/redact.ts'
import { showedWrongResult } from '../../../reports/verdict/conclusion.ts'
import { exitCodes } from '../../exit.ts'
import { holdFor } from '../../fleet/held.ts'
import type { Performed, Taken } from '../../fleet/jobs.ts'
import { endingIn, unused } from '../../run/folder.ts'
import { expectedLines } from '../../../reports/verdict/qualified.ts'

/** With this prefix the kernel kills the job if the worker is killed. The run's guardian then heals its faults. */
const setpriv = findProgram('setpriv')
const tied = setpriv === undefined ? [] : [setpriv, '--pdeathsig', 'KILL']
const program = resolve(import.meta.dirname, `../main${codeEnding}`)

/**
 * `files` maps lab names to the worker's target files. A run moves to `out/BATCH/NAME` once its result counts. Until
 * then it is in a hidden folder that `haywire merge out/BATCH/*` does not see. Results of `explore` always count.
 */
export async function perform(
  { job, attempt, hold }: Taken,
  {
    files,
    out,
    signal,
    abandoned,
  }: {
    files: ReadonlyMap<string, string>
    out: string
    signal: AbortSignal
    /** aborted by the second Ctrl-C */
    abandoned: AbortSignal
  },
): Promise<Performed> {
  const folder = join(out, job.batch)
  const run = join(folder, job.name)
  const hidden = join(folder, `.attempt-${attempt.retryCount + 1}`)
  mkdirSync(hidden, { recursive: true })
  const own = unused(job.words[0] === 'explore' ? run : join(hidden, job.name))
  const logPath = join(hidden, `${job.name}.log`)
  const log = openSync(logPath, 'a')
  const words = [...job.words, ...labWords(job.lab, job.words[0], files), '--out', own]
  const [command = '', ...rest] = [...tied, process.execPath, program, ...words]
  // In its own process group, the job gets Ctrl-C only once, from the worker.
  const env = { ...process.env, ...(hold && holdFor(hold)) }
  const child = spawn(command, rest, { env, stdio: ['ignore', log, log], detached: true })
  closeSync(log)
  const interrupt = (): void => void child.kill('SIGINT')
  if (signal.aborted) interrupt()
  for (const each of [signal, abandoned]) each.addEventListener('abort', interrupt, { once: true })
  const [code, killedBy] = (await once(child, 'exit')) as [number | null, string | null]
  for (const each of [signal, abandoned]) each.removeEventListener('abort', interrupt)
  if (code === null) throw new Error(`the job's process was killed by ${killedBy}`)
  const hasRun = existsSync(own)
  if (hasRun) renameSync(logPath, join(own, 'fleet.log'))
  const why = code === exitCodes.pass ? expectedIn(own) : whyIn(own, hasRun ? join(own, 'fleet.log') : logPath)
  return {
    // An interrupted job is run again, and that would replace a wrong result.
    exitCode:
      code === exitCodes.interrupted && hasResult(own) && showedWrongResult(endingIn(own)) ? exitCodes.failed : code,
    ...(hasRun ? { run: job.words[0] === 'explore' ? own : run } : {}),
    ...(why === '' ? {} : { why }),
    keep() {
      if (!existsSync(own)) return
      if (job.words[0] !== 'explore') {
        // A previous worker may have moved its run here and died before the database committed.
        if (existsSync(run)) renameSync(run, `${own}-before`)
        renameSync(own, run)
      }
      // Other jobs may still use the folder.
      if (existsSync(hidden) && readdirSync(hidden).length === 0) rmdirSync(hidden)
    },
  }
}

function labWords(lab: string | undefined, verb: string | undefined, files: ReadonlyMap<string, string>): string[] {
  if (lab === undefined) return []
  const file = files.get(lab) ?? ''
  return [...(verb === 'run' ? ['--target', file] : [file]), '--yes', lab]
}

/** Returns the scenario's reason from the run, otherwise the last line of the log. */
function whyIn(run: string, log: string): string {
  const why = hasResult(run) ? endingIn(run).scenarios.find(({ verdict }) => verdict !== 'pass')?.why : undefined
  const lines = (why ?? readFileSync(log, 'utf8')).split('\n').map(oneLine)
  return (why === undefined ? lines.toReversed() : lines).find(line => line !== '') ?? ''
}

/** The status of a job that passed names its expected failures. */
function expectedIn(run: string): string {
  const scenarios = hasResult(run) ? endingIn(run).scenarios : []
  return scenarios.flatMap(({ scope }) => (scope ? expectedLines(scope) : [])).join('; ')
}
