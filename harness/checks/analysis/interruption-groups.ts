// Groups a stream's interruptions. Each group lasts until the share of failures is normal again.
import type { ScenarioView } from '../../check.ts'
import { sayShare, type Share } from '../../presentation.ts'
import { isBadLuck, isOnFaultedNode } from '../tolerances/faulted-node.ts'
import { backendsOf } from '../tolerances/lost-backend.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { ended, faultsOf, healBegan, isKillOrHang } from './faults.ts'
import { againstBaseline, fewestFailures, normalAfter, normalAfterAmong } from './shares.ts'
import { fromTo } from './format.ts'
import { during } from './sorted.ts'
import {
  hasFailed,
  outlastsPacketLoss,
  isRefused,
  isTotal,
  probeStreams,
  type Attempt,
  type Interruption,
  type Stream,
} from './streams.ts'
import type { TimeWindow } from './windows.ts'
import { storedId } from '../../history/stored-ids.ts'

export interface InterruptionGroup extends TimeWindow {
  stream: Stream
  interruptions: Interruption[]
  /** when the last fault before it was requested; -Infinity if there is none */
  faultAt: number
  /** the lower end of its length */
  provenMs: number
  /** some attempts kept failing while others succeeded */
  isPartial: boolean
  /** present if these are the writes that failed while this service had lost its primary */
  service?: string
}

/** A Service has dropped its dead backend if a streak of successes would otherwise be less likely than this. */
const leastChance = 1e-5

/** In order of time. Failures on a faulted node and during link flaps are left out. */
export function interruptionGroupsOf(view: ScenarioView, stream: Stream): InterruptionGroup[] {
  const ofShards = shardOutagesOf(view, stream)
  if (ofShards.length === 0) return groupsByShare(view, stream)
  const explained = new Set(ofShards.flatMap(({ interruptions }) => interruptions))
  const others = groupsByShare(view, { ...stream, failures: stream.failures.filter(one => !explained.has(one)) })
  return [...ofShards, ...others.map(group => ({ ...group, stream }))].sort((a, b) => a.from - b.from)
}

/** However seldom a client meets the shard, its failures during that shard's failover belong together. */
export function shardOutagesOf(view: ScenarioView, stream: Stream): InterruptionGroup[] {
  if (stream.surface || stream.node !== undefined) return []
  const failovers = stream.endpoints.shardFailoversIn?.(view) ?? []
  const byFailover = Map.groupBy(stream.failures, one =>
    failovers.findLast(({ from }) => from <= faultBefore(view, one)),
  )
  return [...byFailover].flatMap(([failover, later]) => {
    // A new primary that keeps refusing writes has not ended the outage.
    const until = (isOver: (pause: TimeWindow) => boolean): Interruption[] => {
      const goesOn = (one: Interruption, last: Interruption | undefined): boolean =>
        last !== undefined && isRefused(one) && !isTotal(one) && !isOver({ from: last.to, to: one.from })
      const end = later.findIndex((one, index) => one.from > (failover?.to ?? 0) && !goesOn(one, later[index - 1]))
      return end < 0 ? later : later.slice(0, end)
    }
    const interruptions = until(pause => isShardServedIn(view, stream, pause))
    if (!failover || interruptions.length === 0) return []
    const span = spanOf(interruptions)
    // Refusals that are further apart may have other causes, so they do not prove its length.
    const last = until(pause => isNormalIn(stream, pause)).at(-1) as Interruption
    const provenMs = last.from + last.provenMs - span.from
    const faultAt = faultBefore(view, interruptions[0] as Interruption)
    return {
      ...span,
      stream,
      interruptions,
      faultAt,
      provenMs,
      isPartial: interruptions.length > 1,
      service: failover.service,
    }
  })
}

function groupsByShare(view: ScenarioView, stream: Stream): InterruptionGroup[] {
  if (stream.node !== undefined || stream.kind === 'tcp' || stream.failures.length < 2) return grouped(view, stream, [])
  // A slow client meets a dead backend too seldom to show that its failures belong together. A faster probe does.
  const proven = probeStreams(view, stream.endpoints)
    .filter(
      ({ node, surface: probe }) => node === undefined && (!stream.surface || probe?.door === stream.surface.door),
    )
    .flatMap(probe => grouped(view, probe, []).filter(one => one.isPartial && one.faultAt > -Infinity))
  return grouped(view, stream, proven)
}

/** Partial failure counts as an outage, unless the scenario degrades the cluster on purpose, as with packet loss. */
export function partialOutagesOf(view: ScenarioView, stream: Stream): InterruptionGroup[] {
  const mayDegrade = view.begin?.promises?.includes(storedId('check', 'no-sporadic-read-errors')) === false
  // A dead or hung service is not degraded: it answers nothing, and clients have to be sent elsewhere.
  const counted = faultsOf(view).filter(fault => !mayDegrade || isKillOrHang(fault))
  if (counted.length === 0) return []
  return interruptionGroupsOf(view, stream).filter(
    one => one.isPartial && counted.some(({ began }) => began === one.faultAt),
  )
}

export function isInFlaps(view: ScenarioView, { from, to }: TimeWindow): boolean {
  return faultsOf(view).some(fault => fault.effect === 'blips' && to >= fault.began && from <= ended(fault) + settlesMs)
}

/** Whether a time without failures is long enough to show that their share is back at the baseline. */
export function isNormalIn({ attempts, baseline }: Stream, window: TimeWindow, successes = normalAfter): boolean {
  const usual = shareOf(baseline)
  const needed = Math.min(successes, usual.failed > 0 ? usual.attempts / usual.failed : Infinity)
  return window.to - window.from > settlesMs && during(window, attempts).length > needed
}

/** The same for one shard, which only a few of the attempts meet. What fails after a heal may have another cause. */
export function isShardServedIn(view: ScenarioView, stream: Stream, window: TimeWindow): boolean {
  const hasHeal = faultsOf(view).some(fault => window.from < healBegan(fault) && healBegan(fault) <= window.to)
  return isNormalIn(
    stream,
    window,
    hasHeal ? normalAfter : normalAfterAmong(stream.endpoints.shardCountIn?.(view) ?? 1),
  )
}

export function shareOf(attempts: Attempt[]): Share {
  return { failed: attempts.filter(hasFailed).length, attempts: attempts.length }
}

/** `writing records failed in 25 of 90 (28 %) attempts from 10 s to 40 s` */
export function describeGroup({ stream, from, to, service }: InterruptionGroup): string {
  const share = shareOf(during({ from, to }, stream.attempts))
  const where = service === undefined ? '' : `, in the failover of ${service}`
  return `${stream.name} failed in ${sayShare(share)} attempts ${fromTo(from, to)}${where}`
}

/** `proven` are the times in which the stream's endpoint is known to have failed a share of its requests. */
function grouped(view: ScenarioView, stream: Stream, proven: TimeWindow[]): InterruptionGroup[] {
  const interruptions = stream.failures.filter(one => !isOnFaultedNode(view, stream, one) && !isInFlaps(view, one))
  const backends = backendsOf(view, stream)
  const haveOneCause = (last: Interruption | undefined, interruption: Interruption): boolean => {
    if (!last || !(stream.kind === 'kept' || isBadLuck(stream, interruption))) return false
    if (proven.some(window => isNear(last, window) && isNear(interruption, window))) return true
    if (backends === 1) return false
    const successes = during({ from: last.to, to: interruption.from }, stream.attempts).length
    const isDuringFault = faultsOf(view).some(fault => fault.began <= last.to && interruption.from < healBegan(fault))
    return isDuringFault && (1 - 1 / backends) ** successes > leastChance
  }
  const isSpread = (chain: Interruption[]): boolean => {
    const main = longestOf(chain)
    const isLinked = chain.slice(1).every((one, index) => haveOneCause(chain[index], one))
    return isPartial(stream, chain) || (isLinked && chain.some(one => !isNear(one, main)))
  }
  const startsGroup = (chain: Interruption[], interruption: Interruption): boolean =>
    !haveOneCause(chain.at(-1), interruption) &&
    (isNormalIn(stream, { from: spanOf(chain).to, to: interruption.from }) ||
      isRelapse(chain, interruption) ||
      isCausedByHeal(view, stream, chain, interruption))
  return [...Map.groupBy(interruptions, one => faultBefore(view, one))].flatMap(([faultAt, own]) =>
    split(own, startsGroup)
      .flatMap(chain => (isSpread(chain) ? [chain] : aroundLongest(chain)))
      .map(chain => {
        const span = spanOf(chain)
        const last = chain.at(-1) as Interruption
        const provenMs = last.from + last.provenMs - span.from
        return { ...span, stream, interruptions: chain, faultAt, provenMs, isPartial: isSpread(chain) }
      }),
  )
}

/** The first attempt may have been in flight when the fault began, or have failed by chance just before it. */
function faultBefore(view: ScenarioView, { from, attempts: [first, second] }: Interruption): number {
  const failedBy = Math.max(first?.end ?? from, second?.t ?? from)
  return faultsOf(view).findLast(({ began }) => began <= failedBy)?.began ?? -Infinity
}

function split(
  interruptions: Interruption[],
  startsGroup: (chain: Interruption[], interruption: Interruption) => boolean,
): Interruption[][] {
  const chains: Interruption[][] = []
  for (const interruption of interruptions) {
    const chain = chains.at(-1)
    if (chain && !startsGroup(chain, interruption)) chain.push(interruption)
    else chains.push([interruption])
  }
  return chains
}

/** Everything fails again after the service had come back. */
function isRelapse(chain: Interruption[], interruption: Interruption): boolean {
  return (
    isTotal(interruption) && interruption.from > ((chain.find(isTotal) ?? chain.at(-1))?.to ?? Infinity) + settlesMs
  )
}

/** A slow client makes too few attempts during a short fault to separate its outage from that of the heal by count. */
function isCausedByHeal(view: ScenarioView, stream: Stream, chain: Interruption[], { from }: Interruption): boolean {
  const settledAt = spanOf(chain).to + settlesMs
  const heals = faultsOf(view).map(ended)
  return heals.some(t => settledAt < t && t <= from && from <= t + settlesMs) && !isPartial(stream, chain)
}

/** Failures away from the longest interruption are too many for lost packets, and more than in the baseline. */
function isPartial(stream: Stream, chain: Interruption[]): boolean {
  const main = longestOf(chain)
  const far = chain.filter(one => !isNear(one, main))
  // A slow client meets a dead backend only a few times before the balancer drops it.
  const isSparse = !stream.surface && !chain.some(isTotal) && far.some(one => isRefused(one) || outlastsPacketLoss(one))
  if (far.length === 0 || (chain.length <= fewestFailures && !isSparse)) return false
  const rest = during(spanOf(chain), stream.attempts).filter(({ t }) => t < main.from || t >= main.to)
  // Failures that are usual come close together now and then.
  if (stream.baseline.some(hasFailed) && chain.length < normalAfter / 2) return false
  return againstBaseline(shareOf(rest), shareOf(stream.baseline)) === 'worse'
}

function aroundLongest(chain: Interruption[]): Interruption[][] {
  const main = longestOf(chain)
  return split(chain, ([first = main], one) => !isNear(first, main) || !isNear(one, main))
}

function isNear(interruption: TimeWindow, main: TimeWindow): boolean {
  return interruption.to >= main.from - settlesMs && interruption.from <= main.to + settlesMs
}

function longestOf(interruptions: Interruption[]): Interruption {
  return interruptions.reduce((longest, one) => (one.provenMs > longest.provenMs ? one : longest))
}

function spanOf(interruptions: Interruption[]): TimeWindow {
  return { from: interruptions[0]?.from ?? NaN, to: interruptions.at(-1)?.to ?? NaN }
}
