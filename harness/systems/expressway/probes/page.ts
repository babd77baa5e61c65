// What a peer's pages say of its alarms and of the other peers, read by a browser every few seconds.
import { AccessError } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { PeerPages } from '../pages.ts'
import { inTouchBy } from '../peers.ts'
import type { ExpresswayTarget } from '../target.ts'
import type { ConsoleSample } from './console.ts'

/** As the console has it, and whether the page calls the cluster's database active. */
export interface PageSample extends ConsoleSample {
  database: boolean
}

/** Also its cluster configuration, as a digest. */
export interface WatchedPage extends PageSample {
  cluster: string
}

/**
 * In ms. A browser needs a second of the processor for a look, and more for the first one: the pages of many peers are
 * looked at less often, and opened one after the other.
 */
const periodMs = 5000
const periodForEachMs = 2000
const opensAfterMs = 1000
/** A peer that comes back is seen soon, in ms. */
const whileFailingMs = 2000

/** `turn`: which of the pages that are watched this one is. */
export function watchPages(
  node: string,
  target: ExpresswayTarget,
  { pages, turn }: { pages: PeerPages; turn: { is: number; of: number } },
  sampling: Sampling,
): void {
  const sample = async (signal: AbortSignal): Promise<WatchedPage> => ({
    ...(await samplePage(pages, node, target, signal).catch(notTheProduct)),
    cluster: await pages.clusterDigest(signal),
  })
  const period = Math.max(periodMs, turn.of * periodForEachMs)
  setTimeout(
    () => sampleEvery(period, { probe: 'page', node }, sample, sampling, whileFailingMs),
    turn.is * opensAfterMs,
  ).unref()
}

export async function samplePage(
  pages: PeerPages,
  node: string,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<PageSample> {
  const { peers, database } = await pages.clustering(signal)
  return {
    alarms: await pages.alarms(signal),
    peers: inTouchBy(peers, node, target),
    database: database === 'Active',
  }
}

/** A browser that failed says that it did, in words that no product's silence has. */
function notTheProduct(error: unknown): never {
  throw error instanceof AccessError ? new Error(`no browser: ${error.message}`, { cause: error }) : error
}
