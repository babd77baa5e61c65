// The default limits of ZStack scenarios. A twin's limits follow from its timers (containers/zstack/README.md). A real
// cluster's come from the vendor's own HA tests (zstack-woodpecker, integrationtest/vm/mn_ha), because the manual
// states none. Without a `real` limit, the time is only reported. A target file can override each limit by name.
import { atLeast, milliseconds } from '../../time/duration.ts'
import {
  defaultTimeoutMs,
  limitsFor,
  noMoment,
  nobodyStates,
  type ScenarioLimit,
  type Limit,
  type TargetLimits,
} from '../../scenario/scenario.ts'

/** How long a copy of the management VM may keep running after its node has lost quorum. */
export const giveUp: ScenarioLimit = {
  limit: 9_000,
  source:
    'consul grants the lock to no other node for TTL 3 s + lock-delay 6 s after the last renewal; z stops its copy 2 s earlier',
}
/** The longest outage after the management VM's node is lost. */
export const outage: ScenarioLimit = {
  limit: 35_000,
  source:
    "leader election 4 s, session expiry under the new leader 2 × TTL = 6 s, lock-delay 6 s, z's polling 1 s, VM start 3 s: 20 s, plus a margin for a busy test host, on which an emulated machine starts slowly",
  real: {
    limit: 600_000,
    source: "the vendor's tests allow 5 min for the VM to run on another node, and 5 min more for its API to respond",
  },
}
/** How long the management VM may keep running on a frozen node after the node resumes. */
export const letGo: ScenarioLimit = {
  limit: 1_000,
  source: "z-fence's timer has expired, so it runs at once, and kills the VM within 1 s even on a busy test host",
  real: noMoment,
}
/** The longest outage after a node is powered on that restores quorum. */
export const outageWithoutMajority: ScenarioLimit = {
  limit: 50_000,
  source:
    "boot 5 s, consul join and election 5 s, session expiry 6 s, lock-delay 6 s, z's polling 1 s, VM start 3 s: 26 s, plus a margin for a busy test host",
  real: {
    limit: 900_000,
    source: "5 min for a server to boot, and the vendor's tests allow 5 min for the VM and 5 min for its API",
  },
}
/** The longest time without an acknowledged write during a failover. */
export const writeStall: ScenarioLimit = {
  limit: 45_000,
  source: 'an outage of up to 35 s, plus a client that waits up to 10 s for the old copy to respond',
  real: {
    limit: 610_000,
    source: 'an outage of up to 10 min, plus a client that waits up to 10 s for the old copy to respond',
  },
}
/** The longest time without an acknowledged write after quorum is restored. */
export const writeStallWithoutMajority: ScenarioLimit = {
  limit: 60_000,
  source: 'an outage of up to 50 s, plus a client that waits up to 10 s for a response',
  real: { limit: 910_000, source: `${nobodyStates}: an outage of up to 15 min, plus a client that waits up to 10 s` },
}
/** The longest time without an acknowledged write during an installation of the HA suite, which stops the VM. */
export const installationStall: ScenarioLimit = {
  limit: 180_000,
  source: 'zsha stop, installation on three nodes and VM start take 40 s on a busy test host, plus a margin',
  real: {
    limit: 900_000,
    source: `${nobodyStates}: 5 min for the installation, 5 min for the VM and 5 min for its API`,
  },
}
/** The longest gap in responses that a client may see while the management VM stays up. */
export const recoveryGap: ScenarioLimit = {
  limit: 1_500,
  source: 'allows one lost packet, which a client retransmits after 1 s (RFC 6298)',
}
/** The longest gap in responses during a live migration and the host maintenance that follows it. */
export const plannedGap: ScenarioLimit = {
  limit: 2_500,
  source:
    'the VM pauses for 0.2 s, and a client retransmits a lost packet after 1 s (RFC 6298); a stop and restart would take 3 s',
  real: {
    limit: 5_000,
    source:
      'libvirt pauses a VM for up to 300 ms to finish a live migration (virsh migrate-getmaxdowntime), and a client retransmits a lost packet after 1 s, then after 2 s (RFC 6298)',
  },
}
/** The longest gap in responses during link flaps of up to 3 s. */
export const afterLinkFlaps: ScenarioLimit = {
  limit: 6_000,
  source: 'the longest flap lasts 3 s, and a client retransmits a lost packet after 1 s, then after 2 s (RFC 6298)',
}
/** How long the consoles may disagree while the cluster's state changes. */
export const viewsAgree: ScenarioLimit = {
  limit: 40_000,
  source: 'gossip retries a failed node every 30 s (serf, ReconnectInterval), and consoles are sampled every 5 s',
}
/** The longest time from healing the last fault until every node reports a healthy cluster. */
export const convergence: ScenarioLimit = {
  limit: 45_000,
  source:
    'boot 5 s, consul join and election 5 s, lock-delay and VM start after a loss of quorum 16 s: 26 s, plus a margin for a busy test host',
  real: {
    limit: 900_000,
    source:
      "5 min for a server to boot, 5 min for the VM after a loss of quorum, and the 5 min that the vendor's tests allow for hosts to connect",
  },
}
/** The longest time from a console reporting the VM as running until its API responds. */
export const start: ScenarioLimit = {
  limit: 20_000,
  source:
    'the VM responds 2.5 s after it starts, plus a margin for a busy test host, on which an emulated machine starts slowly',
  real: { limit: 300_000, source: "the vendor's tests allow the API 5 min once the VM runs" },
}
/** How long a console or the platform may keep showing a lost node as up. */
export const told: ScenarioLimit = {
  limit: 15_000,
  source:
    'gossip marks an unresponsive node as failed after 5 to 7 s; the platform pings a host three times, 2 s apart',
  real: { limit: 300_000, source: 'the platform pings its hosts once a minute, and gives up after three attempts' },
}
/** How long `zsha status` may take. */
export const consoleAnswer: ScenarioLimit = {
  limit: 10_000,
  source: 'it waits 1 s for unresponsive nodes and 1 s for consul, plus a margin for a busy test host',
}
/** The longest time that a NeverStop VM may stay down while the platform could start it. */
export const vmRestart: ScenarioLimit = {
  limit: 40_000,
  source:
    "14 s without the lost host's heartbeat on the storage, 2 s for other hosts to probe it, the platform's polling 2 s, VM start 1 s: 19 s, plus a margin for a busy test host",
}
/** The minimum rate of acknowledged zones per second outside faults. At a lower rate, a run proves little. */
export const load: ScenarioLimit = { limit: 1.5, source: "a third of the workload's request rate" }
/** How much a node's disk usage may grow during a scenario, in MiB. */
export const diskGrowth: ScenarioLimit = {
  limit: 200,
  source: "consul's logs, the journal and the flight recorder write at most a few MiB per minute",
  real: { limit: 2000, source: 'up to an hour of logs, plus whatever else a server writes' },
}
/** How late the endpoint probe may run. On a busier test host, the twin's own timers run late too. */
export const hostLate: ScenarioLimit = {
  limit: 1_000,
  source: 'half of the 2 s between the old copy stopping and the lock becoming available to another node',
}

/**
 * How long scenario steps wait. Timeouts are longer than the limits, including those from the target file, so that the
 * checks decide whether something happened in time.
 */
export function timeoutsFor(target: TargetLimits) {
  const own = {
    outageMs: outage,
    writeStallMs: writeStall,
    convergenceMs: convergence,
    giveUpMs: giveUp,
    vmRestartMs: vmRestart,
    toldMs: told,
  }
  const limits = limitsFor({ bounds: own }, target).bounds
  const { outageMs = 0, writeStallMs = 0, convergenceMs = 0, giveUpMs = 0, vmRestartMs = 0, toldMs = 0 } = limits
  return {
    moved: atLeast('60s', outageMs + slackMs),
    writing: atLeast('60s', writeStallMs + slackMs),
    /** How long to watch a VM that must not move: enough for a takeover to begin, but less than a fault's lifetime. */
    takenOver: atLeast('20s', Math.min(outageMs, target.twin ? outage.limit : defaultTimeoutMs) / 5),
    /** How long to watch a business VM that must stay stopped. */
    untouched: target.twin ? ('10s' as const) : ('2min' as const),
    /** How long consoles and pages may take to show a change. */
    shown: target.twin ? ('20s' as const) : ('2min' as const),
    /** How long a node must stay down until every console and page has been sampled after noticing it. */
    told: atLeast('20s', toldMs + slackMs),
    ended: atLeast('20s', giveUpMs + slackMs),
    rejoined: atLeast('60s', convergenceMs + slackMs),
    /** The platform pings its hosts every 2 s on a twin, and every minute on a real cluster. */
    hosts: atLeast('30s', convergenceMs + slackMs),
    /** Includes the time to detect the lost host. */
    restarted: atLeast('60s', vmRestartMs + convergenceMs + slackMs),
  }
}

export type Timeouts = ReturnType<typeof timeoutsFor>

/** The margin by which a timeout exceeds its limit. */
const slackMs = 10_000

/** How long to watch the cluster after a recovery: as long as a management VM that must not move. */
export function recoveryWatch(target: TargetLimits): Limit {
  return {
    limit: milliseconds(timeoutsFor(target).takenOver),
    source: 'by then another node would have begun to start the management VM',
  }
}
