// The limits for Expressway scenarios. Those that a document states also apply to real clusters, the others only to
// twins. A target can override each by name: a twin replicates more often and detects a silent peer sooner.
import { milliseconds, type Duration } from '../../time/duration.ts'
import { limitsFor, stated, type ScenarioLimit, type Limit } from '../../scenario/scenario.ts'
import type { ExpresswayTarget } from './target.ts'

/** Time until a peer raises its alarms for an unresponsive peer, in ms. */
export const alarms: ScenarioLimit = {
  limit: 80_000,
  source:
    'an unresponsive peer times out after 60 s, plus at most a quarter (Erlang/OTP, net_ticktime); ' +
    'the alarms follow within 0.5 s, as in the product’s log',
}
/** Limit on the time until a peer logs that another peer's gatekeeper has timed out, in ms. */
export const noAnswerReported: ScenarioLimit = {
  limit: 40_000,
  source: 'the product’s log shows a retransmission after 10 s and a timeout after 15.5 s; plus a margin',
}
/** Time until a change on the primary reaches every connected peer, in ms. */
export const copy = stated({
  limit: 150_000,
  source: 'the configuration replicates about every 2 min; plus a margin',
})
/** Time until a peer serves again after a power loss, in ms. */
export const outage: ScenarioLimit = { limit: 360_000, source: 'a reboot takes about 5 min; plus a margin' }
/** Time until the cluster is healthy after the last heal, in ms. */
export const convergence = stated({
  limit: 660_000,
  source: 'a reboot takes about 5 min, and peers may take about 5 min more to report success; plus a margin',
})
/** Time until a peer with the wrong system key replicates again, in ms. */
export const repaired = stated({
  limit: 1_260_000,
  source: 'the alarm usually clears within 10 min of the primary’s reboot, and always within 20 min; plus a margin',
})
/** How long the web UI and the console may disagree, in ms. */
export const viewsAgree: ScenarioLimit = {
  limit: 10_000,
  source: 'both show the peer’s own state; pages are sampled every 5 s and may wait 5 s for an unresponsive peer',
}
/** How long a peer without a fault may leave clients unanswered, in ms. */
export const readGap: ScenarioLimit = {
  limit: 1500,
  source: 'every peer serves independently; a lost packet is retransmitted after 1 s',
}
/** How long a recovered peer may be unavailable again, in ms. */
export const recoveryGap: ScenarioLimit = {
  limit: 1500,
  source: 'a rejoining peer restarts nothing that clients use',
}
/** Limit on the time until another peer serves a SIP endpoint, in ms. */
export const sipReregistration: ScenarioLimit = {
  limit: 15_000,
  source: 'a SIP endpoint refreshes every 2 s with a 1.5 s timeout; a call through a lost peer times out after 5 s',
}
/** Limit on the time until SIP endpoints are served again after all peers lost power at once, in ms. */
export const sipReregistrationAfterAll: ScenarioLimit = {
  limit: 45_000,
  source:
    'a peer serves 15 s after a power cycle, and SIP endpoints need up to 15 s more; plus a margin for a busy host',
  real: {
    limit: 960_000,
    source: 'a server may need 15 min to boot; its management controller and the SIP endpoints add seconds',
  },
}
/** How late probes on the test host may run, in ms. */
export const hostLate: ScenarioLimit = { limit: 500, source: 'a third of the time that clients may wait' }

/** How long assertions wait for each kind of event. */
export interface Timeouts {
  alarms: Duration
  /** for peers to detect a fault, if that cannot be observed from outside */
  notice: Duration
  /** for SIP endpoints to register with another peer */
  endpoints: Duration
  /** for the log line that reports a timeout on port 1719 */
  silence: Duration
  /** for the cluster to be healthy, and for alarms to clear */
  healthy: Duration
  /** @deprecated Use `healthy`. */
  whole: Duration
  copy: Duration
  /** for the system key to match on all peers */
  repaired: Duration
  /** for a peer to serve again */
  outage: Duration
}

export function timeoutsFor(target: Pick<ExpresswayTarget, 'twin' | 'bounds'>): Timeouts {
  const within = (name: string, limit: ScenarioLimit): Duration =>
    `${(limitsFor({ bounds: { [name]: limit } }, target).bounds[name] ?? 0) / 1000}s`
  const healthy = within('convergenceMs', convergence)
  return {
    alarms: within('alarmsMs', alarms),
    notice: `${(target.bounds.alarmsMs ?? alarms.limit) / 1000}s`,
    endpoints: within('endpointsMs', sipReregistration),
    silence: within('silenceMs', noAnswerReported),
    healthy,
    whole: healthy,
    copy: within('copyMs', copy),
    repaired: within('repairMs', repaired),
    outage: within('outageMs', outage),
  }
}

/** How long to watch after recovery: long enough to detect a peer that drops out again. */
export function recoveryWatch(target: Pick<ExpresswayTarget, 'twin' | 'bounds'>): Limit {
  return {
    limit: milliseconds(timeoutsFor(target).notice),
    source: 'the time that peers need to detect an unresponsive peer (`limits.alarmDelay`)',
  }
}
