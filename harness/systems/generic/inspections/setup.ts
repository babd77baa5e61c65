// How `target check` tries each entry of `inSync` and `checks`.
import { KeptBrowser } from '../../../access/browser/browser.ts'
import { NoteTaker } from '../../../scenario/steps/notes.ts'
import { eventually, NotObserved, type PollResult } from '../../../time/eventually.ts'
import type { CommandInspection } from '../../contract/setup.ts'
import { mostTimeoutMs } from '../sampler/pace.ts'
import type { GenericTarget } from '../target.ts'
import { syncedItemsOf } from './by-shard.ts'
import { lookAtItem } from './in-sync.ts'
import type { NamedCheck, Source, SyncedItem } from '../../../sources/keys.ts'
import { lookAtCheck } from './named-check.ts'
import { NoEvidence, readLimitS } from '../../../sources/output.ts'
import { isOnEachNode, isOnlyPrecondition, isPrecondition, momentsOf } from '../../../sources/placeholders.ts'
import { whyUnmet } from './preconditions.ts'
import { Sources } from './sources.ts'
import { requireValidSyntax } from './change.ts'
import { placesOf } from '../../../sources/where.ts'
import { currentTape } from '../../../tape.ts'

type Trial = CommandInspection<GenericTarget>['see']

export function trials(target: GenericTarget): CommandInspection<GenericTarget>[] {
  const { checks = {} } = target
  return [
    ...syncedItemsOf(target).map(([name, item]) => ({ key: `inSync.${name}` as const, see: tryItem(name, item) })),
    ...Object.entries(checks).map(([name, check]) => ({ key: `checks.${name}` as const, see: tryCheck(name, check) })),
  ]
}

function tryItem(name: string, item: SyncedItem): Trial {
  const read = withSources(item, async (sources, signal) => {
    const places = placesOf(item, sources.target.nodes)
    const { result } = await tryOut(
      item,
      places.length,
      signal => lookAtItem(name, item, { places, sources, beforeFault: true }, signal),
      signal,
    )
    if (!result.satisfied) throw new Error(result.observed)
    return withOutput(result.observed, result.value?.join('\n'))
  })
  return async (access, signal) => {
    const node = placesOf(item, access.target.nodes)[0]?.node
    if (item.change && node) await requireValidSyntax({ ...item.change, item: name }, node.name, { access, signal })
    return read(access, signal)
  }
}

/** A check that is only for faults or steps need not hold now, but what it shows now helps to write it. */
function tryCheck(name: string, check: NamedCheck): Trial {
  return withSources(check, async (sources, signal) => {
    const unmet = isPrecondition(check) ? await whyUnmet(name, check, sources, signal) : undefined
    if (unmet !== undefined) throw new Error(`the precondition ${unmet}`)
    if (isOnlyPrecondition(check)) return 'the precondition holds'
    const reach = { intact: sources.target.nodes, impaired: [] }
    const mustHold = momentsOf(check).some(moment => moment === 'before' || moment === 'after')
    const { result, output } = await tryOut(
      check,
      isOnEachNode(check) ? reach.intact.length : 1,
      signal => lookAtCheck(name, check, { reach, sources, beforeFault: mustHold }, signal),
      signal,
    )
    if (mustHold && !result.satisfied) throw new Error(withOutput(result.observed, output))
    const now = result.observed
    if (mustHold) return withOutput(now, output)
    if (momentsOf(check).length === 0) return withOutput(`only checked by steps; now: ${now}`, output)
    if (result.satisfied && !momentsOf(check).includes('during'))
      throw new Error(withOutput('it holds on the healthy cluster too, so it cannot show a loss of quorum', output))
    return withOutput(`only checked during faults; now: ${now}`, output)
  })
}

/** Trials run at the same time. They share one browser, which the last of them closes. */
let shared: { browser: KeptBrowser; trials: number; lastPage?: Promise<unknown> } | undefined

function withSources({ page }: Source, see: (sources: Sources, signal: AbortSignal) => Promise<string>): Trial {
  return async (access, signal) => {
    const own = (shared ??= { browser: new KeptBrowser(), trials: 0 })
    own.trials += 1
    try {
      const trial = (): Promise<string> =>
        see(new Sources(access, own.browser, undefined, () => mostTimeoutMs / 1000), signal)
      if (page === undefined) return await trial()
      // Pages take turns. Neither that wait nor the browser's start counts toward the time that a page has.
      const turn = Promise.all([own.browser.launched(), own.lastPage]).then(trial)
      own.lastPage = turn.catch(() => undefined)
      return await turn
    } finally {
      own.trials -= 1
      if (own.trials === 0) {
        shared = undefined
        await own.browser.close()
      }
    }
  }
}

/** `output` is the last that was noted. A page gets time, because a browser that has just started is slow. */
async function tryOut<T>(
  { page }: Source,
  places: number,
  look: (signal: AbortSignal) => Promise<PollResult<T>>,
  signal: AbortSignal,
): Promise<{ result: PollResult<T | undefined>; output: string | undefined }> {
  using taker = new NoteTaker()
  let result: PollResult<T | undefined> | undefined
  const noted = async (signal: AbortSignal): Promise<PollResult<T | undefined>> =>
    (result = await taker.during(() => look(signal).catch(unsatisfied)))
  if (page !== undefined)
    await eventually('the page is read', noted, { within: `${readLimitS * places}s`, every: '1s', signal }).catch(
      (error: unknown) => {
        if (error instanceof NotObserved && error.blind) throw error.blind
        if (!result || !(error instanceof NotObserved)) throw error
      },
    )
  return { result: result ?? (await noted(signal)), output: taker.notes.at(-1)?.text() }
}

/** As an AccessError, an unknown answer would get advice about the connection. */
function unsatisfied(error: unknown): PollResult<undefined> {
  if (error instanceof NoEvidence) return { value: undefined, satisfied: false, observed: error.message }
  throw error
}

const shownLines = 40

function withOutput(summary: string, output = ''): string {
  const lines = output === '' ? [] : output.split('\n')
  const more = lines.length > shownLines ? [`and ${lines.length - shownLines} more lines`] : []
  // A saved check has all that is printed.
  if (currentTape()) return summary
  return [summary, ...lines.slice(0, shownLines).map(line => `| ${line.slice(0, 200)}`), ...more].join('\n')
}
