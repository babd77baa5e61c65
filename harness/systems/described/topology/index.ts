// The topology of a generic cluster.
import type { Feature } from '../feature.ts'

export const topology: Feature = {}
