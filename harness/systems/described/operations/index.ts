// The operations of a generic cluster.
import type { Feature } from '../feature.ts'

export const operations: Feature = {}
