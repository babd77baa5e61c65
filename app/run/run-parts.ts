// Runs all scenarios on as many twins as they need, in sequence or in parallel, and presents them as one run.
import { textOf } from '../../harness/text/error-text.ts'
import { mayBeRerun } from '../../reports/verdict/conclusion.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { ExitError, exitCodes } from '../exit.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { makeRunFolder } from './folder.ts'
import { inParallel } from './in-parallel.ts'
import { notRun, rerunFolder, withReruns, type RerunOptions, type RunAttempt, type Attempts } from './reruns.ts'
import { OutOfTime } from './budget.ts'

/** Scenarios that can share one cluster. */
export interface Part {
  target: OpenTarget
  /** the features that its twin needs, including those for scenarios that another worker runs */
  wanted: string[]
  scenarios: CatalogueEntry[]
}

export interface PartsRun extends Omit<RerunOptions, 'mayGoOn'> {
  name: string
  out: string | undefined
  /** creates the folder of each part instead, if they are added to an earlier run */
  addPart?: () => string
  workers: number
  mayGoOn(part: Part, done: RunAttempt): boolean
  /** Runs the part on that worker. `begin` creates the run folder once the cluster is up. */
  runPart(part: Part, worker: number, begin: () => string): Promise<RunAttempt>
  /** Removes the clusters of all workers but the first, so that reruns have the host to themselves. */
  clear(): Promise<void>
}

/** Throws ExitError 130 if it is interrupted before any cluster is up. */
export async function runParts(parts: [Part, ...Part[]], options: PartsRun): Promise<Attempts> {
  try {
    return await runEachPart(parts, options)
  } catch (error) {
    const { signal } = options
    if (!signal.aborted || (error !== signal.reason && (error as Error).name !== 'AbortError')) throw error
    throw new ExitError(exitCodes.interrupted, `${textOf(signal.reason)} before any cluster was touched`, {
      cause: error,
    })
  }
}

async function runEachPart(parts: [Part, ...Part[]], options: PartsRun): Promise<Attempts> {
  const { name, out, workers, signal, say } = options
  const begun: { runDir: string }[] = []
  const begin = (): string => {
    if (options.addPart) return options.addPart()
    const [first, ...more] = begun
    const folder = first ? rerunFolder([first, ...more]) : out
    const runDir = makeRunFolder({ name, ...(folder === undefined ? {} : { out: folder }) })
    begun.push({ runDir })
    return runDir
  }
  if (workers === 1) return runInSequence(parts, [], begin, options)

  const beside = await runInParallel(parts, begin, options)
  const affected = new Set(beside.flatMap(({ result }) => result.scenarios.filter(wasAffected).map(({ id }) => id)))
  const alone = parts
    .map(part => ({ ...part, scenarios: part.scenarios.filter(({ id }) => affected.has(id)) }))
    .filter(({ scenarios }) => scenarios.length > 0)
  if (alone.length === 0 || signal.aborted) return beside
  await options.clear()
  say(`rerunning one at a time, because parallel load affected them: ${[...affected].join(', ')}`)
  return runInSequence(alone, beside, begin, options)
}

/** If a twin did not come up, there is no result to replace. One that came up and was not healthy is a result. */
function wasAffected(scenario: RunAttempt['result']['scenarios'][number]): boolean {
  return mayBeRerun(scenario) || (scenario.verdict === 'unfit' && !scenario.clusterInDoubt)
}

/** If a later part cannot run, the earlier results are kept. */
async function runInSequence(
  parts: Part[],
  earlier: RunAttempt[],
  begin: () => string,
  { reruns, mayGoOn, signal, say, calm, runPart }: PartsRun,
): Promise<Attempts> {
  const attempts = [...earlier]
  for (const part of parts)
    try {
      if (attempts.length > 0) signal.throwIfAborted()
      const run = (scenarios: CatalogueEntry[]): Promise<RunAttempt> => runPart({ ...part, scenarios }, 0, begin)
      const rerunOptions = {
        reruns,
        mayGoOn: (done: RunAttempt) => mayGoOn(part, done),
        signal,
        say,
        ...(calm && { calm }),
      }
      attempts.push(...(await withReruns(part.scenarios, run, rerunOptions)))
    } catch (error) {
      const [first] = attempts
      if (!first || endsAll(error, signal)) throw error
      attempts.push(notRun(first, part.scenarios, endingAfter(error, signal)))
    }
  return attempts as Attempts
}

function endingAfter(error: unknown, signal: AbortSignal): Parameters<typeof notRun>[2] {
  if (error instanceof OutOfTime) return { verdict: 'inconclusive', why: error.message, unfinished: true }
  return { verdict: signal.aborted ? 'interrupted' : 'unfit', why: textOf(error) }
}

/** An internal error or an unhealed fault ends the run. Other errors affect only their own scenarios. */
function endsAll(error: unknown, signal: AbortSignal): boolean {
  return error instanceof ExitError ? error.code === exitCodes.unhealed : !signal.aborted
}

/** Each worker takes the next piece when it is free. The first run's folder contains all the others. */
async function runInParallel(
  parts: Part[],
  begin: () => string,
  { workers, signal, runPart }: PartsRun,
): Promise<Attempts> {
  const stands = Promise.withResolvers<void>()
  let stood = false
  let first: RunAttempt | undefined
  const others: RunAttempt[] = []
  const failed: { part: Part; error: unknown }[] = []
  const waiting = new Set(piecesOf(parts, workers))
  const jobs = [...waiting].map(piece => async (worker: number) => {
    waiting.delete(piece)
    let isFirst = false
    try {
      const attempt = await runPart(piece, worker, () => {
        const runDir = begin()
        isFirst = !stood
        stood = true
        stands.resolve()
        return runDir
      })
      if (isFirst) first = attempt
      else others.push(attempt)
    } catch (error) {
      if (isFirst || !stood || endsAll(error, signal)) throw error
      failed.push({ part: piece, error })
    }
  })
  await inParallel(jobs, { workers, others: stands.promise, signal })
  if (!first) {
    signal.throwIfAborted()
    throw new Error('no run was started')
  }
  const base = first
  return [
    base,
    ...others,
    ...failed.map(({ part, error }) => notRun(base, part.scenarios, endingAfter(error, signal))),
    ...[...waiting].map(({ scenarios }) => notRun(base, scenarios, endingAfter(signal.reason, signal))),
  ]
}

/**
 * Cuts the parts into pieces: large ones first to keep the number of runs low, and small ones last so that the workers
 * finish together. A piece never spans parts, so a worker can reuse its twin.
 */
export function piecesOf(parts: Part[], workers: number): Part[] {
  let left = parts.flatMap(({ scenarios }) => scenarios).length
  return parts.flatMap(part => {
    const pieces: Part[] = []
    let rest = part.scenarios
    while (rest.length > 0) {
      const size = Math.ceil(left / (2 * workers))
      pieces.push({ ...part, scenarios: rest.slice(0, size) })
      left -= Math.min(size, rest.length)
      rest = rest.slice(size)
    }
    return pieces
  })
}
