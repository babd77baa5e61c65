// The limits of the SSM scenarios on a twin, each derived from its timers (containers/ssm/README.md). Cisco states none
// of them, so a real cluster is held to the limits in its target file.
import { atLeast } from '../../time/duration.ts'
import { limitsFor, noMoment, type ScenarioLimit, type Limit, type TargetLimits } from '../../scenario/scenario.ts'

export { atLeast } from '../../time/duration.ts'

/** T1, the step-down timer: an isolated active server has released the VIP, web and database after this long. */
export const giveUp: ScenarioLimit = {
  limit: 5_000,
  source: 'the guard steps down after 4 s without contact, plus 1 s to release the VIP, web and database',
}
/** T2, the takeover timer: how long the active server must be silent before the standby may take over. */
export const takeOver: ScenarioLimit = {
  limit: 8_000,
  source: 'T1 5 s and a margin of 3 s',
  real: { limit: 0, source: 'no document says how long the standby must wait, so only the order is checked' },
}

/** How long a frozen server may still act as active after it resumes. */
export const letGo: ScenarioLimit = {
  limit: 1_000,
  source:
    'without fencing, the server must detect the pause itself: its guard checks every 0.2 s, removes the VIP ' +
    'first, then kills database and web (LET_GO_S is their limit, not their usual time)',
  real: noMoment,
}

/** Outage during a planned switchover. */
export const plannedOutage: ScenarioLimit = {
  limit: 15_000,
  source:
    'stopping web, VIP and database, promotion, starting VIP and web: about 1 s each in the resource agents, with ' +
    'no timeout involved; plus 10 s of slack',
}
/** Outage after the active server is lost. */
export const unplannedOutage: ScenarioLimit = {
  limit: 20_000,
  source:
    'T2 8 s (includes token 3 s and consensus 3.6 s), promotion, VIP and web 1 s each, Pacemaker transitions 2 s: ' +
    '13 s, plus slack for a busy host',
}
/** Outage after the active server loses only the public network. */
export const outOfReach: ScenarioLimit = {
  limit: 20_000,
  source:
    'the guard waits 3 s for a gateway that its peer can reach, 1 s to notify the cluster; then a switchover: ' +
    'stopping web, VIP and database, promotion, VIP and web about 1 s each, Pacemaker transitions 2 s: 11 s, plus ' +
    'slack for a busy host',
}
/** Outage after a partition that ends between step-down and takeover: the old active server must rejoin first. */
export const outageAfterGivingUp: ScenarioLimit = {
  limit: 30_000,
  source:
    'T1 5 s, the partition ends by 6.5 s, Corosync and Pacemaker start and join 10 s, database, VIP and web 5 s, ' +
    'plus slack for a busy host',
}
/** Outage after the active server's database dies. */
export const databaseLoss: ScenarioLimit = {
  limit: 25_000,
  source:
    'monitor interval 5 s, stopping web and VIP 4 s, crash recovery and start 5 s, VIP and web 1 s each: 16 s, ' +
    'plus slack for a busy host',
}
/** Outage after the active server's database hangs. */
export const databaseHangs: ScenarioLimit = {
  limit: 60_000,
  source:
    'monitor interval 5 s and timeout 10 s, fast stop timeout 15 s, immediate stop timeout 5 s, start and recovery ' +
    '5 s, VIP and web 1 s each: 42 s, plus slack for a busy host',
}
/** Outage after the active server's database disk stops accepting writes. */
export const diskRefuses: ScenarioLimit = {
  limit: 25_000,
  source:
    'the guard waits 3 s for the disk to recover, monitor interval 5 s (reads continue until then if the database ' +
    'survives), stopping web and VIP 4 s, the local restart fails, promotion, VIP and web 1 s each, Pacemaker ' +
    'transitions 2 s: 17 s, plus slack for a busy host',
}
/** Time from a repaired disk to a healthy cluster. Pacemaker retries a failed server only after a timeout. */
export const convergenceOfTheFailed: ScenarioLimit = {
  limit: 75_000,
  source:
    'failures expire 30 s after the last one (failure-timeout), which may be just before the heal; Pacemaker ' +
    'transitions 2 s, database rewind or copy 10 s, catching up 5 s: 47 s, plus slack for a busy host',
}
/** Outage after the web application dies or hangs. */
export const webLoss: ScenarioLimit = {
  limit: 20_000,
  source: 'monitor interval 5 s and timeout 5 s, stop 2 s, start 1 s: 13 s, plus slack for a busy host',
}
/** Outage of reads and writes when both servers are down, one of them 25 s longer than the other. */
export const bothLost: ScenarioLimit = {
  limit: 75_000,
  source:
    'the second server is powered on 25 s after the first, which takes 2 s; boot 5 s, Corosync and Pacemaker join ' +
    '10 s, crash recovery and promotion 5 s, VIP and web 1 s each: 49 s, plus slack for a busy host',
}
/** Outage of reads and writes when both servers lose the network for up to 20 s. */
export const switchAway: ScenarioLimit = {
  limit: 50_000,
  source:
    'the partition 20 s, plus 2 s to inject and heal it on both servers; a server that stepped down starts ' +
    'Corosync and Pacemaker and joins 10 s; database, VIP and web 5 s: 37 s, plus slack for a busy host',
}
/** Outage when the standby's database dies during a switchover. */
export const failoverInterrupted: ScenarioLimit = {
  limit: 45_000,
  source:
    'the stop 5 s; promoting a dead database fails at once, or its monitor notices within 5 s; stop, crash ' +
    'recovery, start and promotion 10 s, VIP and web 1 s each: 22 s; plus 50% for a second attempt, and slack for ' +
    'a busy host',
}
/** How long writes may wait for a lost standby, until the cluster has marked it as not promotable. */
export const writeStall: ScenarioLimit = {
  limit: 20_000,
  source:
    'wal_sender_timeout 4 s, 1 s without replication, then up to 7 s for the cluster to agree while membership ' +
    're-forms: 12 s, plus slack for a busy host',
}
/** How long writes may stall during a failover: first the outage, then the wait for the missing standby. */
export const writeOutage: ScenarioLimit = {
  limit: 45_000,
  source: 'an outage of up to 30 s, then 12 s until commits stop waiting for the standby, plus slack for a busy host',
}
/** How long writes may stall when the active server's database hangs. */
export const writesAfterHang: ScenarioLimit = {
  limit: 75_000,
  source:
    'an outage of up to 42 s (databaseHangs), then 12 s until commits stop waiting for the standby: 54 s, plus ' +
    'slack for a busy host',
}
/** How long the GUI, consoles, databases and network may disagree during a transition. */
export const viewsAgree: ScenarioLimit = {
  limit: 15_000,
  source: 'token 3 s + consensus 3.6 s; the console is polled every 5 s, the page every 2 s',
}
/** Time from the last heal to a healthy cluster. */
export const convergence: ScenarioLimit = {
  limit: 40_000,
  source:
    'boot 5 s, Corosync and Pacemaker join 10 s, database rewind or copy 10 s, catching up 5 s: 30 s, plus slack ' +
    'for a busy host',
}
/** Minimum acknowledged accounts per second in fault-free periods. Below it, a run proves little. */
export const load: ScenarioLimit = { limit: 3, source: "a third of the workload's rate" }
/** Minimum acknowledged accounts per second when clients write as fast as they can. */
export const fullLoad: ScenarioLimit = { limit: 20, source: "twice the workload's normal rate" }
/** How late the VIP probe may run (p99 per second, in 19 of 20 seconds). A busier host also delays the twin itself. */
export const hostLate: ScenarioLimit = { limit: 500, source: 'a tenth of T1' }
/** How much a server's disk usage may grow during a scenario, in MB. */
export const diskGrowth: ScenarioLimit = {
  limit: 256,
  source:
    'the database keeps 128 MB of log for a standby (wal_keep_size) and fills another 16 MB, and each boot starts ' +
    "an 8 MB journal; plus slack for the scenario's writes",
  real: { limit: 2000, source: 'larger database log files, plus everything else a real server writes' },
}
/** The longest gap in responses that a client may see while the active server stays up. */
export const readGap: ScenarioLimit = {
  limit: 1_500,
  source: 'one packet may be lost, and a client retransmits it after 1 s (RFC 6298)',
}
/** The longest gap in responses while the cluster recovers, after the VIP answers again. */
export const recoveryGap: ScenarioLimit = readGap

/**
 * The timeouts for a scenario's waits. They exceed the limits, including the target's own, so that a check can report
 * how long a slow event took instead of only that it timed out. The exception is `view`, which equals its limit
 * (viewsAgree or the target's): the High Availability Status page shows more than the checks compare.
 */
export function timeoutsFor(target: TargetLimits) {
  const own = {
    outageMs: unplannedOutage,
    writeStallMs: writeStall,
    convergenceMs: convergence,
    viewsAgreeMs: viewsAgree,
  }
  const limits = target.twin ? target.bounds : limitsFor({ bounds: own }, target).bounds
  const { outageMs = 0, writeStallMs = 0, convergenceMs = 0, viewsAgreeMs = 0 } = limits
  const recovery = atLeast('90s', convergenceMs + slackMs)
  return {
    /** For a state that should already hold. */
    atOnce: target.twin ? ('3s' as const) : atLeast('3s', outageMs + slackMs),
    takeover: atLeast('35s', outageMs + slackMs),
    handover: atLeast('20s', outageMs + slackMs),
    service: atLeast('50s', Math.max(outageMs, writeStallMs) + slackMs),
    writing: atLeast('25s', writeStallMs + slackMs),
    view: atLeast('15s', viewsAgreeMs),
    page: atLeast('25s', viewsAgreeMs + slackMs),
    rejoin: atLeast('50s', convergenceMs + slackMs),
    /**
     * How long to watch a server that returned without its peer and must not serve: more than a boot, T2 and a
     * promotion.
     */
    alone: atLeast('40s', target.bounds.convergenceMs ?? 0),
    /** For a cluster that must first retry a failed server. */
    recovery,
    /** @deprecated Use `recovery`. */
    mended: recovery,
  }
}

export type Timeouts = ReturnType<typeof timeoutsFor>

/** How much a timeout exceeds the target's own limit. */
const slackMs = 10_000

/** How long to watch for an unwanted failback, which takes as long as a failover. */
export function recoveryWatch({ twin }: TargetLimits): Limit {
  return twin
    ? { limit: unplannedOutage.limit, source: 'the limit for an unplanned failover' }
    : { limit: 40_000, source: "twice a twin's failover limit" }
}
