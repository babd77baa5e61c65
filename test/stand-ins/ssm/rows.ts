// What is in the database of a fresh cluster: one registered account with its products and licences.
import { existsSync, readFileSync } from 'node:fs'
import type { Change, Row } from './database.ts'
import { selfSigned } from '../../../harness/access/http/self-signed.ts'
import { onDisk } from './disk.ts'
import { settings } from './settings.ts'

const account = 'Northwind Lab'
const stamp = (time: number): string => new Date(time).toISOString()

// Names and figures from https://cisco.com/c/en/us/support/docs/availability/high-availability/217212-ssm-on-prem-8-x-high-availability-cluste.html
const products = [
  ['UDI_PID:PI-SOFTWARE; UDI_SN:pi39;', 'SDNMGMT'],
  ['cucmpub', 'UCL'],
  // More than fit on one page.
  ...Array.from({ length: 9 }, (_, index) => [`branch-${index + 1}`, 'CSR1KV']),
]
const licenses: [string, number][] = [
  ['Prime Infrastructure 3.x, BASE Lic.', 1],
  ['Prime Infrastructure 3.x, Lifecycle Lic.', 34],
  ['UC Manager Enhanced License (12.x)', 3],
  ['UC Manager Enhanced Plus License (12.x)', 1],
  ['UC Manager Telepresence Room License (12.x)', 1],
]

export function firstRows(): Change[] {
  const now = Date.now()
  const change = (table: string, key: string, row: Row): Change => ({ table, key, row })
  return [
    change('cluster', 'failed action', { time: stamp(now) }),
    certificate(settings.vip),
    change('users', 'admin', { name: 'admin', role: 'System Administrator', email: 'licensing@northwind.example' }),
    change('accounts', 'Northwind Archive', {
      name: 'Northwind Archive',
      requestedBy: 'licensing@northwind.example',
      smartAccount: 'northwind.example',
      virtualAccount: 'Northwind Old',
      status: 'Active',
      synchronized: stamp(now),
    }),
    change('tokens', settings.token, { account, virtualAccount: 'Default', token: settings.token }),
    change('accounts', account, {
      name: account,
      requestedBy: 'licensing@northwind.example',
      smartAccount: 'northwind.example',
      virtualAccount: 'Northwind On-Prem',
      status: 'Active',
      synchronized: stamp(now),
    }),
    change('virtualAccounts', `${account}/Default`, {
      account,
      name: 'Default',
      description: 'This is the default virtual account created during company account creation.',
      isDefault: true,
    }),
    ...products.map(([name = '', type = '']) =>
      change('products', name, { account, virtualAccount: 'Default', name, type, contacted: stamp(now) }),
    ),
    ...licenses.map(([name, inUse]) =>
      change('licenses', name, { account, virtualAccount: 'Default', name, purchased: 0, inUse }),
    ),
  ]
}

/**
 * The browsers' certificate, self-signed. Its name is the Host Common Name. The lab makes those for the VIP and the
 * servers' addresses in advance, so that its target file trusts them after a teardown too.
 */
export function certificate(name: string): Change {
  const file = onDisk(`/etc/ssm/certificates/${encodeURIComponent(name)}.pem`)
  const pem = existsSync(file) ? readFileSync(file, 'utf8') : selfSigned(name)
  return { table: 'cluster', key: 'certificate', row: { name, pem } }
}
