// The tolerances that all outage checks share.
import { noOutage } from '../../scenario/scenario.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { storedId } from '../../history/stored-ids.ts'

/** Attempts may fail for this long before and after a service goes down or comes back. */
export const settlesMs = 3000
/** A longer gap is not a lost packet, which TCP resends after 1 s (RFC 6298). */
export const packetMs = 1500
/** Networks lose packets. This share of the attempts may go unanswered, and always this many. */
export const lost = { share: 0.01, always: 3 }

export const oneInterruption: Tolerance = {
  name: 'one-interruption',
  allows:
    'one interruption when a fault begins and one when it ends, ' +
    `with failed attempts up to ${sayMs(settlesMs)} around each; the second may always last ${sayMs(noOutage.limit)}`,
  reason:
    'That is the failover, and the return of the node. `limits.outage` and `limits.recoveryGap` limit their length. ' +
    'The first must begin while the cluster still reacts to the fault. A shared endpoint may refuse connections ' +
    'more than once while all its requests fail. If it gets no requests, the writes count instead, even if they ' +
    'use another endpoint.',
}

export const linkFlaps: Tolerance = {
  name: 'link-flaps',
  allows: `any interruption while link flaps are injected, and for ${sayMs(settlesMs)} after them`,
  reason: 'Each flap drops the packets of clients, too. `limits.readGap` or `limits.outage` limits each gap.',
}

export const lostPacket: Tolerance = {
  name: 'lost-packet',
  allows:
    `gaps of up to ${sayMs(packetMs)}, for at most ${lost.share * 100} % of the attempts or ${lost.always} times; ` +
    "never a prompt refusal, except a single error of an endpoint's command or a register's client",
  reason: 'Networks lose packets, and TCP sends a lost one again after 1 s (RFC 6298).',
}

export const noMajority: Tolerance = {
  name: storedId('tolerance', 'no-eligible-primary'),
  allows: 'no service while the faults leave no node that may serve; the outage is counted from the end of that time',
  reason: 'A cluster without a majority, or with only a stale standby, has to refuse clients to protect its data.',
}

export const plannedOutage: Tolerance = {
  name: 'planned-outage',
  allows: 'no service during a fault for which a test plan says `service: may-stop`; the outage counts from its heal',
  reason: 'The plan stops the service on purpose, and decides for how long.',
}

/** Most clusters notice a lost node within this time. */
export const briefFaultMs = 30_000

export const briefFault: Tolerance = {
  name: 'brief-fault',
  allows:
    `an outage until the heal of a fault that is shorter than ${sayMs(briefFaultMs)} and caused no failover; ` +
    'after a kill, a stop or a power loss only if the disruption is `overlapping`',
  reason: 'A cluster may wait out a short freeze or partition instead of failing over. The outage limit still applies.',
}

export const faultedNode: Tolerance = {
  name: 'faulted-node',
  allows:
    'failures on a faulted node until it has recovered: at its own endpoint, ' +
    'and, without shards, for up to half of the operations of a client that picks nodes itself',
  reason:
    'A node that is down, partitioned or rejoining cannot serve. If a sole primary steps down for lack of a quorum ' +
    'and is replaced, it must also rejoin. Its own endpoint may then fail until the cluster has recovered, but for ' +
    'no longer than `convergence` after the quorum is back. The other nodes are judged as usual.',
}

export const lateDuringAudits: Tolerance = {
  name: storedId('tolerance', 'late-during-collection'),
  allows: 'answers that come late after the watch has ended and clients have stopped; a missing answer still counts',
  reason: 'Haywire itself loads the nodes then, as it collects logs and searches for leaked state.',
}

export const presenterPause: Tolerance = {
  name: 'presenter-pause',
  allows: 'the part of an outage in which a presenter paused the run before the heal that ended it',
  reason: 'The fault stayed in force only because of the pause.',
}

export const blockedPings: Tolerance = {
  name: 'blocked-pings',
  allows: 'pings that get no answer, if none got one before the first fault either',
  reason: 'Many networks drop pings. Connections and requests are judged as usual.',
}

export const outageTolerances = [noMajority, plannedOutage, faultedNode, lateDuringAudits, presenterPause, blockedPings]
