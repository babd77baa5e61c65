// The entry point `haywire`: what a scenario for any cluster is written with.
export type { Cluster, ClusterNode, NodeLike } from '../cluster.ts'
export type { Duration } from '../duration.ts'
export type { Lease } from '../leases/lease.ts'
export type { Story } from '../story.ts'
export { again } from '../systems/again.ts'
export { othersThan, type AnyScenario, type AnyServices, type AnyUpgrades } from '../systems/any-cluster.ts'
export { loseThePrimary } from '../systems/lose-the-primary.ts'
