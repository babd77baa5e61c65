// The limits ZStack scenarios are judged by, fixed before the first run: the twin's follow from its timers
// (containers/zstack/README.md), a real cluster's from what the vendor's own tests of management-node HA allow
// (zstack-woodpecker, integrationtest/vm/mn_ha). The manual states none: where there is no `real` limit, a time is measured
// and nothing fails. A target file overrides them by name.
import { atLeast, milliseconds } from '../../time/duration.ts'
import { limitsFor, noMoment, nobodyStates, type ScenarioLimit, type Limit, type TargetLimits } from '../../scenario.ts'

/** How long a copy of the VM may go on once its node has lost the majority. */
export const giveUp: ScenarioLimit = {
  limit: 9_000,
  source:
    'consul promises the lock to nobody for TTL 3 s + lock-delay 6 s after the last renewal; z ends its copy 2 s sooner',
}
/** The VM's address silent after its node vanished. */
export const outage: ScenarioLimit = {
  limit: 35_000,
  source:
    'the session ends after 2 × TTL = 6 s, counted anew by a new leader, who is there after 4 s; lock-delay 6 s, z looks every 1 s, the VM starts in 3 s: 20 s; and slack for a busy host, on which an emulated machine starts slowly',
  real: {
    limit: 600_000,
    source: "the vendor's tests give the VM 5 min to run on another node, and its API 5 min more to answer",
  },
}
/** How long the copy on a node that was frozen may go on when it is thawed. */
export const letGo: ScenarioLimit = {
  limit: 1_000,
  source: 'z-fence is called at once, as its time is over, and kills within a second also on a busy host',
  real: noMoment,
}
/** The VM's address silent after a second node is switched on, without which there was no majority. */
export const outageWithoutMajority: ScenarioLimit = {
  limit: 50_000,
  source:
    'boot 5 s, consul joins and elects 5 s; the old session ends after 6 s and lock-delay 6 s, z looks every 1 s, the VM starts in 3 s: 26 s; and slack for a busy host',
  real: {
    limit: 900_000,
    source: `${nobodyStates}: 5 min for a server to boot, 5 min for the VM and 5 min for its API`,
  },
}
/** Changes wait for a VM that is away, and are asked for again. */
export const writeStall: ScenarioLimit = {
  limit: 45_000,
  source: 'the outage of at most 35 s, and a client that waits up to 10 s for an answer of the copy that is gone',
  real: {
    limit: 610_000,
    source: 'the outage of at most 10 min, and a client that waits up to 10 s for an answer of the copy that is gone',
  },
}
/** The same after a majority of the nodes is back. */
export const writeStallWithoutMajority: ScenarioLimit = {
  limit: 60_000,
  source: 'the outage of at most 50 s, and a client that waits up to 10 s for an answer',
  real: { limit: 910_000, source: `${nobodyStates}: the outage of at most 15 min, and a client that waits up to 10 s` },
}
/** The same while the HA suite is installed on all nodes, which stops the VM. */
export const installationStall: ScenarioLimit = {
  limit: 180_000,
  source: 'zsha stop, an installation of three nodes, and the start of the VM: 40 s on a busy host; and slack',
  real: {
    limit: 900_000,
    source: `${nobodyStates}: 5 min for the installation, 5 min for the VM and 5 min for its API`,
  },
}
/** Longest time without an answer that a client may see while nothing takes the VM away. */
export const recoveryGap: ScenarioLimit = {
  limit: 1_500,
  source: 'a client sends a lost packet again after 1 s (RFC 6298): one may be lost',
}
/** Longest time without an answer while the VM is moved as it runs, and its hosts are switched off after that. */
export const plannedGap: ScenarioLimit = {
  limit: 2_500,
  source:
    'the VM stands still for 0.2 s, and a client sends a lost packet again after 1 s (RFC 6298); one that is stopped and started needs 3 s until it answers',
  real: {
    limit: 5_000,
    source:
      'libvirt ends a live migration when 300 ms are enough for the rest (virsh migrate-getmaxdowntime), and a client sends a lost packet again after 1 s, then after 2 s (RFC 6298)',
  },
}
/** The same after cuts of up to 3 s. */
export const afterLinkFlaps: ScenarioLimit = {
  limit: 6_000,
  source: 'the widest cut lasts 3 s, and a client sends a lost packet again after 1 s, then after 2 s (RFC 6298)',
}
/** Consoles may differ while things change. */
export const viewsAgree: ScenarioLimit = {
  limit: 40_000,
  source:
    'gossip tries a node that it has called failed every 30 s (serf, ReconnectInterval), and consoles are asked every 5 s',
}
/** From the last heal to a cluster of which every node says that it is whole. */
export const convergence: ScenarioLimit = {
  limit: 45_000,
  source:
    'boot 5 s, consul joins and elects 5 s, lock-delay and start of the VM where there was no majority 16 s: 26 s; and slack for a busy host',
  real: {
    limit: 900_000,
    source:
      "5 min for a server to boot, 5 min for the VM where there was no majority, and 5 min until the vendor's tests want its hosts connected",
  },
}
/** From when a console says that the VM runs until its API answers. */
export const start: ScenarioLimit = {
  limit: 20_000,
  source: 'the VM answers 2.5 s after its start; and slack for a busy host, on which an emulated machine starts slowly',
  real: { limit: 300_000, source: "the vendor's tests give the API 5 min once the VM runs" },
}
/** How long a console or the platform may say that a lost node is there. */
export const told: ScenarioLimit = {
  limit: 15_000,
  source: 'gossip calls a silent node failed after 5 to 7 s, the platform asks three times, once in 2 s',
  real: { limit: 300_000, source: 'the platform asks its hosts once a minute, and three times before it gives one up' },
}
/** How long `zsha status` may take. */
export const consoleAnswer: ScenarioLimit = {
  limit: 10_000,
  source: 'it waits 1 s for nodes that are silent, and as long for consul; and slack for a busy host',
}
/** From when the platform could start a VM that is never to stop, until that runs. */
export const vmRestart: ScenarioLimit = {
  limit: 40_000,
  source:
    'a lost host has left no sign on the storage for 14 s, others look for it for 2 s, the platform looks every 2 s, and a VM starts in 1 s: 19 s; and slack for a busy host',
}
/** Acknowledged zones a second outside of faults, below which a run proves little. */
export const load: ScenarioLimit = { limit: 1.5, source: 'a third of what the workload asks for' }
/** More room in use on a node after a scenario than before it, in MiB. */
export const diskGrowth: ScenarioLimit = {
  limit: 200,
  source: 'logs of consul, the journal, and what the recorder writes meanwhile: some MiB a minute at most',
  real: { limit: 2000, source: 'the same for up to an hour, and what else a server writes' },
}
/** How late the doors' probe may be: a busier host makes the twin itself late. */
export const hostLate: ScenarioLimit = {
  limit: 1_000,
  source: 'half of the 2 s that lie between the end of a copy and the time when another node may have the lock',
}

/**
 * How long a scenario waits for what has to happen sooner or later: longer than the bounds, the target's own included,
 * because whether it happened in time is for the checks to say.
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
    /** how long to watch a VM that has to stay: another node would have begun to start it, and no fault has lapsed */
    takenOver: atLeast('20s', outageMs / 5),
    /** how long to watch a business VM that has to stay stopped */
    untouched: target.twin ? ('10s' as const) : ('2min' as const),
    /** how long consoles and pages may take to show what is so already */
    shown: target.twin ? ('20s' as const) : ('2min' as const),
    /** how long a node has to be lost until all that miss it have been asked */
    told: atLeast('20s', toldMs + slackMs),
    ended: atLeast('20s', giveUpMs + slackMs),
    rejoined: atLeast('60s', convergenceMs + slackMs),
    /** the platform asks its hosts every 2 s on a twin, every minute on a real cluster */
    hosts: atLeast('30s', convergenceMs + slackMs),
    /** a lost host is noticed first */
    restarted: atLeast('60s', vmRestartMs + convergenceMs + slackMs),
  }
}

export type Timeouts = ReturnType<typeof timeoutsFor>

/** By how much a wait is longer than the target's own bound, in ms. */
const slackMs = 10_000

/** As long as a management VM that has to stay on its node is watched. */
export function recoveryWatch(target: TargetLimits): Limit {
  return {
    limit: milliseconds(timeoutsFor(target).takenOver),
    source: 'by then another node would have begun to start the management VM',
  }
}
