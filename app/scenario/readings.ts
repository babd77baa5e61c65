// Reads the entries of a system's table, without changing anything.
import { isOwnTrouble, type Access } from '../../harness/access.ts'
import type { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { redactorFor } from '../../harness/access/secrets.ts'
import { NoteTaker } from '../../harness/scenario/steps/notes.ts'
import { targetReadings } from '../../harness/systems/index.ts'
import type { ReadingResult, Reading } from '../../harness/systems/contract/reading.ts'
import { tapedReading } from '../../harness/systems/shared/taped-reading.ts'
import type { Target } from '../../harness/target/target.ts'
import { aborted, limited } from '../../harness/time/deadline.ts'
import { Unreadable, unreadOf, type Unread } from '../../harness/unreadable.ts'

export interface ReadingFound extends Omit<ReadingResult, 'unreadable'> {
  /** the reading's name */
  reading: string
  called: string
  source: string
  node?: string
  /** Haywire's own browser or connection broke, which says nothing about the product */
  blind?: true
  /** why Haywire does not understand it or some of its facts, and what the target file needs */
  unreadable?: Unread[]
  /** the product has answered, but in words that are not checked */
  isLeftOut?: true
  /** with `keepsOutput`: what was read last, if it differs */
  shown?: string
  /** how long it waited in vain, if it did not fail at once */
  waitedMs?: number
}

export interface ReadOptions {
  access: Access
  browser: KeptBrowser
  signal: AbortSignal
  only?: (reading: Reading) => boolean
  /** called for each as soon as it is read */
  found?: (finding: ReadingFound) => void
  /** to show the output of a reading that differs. Not within a step, which keeps that as its evidence */
  keepsOutput?: boolean
}

/** Timeout for one reading, in ms: a console may wait for an unresponsive service, and a page for its data. */
const limitMs = 60_000
/** No reader gives up sooner, so an earlier failure is an answer. */
const shortestTimeoutMs = 1000
/** More pages at once would leave the probes' pages, in the same browser, too little CPU to load in time. */
const pagesAtOnce = 2
/** A page that takes longer is waiting for its server, and no longer holds up those of other nodes. In ms. */
const loadedAfterMs = 10_000

/** Nodes and pages are read in parallel, but one reading at a time on each node, which may allow few sessions. */
export async function readAll(
  target: Target,
  { access, browser, signal, only = () => true, found = () => undefined, keepsOutput }: ReadOptions,
): Promise<ReadingFound[]> {
  const readings = targetReadings(target).filter(only).map(tapedReading)
  const round = {}
  const read = async (reading: Reading): Promise<ReadingFound> => {
    using limit = limited(limitMs, signal)
    const { name, called, source, node } = reading
    const subject = { reading: name, called, source, ...(node === undefined ? {} : { node }) }
    const started = performance.now()
    using taker = new NoteTaker()
    const take = (): Promise<ReadingResult> => reading.read({ target, access, browser, round, signal: limit.signal })
    const { unreadable = [], ...seen } = await (keepsOutput ? taker.during(take) : take()).catch(
      (error: unknown): ReadingResult & Pick<ReadingFound, 'blind' | 'waitedMs' | 'isLeftOut'> => {
        signal.throwIfAborted()
        const why = limit.expired ? `no answer within ${limitMs / 1000} s` : (error as Error).message
        const waitedMs = Math.round(performance.now() - started)
        return {
          told: '',
          differs: why,
          ...(error instanceof Unreadable && { unreadable: [error], ...(error.isLeftOut && { isLeftOut: true }) }),
          ...(isOwnTrouble(error) && { blind: true }),
          ...(waitedMs >= shortestTimeoutMs && { waitedMs }),
        }
      },
    )
    const unread = unreadable.filter(({ isLeftOut }) => !isLeftOut).map(unreadOf)
    const last = seen.differs === undefined ? undefined : taker.notes.at(-1)
    // A note is masked only by patterns, because a run redacts the target's secrets from its files later.
    const shown = last && redactorFor(target)(last.text())
    const finding = { ...subject, ...seen, ...(unread.length > 0 && { unreadable: unread }), ...(shown && { shown }) }
    found(finding)
    return finding
  }
  const queued = pageQueue()
  const turns = Map.groupBy(readings, ({ node, secondLogin }) => `${node} ${secondLogin}`)
  const all = await Promise.all(
    [...turns.values()].map(async turn => {
      const findings: ReadingFound[] = []
      for (const reading of turn) findings.push(await (reading.inBrowser ? queued(() => read(reading)) : read(reading)))
      return findings
    }),
  )
  return all.flat()
}

/** Starts each page when fewer than `pagesAtOnce` are loading. Its own timeout begins only then. */
function pageQueue(): (read: () => Promise<ReadingFound>) => Promise<ReadingFound> {
  const loading = new Set<Promise<unknown>>()
  return async read => {
    while (loading.size >= pagesAtOnce) await Promise.race(loading)
    const found = read()
    const limit = limited(loadedAfterMs)
    const turn: Promise<unknown> = Promise.race([found, aborted(limit.signal)])
      .catch(() => undefined)
      .finally(() => {
        limit[Symbol.dispose]()
        loading.delete(turn)
      })
    loading.add(turn)
    return found
  }
}

/** Why each failed reading is not checked. One that fails on a healthy cluster must not fail a scenario later. */
export function uncheckedBy(findings: ReadingFound[]): Record<string, string> {
  return Object.fromEntries(
    findings.flatMap(({ reading, node, differs, unreadable = [] }) =>
      differs === undefined
        ? unreadable.map(({ fact = reading, why }) => [fact, why])
        : [[reading, node === undefined ? differs : `${node}: ${differs}`]],
    ),
  )
}
