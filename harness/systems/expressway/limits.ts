// The limits Expressway scenarios are judged by. Those that a document states hold for real clusters, too; the others for a
// twin alone. A target overrides them by name: a twin copies more often, and notices a silent peer sooner.
import { milliseconds, type Duration } from '../../time/duration.ts'
import { limitsFor, stated, type ScenarioLimit, type Limit } from '../../scenario.ts'
import type { ExpresswayTarget } from './target.ts'

/** Until a peer raises its alarms for one that fell silent, in ms. */
export const alarms: ScenarioLimit = {
  limit: 80_000,
  source:
    'a silent peer is given up after 60 s, a quarter more at most (Erlang/OTP, net_ticktime); the alarms follow within 0.5 s, as in the product’s log',
}
/** Until a peer logs that another's gatekeeper does not answer, in ms. */
export const noAnswerReported: ScenarioLimit = {
  limit: 40_000,
  source: 'as in the product’s log: the first message again after 10 s, and given up after 15.5 s; slack',
}
/** Until a change on the primary is on every peer that is joined, in ms. */
export const copy = stated({
  limit: 150_000,
  source: 'the configuration is copied about every 2 min, and slack',
})
/** Until a peer that lost its power serves again, in ms. */
export const outage: ScenarioLimit = { limit: 360_000, source: 'a reboot takes about 5 min, and slack' }
/** Until a cluster is whole again after the last heal, in ms. */
export const convergence = stated({
  limit: 660_000,
  source: 'a reboot takes about 5 min, and peers may take about 5 min more until they report success; slack',
})
/** Until a peer copies again whose system key was another one, in ms. */
export const repaired = stated({
  limit: 1_260_000,
  source: 'the alarm clears within 10 min of the primary’s reboot as a rule, and within 20 min at the latest; slack',
})
/** How long pages and consoles may differ, in ms. */
export const viewsAgree: ScenarioLimit = {
  limit: 10_000,
  source: 'both show what the peer itself knows; pages are looked at every 5 s, and may wait 5 s for a silent peer',
}
/** How long a peer that nothing is done to may leave clients without an answer, in ms. */
export const readGap: ScenarioLimit = {
  limit: 1500,
  source: 'every peer serves by itself; a lost packet is sent again after 1 s',
}
/** How long a returned peer may be away once more, in ms. */
export const recoveryGap: ScenarioLimit = {
  limit: 1500,
  source: 'a peer that joins again restarts nothing that clients use',
}
/** Until an endpoint is served by another peer, in ms. */
export const sipReregistration: ScenarioLimit = {
  limit: 15_000,
  source:
    'an endpoint asks every 2 s and gives a silent peer 1.5 s (its own timers); a call that is asked for through a lost one takes 5 s',
}
/** The same after all peers lost power at once. */
export const sipReregistrationAfterAll: ScenarioLimit = {
  limit: 45_000,
  source:
    'a peer serves 15 s after it was switched off and on, and endpoints then need up to 15 s; slack for a busy host',
  real: {
    limit: 960_000,
    source: 'a server may need 15 min to boot, its management controller and the endpoints some seconds each',
  },
}
/** How late the harness's host may be, in ms. */
export const hostLate: ScenarioLimit = { limit: 500, source: 'a third of what clients may wait' }

/** How long an expectation waits for what. */
export interface Timeouts {
  alarms: Duration
  /** what is waited for peers to notice something that cannot be seen from outside */
  notice: Duration
  /** for endpoints to register elsewhere */
  endpoints: Duration
  /** for the word that nobody answers on port 1719 */
  silence: Duration
  /** also for alarms to go */
  whole: Duration
  copy: Duration
  /** for a system key to be the same everywhere */
  repaired: Duration
  /** for a peer to serve again */
  outage: Duration
}

export function timeoutsFor(target: Pick<ExpresswayTarget, 'twin' | 'bounds'>): Timeouts {
  const within = (name: string, limit: ScenarioLimit): Duration =>
    `${(limitsFor({ bounds: { [name]: limit } }, target).bounds[name] ?? 0) / 1000}s`
  return {
    alarms: within('alarmsMs', alarms),
    notice: `${(target.bounds.alarmsMs ?? alarms.limit) / 1000}s`,
    endpoints: within('endpointsMs', sipReregistration),
    silence: within('silenceMs', noAnswerReported),
    whole: within('convergenceMs', convergence),
    copy: within('copyMs', copy),
    repaired: within('repairMs', repaired),
    outage: within('outageMs', outage),
  }
}

/** A peer that drops out again has been noticed by then. */
export function recoveryWatch(target: Pick<ExpresswayTarget, 'twin' | 'bounds'>): Limit {
  return {
    limit: milliseconds(timeoutsFor(target).notice),
    source: 'as long as peers need to notice a silent peer (`limits.alarmDelay`)',
  }
}
