// The fencing of a generic cluster.
import type { Feature } from '../feature.ts'

export const fencing: Feature = {}
