// Samples a peer's web UI in a browser every few seconds: its alarms and its connected peers.
import { AccessError } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { PeerPages } from '../access/pages.ts'
import { inTouchBy } from '../peers.ts'
import type { ExpresswayTarget } from '../target.ts'
import { deferred, recorded, type ConsoleSample } from './console.ts'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import { ApiRefused } from '../access/api.ts'

/** A console sample, plus whether the page shows the cluster database as active. */
export interface PageSample extends ConsoleSample {
  database: boolean
}

/** Adds a digest of the cluster configuration. */
export interface WatchedPage extends PageSample {
  cluster: string
}

/**
 * In ms. A sample costs a second of CPU, and the first one more, so larger clusters are sampled less often and their
 * pages are opened one at a time.
 */
const periodMs = 5000
const periodForEachMs = 2000
const opensAfterMs = 1000
/** A shorter period while the peer is down, to detect its return quickly. In ms. */
const whileFailingMs = 2000

/** `turn` is this peer's position among the probed peers. */
export function watchPages(
  node: string,
  target: ExpresswayTarget,
  { pages, turn }: { pages: PeerPages; turn: { is: number; of: number } },
  sampling: Sampling,
): void {
  const sample = async (signal: AbortSignal): Promise<ConsoleSample & Partial<WatchedPage>> => {
    const seen = await samplePage(pages, node, target, signal).catch(notTheProduct)
    const database = attemptToRead(() => seen.database)
    const cluster = await pages.clusterDigest(signal).catch(unlessRefused)
    return { ...recorded(seen), ...(!(database instanceof Unreadable) && { database }), ...(cluster && { cluster }) }
  }
  const period = Math.max(periodMs, turn.of * periodForEachMs)
  setTimeout(
    () => sampleEvery(period, { probe: 'page', node }, sample, sampling, whileFailingMs),
    turn.is * opensAfterMs,
  ).unref()
}

/** A part that is unreadable or not checked throws `Unreadable` when it is used. */
export async function samplePage(
  pages: PeerPages,
  node: string,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<PageSample> {
  const shown = await pages.clustering(signal)
  return partlyReadable({
    alarms: await deferred(pages.alarms(signal)),
    peers: () => inTouchBy(shown.peers, node, target),
    database: () => shown.database === 'Active',
  })
}

/** The pages can be judged without the API. */
function unlessRefused(error: unknown): undefined {
  if (!(error instanceof ApiRefused)) throw error
}

/** Labels a browser failure, so that it is not mistaken for an outage of the product. */
function notTheProduct(error: unknown): never {
  throw error instanceof AccessError ? new Error(`no browser: ${error.message}`, { cause: error }) : error
}
