// Samples a peer's web UI in a browser every few seconds: its alarms and its connected peers.
import { AccessError } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { PeerPages } from '../access/pages.ts'
import { inTouchBy } from '../peers.ts'
import type { ExpresswayTarget } from '../target.ts'
import type { ConsoleSample } from './console.ts'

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

/** Labels a browser failure, so that it is not mistaken for an outage of the product. */
function notTheProduct(error: unknown): never {
  throw error instanceof AccessError ? new Error(`no browser: ${error.message}`, { cause: error }) : error
}
