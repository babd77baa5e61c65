// The quorum of a generic cluster.
import type { Feature } from '../feature.ts'

export const quorum: Feature = {}
