// The inspections of a generic cluster.
import type { Feature } from '../feature.ts'

export const inspections: Feature = {}
