// The workload of a generic cluster writes "records"; the user's commands decide what those are.
import type { Writes } from '../../presentation.ts'

export const records: Writes = { create: 'write', read: 'read', thing: 'record', clients: 'records' }
