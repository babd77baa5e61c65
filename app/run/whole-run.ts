// Runs all scenarios on as many twins as they need, in sequence or in parallel, and presents them as one run.
import { textOf } from '../../harness/error-text.ts'
import { mayBeRerun } from '../../reports/verdict/conclusion.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { ExitError, exitCodes } from '../exit.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { makeRunFolder } from './folder.ts'
import { inLanes } from './in-parallel.ts'
import { notRun, retakeFolder, withRetakes, type Retaking, type Take, type Takes } from './retakes.ts'

/** Scenarios that can share one cluster. */
export interface Part {
  target: OpenTarget
  /** the features that its twin needs, including those for scenarios that another worker runs */
  wanted: string[]
  scenarios: CatalogueEntry[]
}

export interface WholeRun extends Omit<Retaking, 'mayGoOn'> {
  name: string
  out: string | undefined
  lanes: number
  mayGoOn(part: Part, done: Take): boolean
  /** Runs the part on that worker. `begin` creates the run folder once the cluster is up. */
  take(part: Part, lane: number, begin: () => string): Promise<Take>
  /** Removes the clusters of all workers but the first, so that reruns have the host to themselves. */
  clear(): Promise<void>
}

/** Throws ExitError 130 if it is interrupted before any cluster is up. */
export async function takeAll(parts: [Part, ...Part[]], whole: WholeRun): Promise<Takes> {
  try {
    return await takeEach(parts, whole)
  } catch (error) {
    const { signal } = whole
    if (!signal.aborted || (error !== signal.reason && (error as Error).name !== 'AbortError')) throw error
    throw new ExitError(exitCodes.interrupted, `${textOf(signal.reason)} before any cluster was touched`, {
      cause: error,
    })
  }
}

async function takeEach(parts: [Part, ...Part[]], whole: WholeRun): Promise<Takes> {
  const { name, out, lanes, signal, say } = whole
  const begun: { runDir: string }[] = []
  const begin = (): string => {
    const [first, ...more] = begun
    const folder = first ? retakeFolder([first, ...more]) : out
    const runDir = makeRunFolder({ name, ...(folder === undefined ? {} : { out: folder }) })
    begun.push({ runDir })
    return runDir
  }
  if (lanes === 1) return oneAfterTheOther(parts, [], begin, whole)

  const beside = await besideEachOther(parts, begin, whole)
  const affected = new Set(beside.flatMap(({ result }) => result.scenarios.filter(isSpoiled).map(({ id }) => id)))
  const alone = parts
    .map(part => ({ ...part, scenarios: part.scenarios.filter(({ id }) => affected.has(id)) }))
    .filter(({ scenarios }) => scenarios.length > 0)
  if (alone.length === 0 || signal.aborted) return beside
  await whole.clear()
  say(`rerunning one at a time, because parallel load affected them: ${[...affected].join(', ')}`)
  return oneAfterTheOther(alone, beside, begin, whole)
}

/** If a twin did not come up, there is no result to replace. One that came up and was not healthy is a result. */
function isSpoiled(scenario: Take['result']['scenarios'][number]): boolean {
  return mayBeRerun(scenario) || (scenario.verdict === 'unfit' && !scenario.clusterInDoubt)
}

/** If a later part cannot run, the earlier results are kept. */
async function oneAfterTheOther(
  parts: Part[],
  earlier: Take[],
  begin: () => string,
  { retakes, mayGoOn, signal, say, calm, take }: WholeRun,
): Promise<Takes> {
  const takes = [...earlier]
  for (const part of parts)
    try {
      if (takes.length > 0) signal.throwIfAborted()
      const run = (scenarios: CatalogueEntry[]): Promise<Take> => take({ ...part, scenarios }, 0, begin)
      const retaking = { retakes, mayGoOn: (done: Take) => mayGoOn(part, done), signal, say, ...(calm && { calm }) }
      takes.push(...(await withRetakes(part.scenarios, run, retaking)))
    } catch (error) {
      const [first] = takes
      if (!first || endsAll(error, signal)) throw error
      takes.push(
        notRun(first, part.scenarios, { verdict: signal.aborted ? 'interrupted' : 'unfit', why: textOf(error) }),
      )
    }
  return takes as Takes
}

/** An internal error or an unhealed fault ends the run. Other errors affect only their own scenarios. */
function endsAll(error: unknown, signal: AbortSignal): boolean {
  return error instanceof ExitError ? error.code === exitCodes.unhealed : !signal.aborted
}

/** Each worker takes the next piece when it is free. The first run's folder contains all the others. */
async function besideEachOther(parts: Part[], begin: () => string, { lanes, signal, take }: WholeRun): Promise<Takes> {
  const stands = Promise.withResolvers<void>()
  let stood = false
  let first: Take | undefined
  const others: Take[] = []
  const failed: { part: Part; why: string }[] = []
  const waiting = new Set(piecesOf(parts, lanes))
  const jobs = [...waiting].map(piece => async (lane: number) => {
    waiting.delete(piece)
    let isFirst = false
    try {
      const taken = await take(piece, lane, () => {
        const runDir = begin()
        isFirst = !stood
        stood = true
        stands.resolve()
        return runDir
      })
      if (isFirst) first = taken
      else others.push(taken)
    } catch (error) {
      if (isFirst || !stood || endsAll(error, signal)) throw error
      failed.push({ part: piece, why: textOf(error) })
    }
  })
  await inLanes(jobs, { lanes, others: stands.promise, signal })
  if (!first) {
    signal.throwIfAborted()
    throw new Error('no run was started')
  }
  const base = first
  const verdict = signal.aborted ? 'interrupted' : 'unfit'
  return [
    base,
    ...others,
    ...failed.map(({ part, why }) => notRun(base, part.scenarios, { verdict, why })),
    ...[...waiting].map(({ scenarios }) => notRun(base, scenarios, { verdict, why: textOf(signal.reason) })),
  ]
}

/**
 * Cuts the parts into pieces: large ones first to keep the number of runs low, and small ones last so that the workers
 * finish together. A piece never spans parts, so a worker can reuse its twin.
 */
export function piecesOf(parts: Part[], lanes: number): Part[] {
  let left = parts.flatMap(({ scenarios }) => scenarios).length
  return parts.flatMap(part => {
    const pieces: Part[] = []
    let rest = part.scenarios
    while (rest.length > 0) {
      const size = Math.ceil(left / (2 * lanes))
      pieces.push({ ...part, scenarios: rest.slice(0, size) })
      left -= Math.min(size, rest.length)
      rest = rest.slice(size)
    }
    return pieces
  })
}
