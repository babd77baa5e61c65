// The registers of a generic cluster.
import type { Feature } from '../feature.ts'

export const registers: Feature = {}
