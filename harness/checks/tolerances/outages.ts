// The tolerances that all outage checks share.
import type { Tolerance } from '../../tolerance.ts'

export const noMajority: Tolerance = {
  name: 'nobody-may-serve',
  allows: 'no service while the faults leave no node that may serve; the outage is counted from the end of that time',
  reason: 'A cluster without a majority, or with only a stale standby, has to refuse clients to protect its data.',
}

export const nodeIsDown: Tolerance = {
  name: 'node-is-down',
  allows: "no answer at a node's own endpoint while a fault keeps that node off, frozen, stopped or unreachable",
  reason: 'The fault itself takes that endpoint away. The endpoints of the other nodes are judged as usual.',
}

export const minorityMayRefuse: Tolerance = {
  name: 'minority-may-refuse',
  allows: "refusals at a node's own endpoint while a partition keeps that node in a minority",
  reason: 'A node that cannot reach a majority cannot know whether its data is current.',
}

export const lateDuringAudits: Tolerance = {
  name: 'late-during-audits',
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

export const rejoiningNode: Tolerance = {
  name: 'rejoining-node',
  allows: 'an interruption at the endpoint of the faulted node while other nodes serve, within `limits.convergence`',
  reason: 'A former primary restarts its service to become a standby.',
}

export const outageTolerances = [
  noMajority,
  nodeIsDown,
  minorityMayRefuse,
  lateDuringAudits,
  presenterPause,
  blockedPings,
]
