// The kinds of write that SSM's workloads make: accounts and product registrations.
import type { Writes } from '../../../presentation.ts'

export const accounts: Writes = { create: 'create', read: 'read', thing: 'account', clients: 'accounts' }
export const registrations: Writes = {
  create: 'register',
  read: 'read-registrations',
  thing: 'registration',
  clients: 'products',
}
