// A fault may interrupt clients once when it begins and once when it ends. At all other times they are answered.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import { noOutage } from '../scenario.ts'
import type { Tolerance } from '../tolerance.ts'
import {
  anybodyAsked,
  promptMs,
  unasked,
  type EndpointAnalysis,
  type Interruption,
  type Surface,
} from './analysis/availability.ts'
import { ended, faultsOf, sinceFault } from './analysis/faults.ts'
import { faultsAndFencingsOf } from './analysis/fencings.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import { asFastAsBefore, latencyOf, slowerAfterFailover, warmingUp } from './analysis/latency.ts'
import { gapLimitOf } from './analysis/no-outage.ts'
import { faultsBeforeRejoining } from './tolerances/faulted-node.ts'
import { outageTolerances, rejoiningNode } from './tolerances/outages.ts'
import { refusalIn } from './analysis/refusals.ts'
import { limitOf, fromTo } from './analysis/say.ts'

/** Attempts may fail for this long before and after a service goes down or comes back. */
const settlesMs = 3000
/** A longer gap is not a lost packet, which TCP resends after 1 s (RFC 6298). */
const packetMs = 1500
/** Networks lose packets. This share of the attempts may go unanswered, and always this many. */
const lost = { share: 0.01, always: 3 }

const oneInterruption: Tolerance = {
  name: 'one-interruption',
  allows:
    'one interruption when a fault begins and one when it ends, ' +
    `with failed attempts up to ${sayMs(settlesMs)} around each`,
  reason:
    'That is the failover, and the return of the node. `limits.outage` and `limits.recoveryGap` limit their length.',
}

const linkFlaps: Tolerance = {
  name: 'link-flaps',
  allows: `any interruption while link flaps are injected, and for ${sayMs(settlesMs)} after them`,
  reason: 'Each flap drops the packets of clients, too. `limits.readGap` or `limits.outage` limits each gap.',
}

const lostPacket: Tolerance = {
  name: 'lost-packet',
  allows:
    `gaps of up to ${sayMs(packetMs)}, for at most ${lost.share * 100} % of the attempts or ${lost.always} times; ` +
    'never a refusal',
  reason: 'Networks lose packets, and TCP sends a lost one again after 1 s (RFC 6298).',
}

const lateAnswer: Tolerance = {
  name: 'late-answer',
  allows:
    `answers that take longer than ${sayMs(promptMs)}, ` +
    `unless no other request is answered for ${sayMs(packetMs)} meanwhile`,
  reason: 'A single slow request does not keep other clients from working.',
}

/** `door` names the endpoints in the statement: `the VIP`. */
export function noReadRefusedInService({
  door: endpoint,
  doors: endpoints,
}: {
  door: string
  doors: EndpointAnalysis
}): Check {
  return {
    name: 'no-read-refused-in-service',
    title: 'No failed reads outside an outage',
    statement:
      'A fault interrupts clients at most once when it begins and once when it ends. ' +
      `At other times no request to ${endpoint} is refused, reset or answered with an error. ` +
      `No gap exceeds ${sayMs(packetMs)}, and at most ${lost.share * 100} % of the requests, or ${lost.always}, ` +
      `go unanswered. ${asFastAsBefore}.`,
    bounds: ['outageMs', 'readGapMs', 'recoveryGapMs'],
    tolerances: [
      oneInterruption,
      linkFlaps,
      lostPacket,
      lateAnswer,
      slowerAfterFailover,
      warmingUp,
      rejoiningNode,
      ...outageTolerances,
    ],
    applies: view => faultsOf(view).length > 0 && anybodyAsked(view, endpoints),
    judge(view) {
      const [first] = faultsOf(view)
      if (!first) return unknown('no fault was injected')
      const services = endpoints.surfacesOf(view).map(surface => serviceOf(view, endpoints, surface, first.began))
      const wire = services.filter(({ surface }) => surface.kind !== 'ping')
      const silent = services.reduce((sum, { unanswered }) => sum + unanswered.length, 0)
      const attempted = services.reduce((sum, { attempts }) => sum + attempts, 0)
      const latency = latencyOf(view, endpoints)
      return conclude({
        tolerated: [
          ...services.flatMap(({ tolerated }) => tolerated),
          ...latency.tolerated,
          ...endpoints.toleratedIn(view),
        ],
        broken: [...services.flatMap(service => broken(view, service)), ...latency.broken],
        missing: [
          ...latency.missing,
          // A location that has no samples is reported below.
          ...unasked(
            view,
            endpoints,
            () => 'failed reads may have been missed',
            () => true,
          ),
          ...wire
            .filter(({ attempts }) => attempts === 0)
            .map(({ surface }) =>
              finding(`${surface.name} has no samples from when ${surface.door.called} served after the first fault`),
            ),
          ...wire
            .flatMap(({ unasked }) => unasked)
            .map(({ surface, after, before }) =>
              finding(`${surface.name} has no samples ${fromTo(after, before)}`, after, before),
            ),
          ...services.flatMap(({ surface, lossy }) =>
            lossy
              ? [
                  finding(
                    `${surface.name} got no answer ${fromTo(lossy.failed?.first ?? lossy.after, lossy.before)}, ` +
                      'before any fault: the network path loses answers, so the cluster cannot be judged',
                    lossy.after,
                    lossy.before,
                  ),
                ]
              : [],
          ),
          ...services.flatMap(({ surface }) => surface.odd),
        ],
        seen: () =>
          finding(
            `none of ${attempted} attempts outside an outage was refused; ` +
              `${silent === 0 ? 'all were answered' : `${silent} gaps were as short as a lost packet`}`,
          ),
      })
    },
  }
}

interface Service {
  surface: Surface
  /** the number of attempts since the first fault, outside outages */
  attempts: number
  /** the interruptions outside outages: refused, unanswered, and without samples */
  refused: Interruption[]
  unanswered: Interruption[]
  unasked: Interruption[]
  /** an interruption that shows that the network path itself loses answers; unanswered attempts are then not judged */
  lossy: Interruption | undefined
  tolerated: (Tolerance | false)[]
}

function serviceOf(view: ScenarioView, endpoints: EndpointAnalysis, surface: Surface, since: number): Service {
  const interruptions = endpoints.silencesOf(view).filter(interruption => interruption.surface === surface)
  const failed = interruptions.filter(interruption => interruption.failed)
  const { atTurns, inFlaps } = interruptionsOf(view, endpoints, surface, failed)
  const rejoining = endpoints.nodesNeedEachOther
    ? failed.filter(interruption => isBeforeRejoining(view, interruption))
    : []
  const away = [...new Set([...atTurns, ...inFlaps, ...rejoining])]
  // If clients must not notice the fault, only a lost packet is tolerated.
  const mayRefuse = (limitOf(view, 'outageMs')?.limit ?? 0) > packetMs && !mustNotNotice(view, surface)
  const refused = failed.filter(
    interruption => refusalIn(interruption) !== undefined && !(mayRefuse && away.includes(interruption)),
  )
  const attempts = surface.readings.filter(
    ({ t }) => t >= since && !away.some(({ after, before }) => t >= after && t <= before),
  ).length
  // A late answer counts as an answer, unless no other request was answered meanwhile: then the service hung.
  const inService = failed.filter(interruption => !away.includes(interruption) && !refused.includes(interruption))
  const unanswered = inService.filter(({ answered, provenMs }) => !(answered === true && provenMs <= packetMs))
  // The path to a real cluster may lose more than single packets. It shows if that happened before any fault.
  const early = unanswered.filter(({ before }) => before <= since)
  const lossy = view.run?.target?.twin === false && tooMany(early, early.length) ? early[0] : undefined
  return {
    surface,
    attempts,
    refused,
    unanswered: lossy ? [] : unanswered,
    lossy,
    tolerated: [
      atTurns.some(interruption => !refused.includes(interruption) && !inFlaps.includes(interruption)) &&
        oneInterruption,
      inFlaps.length > 0 && linkFlaps,
      rejoining.some(interruption => !atTurns.includes(interruption)) && rejoiningNode,
      inService.length > unanswered.length && lateAnswer,
      unanswered.length > 0 && !tooMany(unanswered, attempts) && lostPacket,
    ],
    unasked: interruptions.filter(({ failed, mostMs }) => !failed && mostMs > settlesMs),
  }
}

/** An interruption at the endpoint of a node that has returned, before the cluster was first seen healthy again. */
function isBeforeRejoining(view: ScenarioView, interruption: Interruption): boolean {
  return faultsBeforeRejoining(view, interruption).some(fault => interruption.after >= ended(fault))
}

/** Whether the scenario guarantees that clients notice nothing, with a limit that allows only for lost packets. */
function mustNotNotice(view: ScenarioView, { door: endpoint }: Surface): boolean {
  const guaranteed = view.begin?.promises?.includes('reads-see-no-gap') === true && endpoint.node === undefined
  return guaranteed && (gapLimitOf(view, 'readGapMs')?.limit ?? Infinity) <= noOutage.limit
}

/** More than what networks lose by themselves. */
function tooMany(unanswered: Interruption[], attempts: number): boolean {
  return (
    unanswered.some(({ provenMs }) => provenMs > packetMs) ||
    unanswered.length > Math.max(lost.always, lost.share * attempts)
  )
}

/**
 * The interruptions that faults explain: the longest after each start and each end of a fault, those during link flaps,
 * and those next to either.
 */
function interruptionsOf(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  surface: Surface,
  failed: Interruption[],
): { atTurns: Interruption[]; inFlaps: Interruption[] } {
  // A fencing is part of its fault's one outage, except at the fenced node's own endpoint.
  const ofItsNode = faultsAndFencingsOf(view).filter(({ node }) => node === surface.door.node)
  const faults = [...new Set([...faultsOf(view), ...ofItsNode])]
  // A heal is recorded when it has finished, so its interruption may begin earlier.
  const turns = faults.flatMap(fault => [fault.began, Math.max(fault.began + 1, ended(fault) - settlesMs)])
  const ends = new Map(surface.readings.map(({ t, end }) => [t, end]))
  // Use the end of the first failed attempt, which may have been in flight when the fault began.
  const turnOf = ({ failed }: Interruption): number => {
    const end = ends.get(failed?.first ?? NaN) ?? 0
    return Math.max(...turns.filter(turn => turn <= end))
  }
  const longest = [...Map.groupBy(failed, turnOf)].flatMap(([turn, interruptions]) =>
    turn > -Infinity
      ? interruptions
          .filter(interruption => !isAfterRecovery(view, endpoints, interruption, failed))
          .toSorted((a, b) => b.mostMs - a.mostMs)
          .slice(0, 1)
      : [],
  )
  const flaps = faults
    .filter(({ effect }) => effect === 'blips')
    .map(fault => ({ after: fault.began, before: ended(fault) }))
  const near = (times: { after: number; before: number }[]): Interruption[] =>
    failed.filter(interruption =>
      times.some(
        ({ after, before }) => interruption.before >= after - settlesMs && interruption.after <= before + settlesMs,
      ),
    )
  return { atTurns: near(longest), inFlaps: near(flaps) }
}

/** An outage that begins when all faults are over and clients have been served for a while: no heal explains it. */
function isAfterRecovery(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  interruption: Interruption,
  failed: Interruption[],
): boolean {
  const { surface, after, provenMs } = interruption
  const begun = faultsOf(view).filter(({ began }) => began <= after + settlesMs)
  const limitMs = gapLimitOf(view, 'recoveryGapMs')?.limit ?? noOutage.limit
  // A limit that is meant for lost packets does not allow a refusal.
  if (provenMs <= limitMs && (limitMs > noOutage.limit || !refusalIn(interruption))) return false
  if (endpoints.nodesNeedEachOther && begun.some(({ node }) => node === surface.door.node)) return false
  const quietSince = Math.max(...begun.map(ended), ...failed.flatMap(({ before }) => (before <= after ? before : [])))
  return after >= quietSince + settlesMs
}

function broken(view: ScenarioView, { surface, attempts, refused, unanswered }: Service): Finding[] {
  const [refusal] = refused
  const long = unanswered.filter(({ provenMs }) => provenMs > packetMs)
  const [interruption] = long.length > 0 ? long : unanswered
  const expected = `${surface.door.called} to answer every request outside an outage`
  const longOnes = long.length > 0 ? `${times(long.length)} for longer than a lost packet explains, ` : ''
  return [
    ...(refusal
      ? [
          violation(
            expected,
            `${surface.name} failed ${times(refused.length)}, ` +
              `first ${fromTo(refusal.failed?.first ?? 0, refusal.before)} (${sinceFault(view, refusal.after)}): ` +
              `${errorOf(refusal)}`,
            refusal.after,
            refusal.before,
          ),
        ]
      : []),
    ...(interruption && tooMany(unanswered, attempts)
      ? [
          tooLate(
            {
              byMs: unanswered.reduce((sum, { ms }) => sum + ms, 0) - packetMs,
              from: unanswered[0]?.after ?? 0,
              to: unanswered.at(-1)?.before ?? 0,
            },
            violation(
              expected,
              `${surface.name} got no answer ${times(unanswered.length)} in ${attempts} attempts, ` +
                `${longOnes}first ${fromTo(interruption.failed?.first ?? 0, interruption.before)} ` +
                `(${sinceFault(view, interruption.after)})`,
              interruption.after,
              interruption.before,
            ),
          ),
        ]
      : []),
  ]
}

function errorOf(interruption: Interruption): string {
  const { value, error } = refusalIn(interruption) ?? {}
  return error ?? (value?.status === undefined ? 'not connected' : `http ${value.status}`)
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`
}
