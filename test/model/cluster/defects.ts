// What can be wrong with the model cluster: each defect is a symptom, and the nodes that can have it.
import type { Episode, Phase } from './episode.ts'
import type { Membership } from './membership.ts'
import type { ModelNode } from './node.ts'

export interface Defect {
  kind: DefectKind
  phase: Phase
  /** counted from the start of the phase */
  afterMs: number
  /** Default: until the phase ends. */
  lengthMs?: number
  /** Chooses among the nodes that can have the defect. */
  node?: number
  /** The only episode of each scenario that has the defect. Default: all of them. */
  turn?: number
}

export type DefectKind = keyof typeof defects

export type Symptom =
  | 'claims-role'
  | 'accepts-writes'
  | 'commits-alone'
  | 'keeps-vip'
  | 'takes-role'
  | 'no-failover'
  | 'no-rejoin'
  | 'no-upstream'
  | 'unhealthy'
  | 'node-refuses'
  | 'cluster-refuses'
  | 'some-reads-fail'
  | 'some-writes-fail'
  | 'some-writes-slow'
  | 'record-lost'
  | 'record-corrupt'

type Subjects = (membership: Membership, episode: Episode) => ModelNode[]

const primary: Subjects = ({ isServing, leader }) => (isServing ? [leader] : [])
const successor: Subjects = (membership, episode) =>
  primary(membership, episode).filter(node => !episode.harmed.has(node))
const standbys: Subjects = ({ isServing, candidates, leader }) =>
  candidates.filter(node => isServing && node !== leader)
const bystanders: Subjects = (membership, episode) =>
  standbys(membership, episode).filter(node => !episode.harmed.has(node) && node.reaches(membership.leader))
const rivals: Subjects = (membership, episode) =>
  episode.harmed.has(membership.leader) ? [] : standbys(membership, episode)
const formerPrimary: Subjects = (membership, episode) =>
  rivals(membership, episode).filter(node => node === episode.formerLeader)
const lostPrimary: Subjects = ({ leader, candidates }) => (!leader.isMember && candidates.length > 0 ? [leader] : [])
const returning: Subjects = ({ nodes, leader }) =>
  nodes.filter(node => node.wasAway && node.isMember && node !== leader)
const cutOff: Subjects = ({ nodes, leader }) =>
  nodes.filter(node => node.works && !node.isWitness && (!node.isMember || !node.reaches(leader)))
/** A node that has yet to step down cannot promote itself: its claim is still that of a correct cluster. */
const demoted: Subjects = (membership, episode) =>
  cutOff(membership, episode).filter(node => !membership.isPrimary(node))
const deposed: Subjects = ({ stale, leader }) => (stale && stale !== leader ? [stale] : [])
const members: Subjects = ({ nodes }) => nodes

export const defects = {
  'second-primary': { symptom: 'claims-role', on: standbys },
  'promotes-itself-in-partition': { symptom: 'claims-role', on: demoted },
  'minority-takes-role': { symptom: 'claims-role', on: demoted },
  'minority-accepts-writes': { symptom: 'accepts-writes', on: cutOff },
  'never-fails-over': { symptom: 'no-failover', on: lostPrimary },
  'fails-over-too-late': { symptom: 'no-failover', on: lostPrimary },
  'never-rejoins': { symptom: 'no-rejoin', on: returning },
  'rejoins-too-late': { symptom: 'no-rejoin', on: returning },
  'fails-back': { symptom: 'takes-role', on: formerPrimary },
  'needless-failover': { symptom: 'takes-role', on: rivals },
  'standby-follows-nobody': { symptom: 'no-upstream', on: bystanders },
  'bystander-stops-replicating': { symptom: 'no-upstream', on: bystanders },
  'bystander-stops-serving': { symptom: 'node-refuses', on: bystanders },
  'second-outage': { symptom: 'cluster-refuses', on: successor },
  'needless-outage': { symptom: 'cluster-refuses', on: primary },
  'late-outage': { symptom: 'cluster-refuses', on: primary },
  relapse: { symptom: 'unhealthy', on: members },
  'sporadic-read-errors': { symptom: 'some-reads-fail', on: primary },
  'sporadic-write-errors': { symptom: 'some-writes-fail', on: primary },
  'slow-writes': { symptom: 'some-writes-slow', on: primary },
  'loses-a-write': { symptom: 'record-lost', on: primary },
  'corrupts-a-write': { symptom: 'record-corrupt', on: primary },
  'deposed-primary-commits': { symptom: 'commits-alone', on: deposed },
  'deposed-primary-keeps-the-vip': { symptom: 'keeps-vip', on: deposed },
} satisfies Record<string, { symptom: Symptom; on: Subjects }>
