// The workload's operations: clients change settings on the primary and read them on every peer.
import type { Writes } from '../../../presentation.ts'

export const settings: Writes = { create: 'set', read: 'get', thing: 'setting', clients: 'administrators' }
