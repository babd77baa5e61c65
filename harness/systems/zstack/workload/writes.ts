// The workload writes zones, because an empty zone is only a database record and affects nothing else.
import type { Writes } from '../../../presentation.ts'

export const zones: Writes = { create: 'create', read: 'read', thing: 'zone', clients: 'zones' }
