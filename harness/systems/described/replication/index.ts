// The replication of a generic cluster.
import type { Feature } from '../feature.ts'

export const replication: Feature = {}
