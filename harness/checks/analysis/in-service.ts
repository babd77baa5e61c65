// The rule for all operations: outside an outage, they fail no more often than before the first fault.
import type { ScenarioView } from '../../check.ts'
import { sayShare, type Share } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { faultedNodesIn, isOnFaultedNode } from '../tolerances/faulted-node.ts'
import { faultedNode, linkFlaps, lost, lostPacket, oneInterruption, packetMs } from '../tolerances/outages.ts'
import {
  interruptionGroupsOf,
  isInFlaps,
  shardOutagesOf,
  shareOf,
  type InterruptionGroup,
} from './interruption-groups.ts'
import { nodesOf } from './evidence.ts'
import { sinceFault } from './faults.ts'
import { finding, gap, tooLate, violation, type Finding } from './findings.ts'
import { latencyOf } from './latency.ts'
import { phaseAt, timelineOf, windowsOf } from './phases.ts'
import { isLikeNodeLoss, whileServiceIsReplaced } from './replaced-services.ts'
import { fromTo } from './format.ts'
import { againstBaseline, deadBackendShare, exceeds, fewestFailures } from './shares.ts'
import { during } from './sorted.ts'
import { outlastsPacketLoss, isRefused, isTotal, medianMs, type Interruption, type Stream } from './streams.ts'
import { outagesOfTransitions, whileRequestsFailed } from './expected-outages.ts'
import { without, type TimeWindow } from './windows.ts'

export interface ServiceFindings {
  broken: Finding[]
  missing: Finding[]
  tolerated: (Tolerance | false)[]
}

export function judgeService(view: ScenarioView, streamsOf: (view: ScenarioView) => Stream[]): ServiceFindings {
  const whole = view.exempt?.whole
  const all = [
    ...streamsOf(view).flatMap(stream => [...failuresOf(view, stream), latencyOf(view, stream)]),
    ...(whole && timelineOf(whole).episodes.some(episode => isLikeNodeLoss(whole, episode))
      ? streamsOf(whole).flatMap(one => despiteExemption(whole, one))
      : []),
  ]
  return {
    broken: all.flatMap(({ broken = [] }) => broken),
    missing: all.flatMap(({ missing = [] }) => missing),
    tolerated: all.flatMap(({ tolerated = [] }) => tolerated),
  }
}

/** The failed attempts and the median response time in each phase: `healthy 0 of 20, 4 ms; faulted 9 of 9 (100 %)`. */
export function describePhases(view: ScenarioView, streams: Stream[]): string {
  return [...Map.groupBy(timelineOf(view).phases, ({ name }) => name)]
    .flatMap(([name, phases]) => {
      const attempts = phases.flatMap(phase => streams.flatMap(stream => during(phase, stream.attempts)))
      const ms = medianMs(attempts)
      return attempts.length > 0 ? `${name} ${sayShare(shareOf(attempts))}${ms >= 0 ? `, ${sayMs(ms)}` : ''}` : []
    })
    .join('; ')
}

/** A stream's failures before the first fault, the outages that are expected, and all other interruptions. */
function classified(
  view: ScenarioView,
  stream: Stream,
): { early: Interruption[]; outages: InterruptionGroup[]; unexpected: InterruptionGroup[] } {
  const groups = interruptionGroupsOf(view, stream)
  const outages = [...outagesOfTransitions(view, groups), ...whileRequestsFailed(view, stream, groups)]
  const early = groups.flatMap(({ faultAt, interruptions }) => (faultAt === -Infinity ? interruptions : []))
  return { early, outages, unexpected: groups.filter(one => one.faultAt > -Infinity && !outages.includes(one)) }
}

/** After a takeover, the same rules apply as after the loss of a node. */
function despiteExemption(view: ScenarioView, stream: Stream): Partial<ServiceFindings>[] {
  const { early, unexpected } = classified(view, stream)
  return whileServiceIsReplaced(view, stream.node).flatMap(window => {
    const isInside = ({ from }: TimeWindow): boolean => window.from <= from && from < window.to
    const interruptions = unexpected.flatMap(one => one.interruptions).filter(isInside)
    return compared(view, stream, interruptions, during(window, stream.attempts).length, early)
  })
}

function failuresOf(view: ScenarioView, stream: Stream): Partial<ServiceFindings>[] {
  const { early, outages, unexpected } = classified(view, stream)
  const later = unexpected.flatMap(({ interruptions }) => interruptions)
  const served = (windows: TimeWindow[]): number =>
    windows.flatMap(one => without(one, outages)).reduce((sum, one) => sum + during(one, stream.attempts).length, 0)
  const [degraded, recovered] = [
    served(windowsOf(view, ['faulted', 'failed-over', 'rejoining'])),
    served(windowsOf(view, ['recovered'])),
  ]
  const byPhase = Map.groupBy(later, ({ from }) => phaseAt(view, from).name === 'recovered')
  const unended = outages.find(
    ({ interruptions }) =>
      interruptions.at(-1)?.attempts.at(-1)?.t === stream.attempts.at(-1)?.t && interruptions.some(outlastsPacketLoss),
  )
  // The checks of the outage and the write stall report pings and records that never come back.
  const lacksLaterSuccess =
    stream.kind !== 'ping' && stream.kind !== 'records' && (unended ?? (stream.surface && degraded + recovered === 0))
  return [
    beforeFaults(view, stream, early),
    ...[...byPhase].flatMap(([isOver, interruptions]) =>
      compared(view, stream, interruptions, isOver ? recovered : degraded, early),
    ),
    ...(stream.picksNodes ? beyondFaultedNodes(view, stream) : []),
    {
      missing: lacksLaterSuccess ? [finding(`${stream.name} was not seen to succeed after the faults`)] : [],
      tolerated: [
        outages.length > 0 && oneInterruption,
        stream.failures.some(one => isInFlaps(view, one)) && linkFlaps,
        stream.failures.some(one => isOnFaultedNode(view, stream, one)) && faultedNode,
      ],
    },
  ]
}

/** A healthy product refuses none of the requests that Haywire's own clients send. */
function beforeFaults(view: ScenarioView, stream: Stream, interruptions: Interruption[]): Partial<ServiceFindings> {
  const share = shareOf(stream.baseline)
  const refused = stream.endpoints.usersClients ? [] : interruptions.filter(isRefused)
  if (refused.length > 0) return { broken: [failure(view, stream, refused, share)] }
  if (hasDeadBackend(stream, interruptions)) {
    const observed = `${stream.name} failed in ${sayShare(share)} attempts before any fault`
    return { broken: [violation('a healthy endpoint to serve every client', observed, interruptions[0]?.from ?? 0)] }
  }
  const first = interruptions.find(outlastsPacketLoss)
  if (!first) return {}
  const why = `${stream.name} failed ${fromTo(first.from, first.to)}, before any fault, so there is no steady baseline`
  return { missing: [finding(why, first.from, first.to)] }
}

/** Such a share must not become the norm that later failures are compared with. A command may be unreliable itself. */
function hasDeadBackend({ node, surface: probe, baseline }: Stream, interruptions: Interruption[]): boolean {
  if (node !== undefined || !probe || probe.kind === 'ping' || probe.door.request === 'command') return false
  return interruptions.length > lost.always && shareOf(baseline).failed > deadBackendShare * baseline.length
}

/** Refusals and unanswered attempts are compared separately, so that a lossy network excuses no error. */
function compared(
  view: ScenarioView,
  stream: Stream,
  interruptions: Interruption[],
  attempts: number,
  early: Interruption[],
): Partial<ServiceFindings>[] {
  return [...Map.groupBy(interruptions, isRefused)].map(([refused, own]) => {
    const before = early.filter(one => isRefused(one) === refused)
    const share = { failed: countOf(own), attempts: Math.max(attempts, countOf(own)) }
    const isNoise = refused
      ? share.failed === 1 && (stream.kind === 'registers' || stream.surface?.door.request === 'command')
      : !own.some(outlastsPacketLoss) && own.length <= Math.max(lost.always, lost.share * attempts)
    if (isNoise) return { tolerated: [lostPacket] }
    const isNewOutage = own.some(before.length > 1 ? isTotal : outlastsPacketLoss) && !before.some(outlastsPacketLoss)
    const usual = { failed: countOf(before), attempts: stream.baseline.length }
    const result = isNewOutage ? 'worse' : againstBaseline(share, usual)
    const found = failure(view, stream, own, share)
    if (result === 'worse') return { broken: [found] }
    const why = `the baseline is too short to tell whether this is usual: ${found.parts?.observed}`
    return result === 'normal' ? {} : { missing: [finding(why, ...found.at)] }
  })
}

/**
 * Clients spread their attempts unevenly, so the faulted nodes may account for half of them. That would hide a whole
 * shard, whose refusals look the same. So with shards, a smaller share is unknown.
 */
function beyondFaultedNodes(view: ScenarioView, stream: Stream): Partial<ServiceFindings>[] {
  const hasShards = (stream.endpoints.shardCountIn?.(view) ?? 1) > 1
  const ofShards = new Set(shardOutagesOf(view, stream).flatMap(({ interruptions }) => interruptions))
  return windowsOf(view, ['failed-over', 'rejoining']).map(({ from, to }) => {
    const interruptions = stream.failures.filter(
      one => one.from >= from && one.from <= to && !ofShards.has(one) && isOnFaultedNode(view, stream, one),
    )
    const share = { failed: countOf(interruptions), attempts: during({ from, to }, stream.attempts).length }
    const faulted = faultedNodesIn(view, { from, to: from }).length / nodesOf(view).length
    if (exceeds(share, Math.max(0.5, faulted))) return { broken: [failure(view, stream, interruptions, share)] }
    if (!hasShards || share.failed < fewestFailures) return {}
    const { parts, at } = failure(view, stream, interruptions, share)
    const why = `a shard may have refused clients, or they may have tried a faulted node: ${parts?.observed}`
    return { missing: [gap('next-node', why, ...at)] }
  })
}

function failure(view: ScenarioView, stream: Stream, interruptions: Interruption[], share: Share): Finding {
  const { from, to, refusals, attempts } = (interruptions.find(outlastsPacketLoss) ?? interruptions[0]) as Interruption
  const found = violation(
    'clients to be served outside an outage',
    `${stream.name} failed in ${sayShare(share)} attempts, ` +
      `against ${sayShare(shareOf(stream.baseline))} before the first fault; ` +
      `first ${fromTo(from, to)} (${sinceFault(view, from)}): ${(refusals[0] ?? attempts[0])?.error ?? 'no answer'}`,
    from,
    to,
  )
  if (interruptions.some(isRefused)) return found
  const byMs = Math.max(1, interruptions.reduce((sum, one) => sum + one.to - one.from, 0) - packetMs)
  return tooLate(
    { byMs, from: interruptions[0]?.from ?? from, to: interruptions.at(-1)?.attempts.at(-1)?.end ?? to },
    found,
  )
}

const countOf = (interruptions: Interruption[]): number =>
  interruptions.reduce((sum, { attempts }) => sum + attempts.length, 0)
