// The Smart Licensing window: registration tokens, product instances and licence usage.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { NoPage } from '../../../../access/browser/tab.ts'
import { send } from './form.ts'
import { readList } from './table.ts'
import { Unreadable } from '../../../../unreadable.ts'

export interface Licence {
  license: string
  billing: string
  purchased: number
  inUse: number
  balance: number
  alerts: string
}

export interface Instance {
  name: string
  productType: string
  /** `2021-Jun-20 18:39:00`, UTC */
  lastContact: string
  alerts: string
}

export const smartLicensing = ['Smart Licensing']

/** Without `search`, a long list shows only its latest rows. */
export async function showAccount(
  reader: PageReader,
  account: string,
  view: 'General' | 'Licenses' | 'Product Instances',
  signal: AbortSignal,
  search = '',
): Promise<void> {
  await reader.fill('Account', account, signal)
  await reader.press('Show', signal)
  await reader.press(view, signal)
  if (search !== '') await reader.fill(/Search by (?:Name|License)/, search, signal, { enter: true })
}

/** The tabs of Smart Licensing and of the local virtual account, including inactive ones. */
const tabs = [
  'Alerts',
  'Inventory',
  'Convert to Smart Licensing',
  'Reports',
  'Preferences',
  'Activity',
  'General',
  'Licenses',
  'Product Instances',
  'SL Using Policy',
  'Event Log',
]

export function readTabs(seen: Seen): string[] {
  return tabs.filter(tab => seen.shows(tab))
}

export function readLicences(seen: Seen): Licence[] | undefined {
  const rows = readList(seen, {
    license: 'License',
    billing: 'Billing',
    purchased: 'Purchased',
    inUse: 'In Use',
    substitution: 'Substitution',
    balance: 'Balance',
    alerts: 'Alerts',
    actions: 'Actions',
  })
  return rows?.map(({ license, billing, purchased, inUse, balance, alerts }) => ({
    license,
    billing,
    purchased: count(purchased),
    inUse: count(inUse),
    balance: count(balance),
    alerts,
  }))
}

/** In registration order. The UDI below each name is dropped. */
export function readInstances(seen: Seen): Instance[] | undefined {
  const rows = readList(seen, {
    name: 'Name',
    productType: 'Product Type',
    lastContact: 'Last Contact',
    alerts: 'Alerts',
    actions: 'Actions',
  })
  return rows?.map(({ name, productType, lastContact, alerts }) => ({
    name: name.replace(/ UDI_.*/, ''),
    productType,
    lastContact,
    alerts,
  }))
}

/** Creates a token with the form, and finds it in the list by its description. */
export async function newToken(reader: PageReader, description: string, signal: AbortSignal): Promise<string> {
  await reader.fill('Description', description, signal)
  await send(reader, 'New Token', signal)
  const tokens = await reader.until(
    'the list of tokens',
    seen =>
      readList(seen, {
        token: 'Token',
        expires: 'Expiration Date',
        uses: 'Uses',
        description: 'Description',
        by: 'Created By',
      }),
    signal,
  )
  const token = tokens.find(row => row.description === description)?.token
  if (!token) throw new NoPage(`the page lists no token ${description} after it was created`)
  return token
}

function count(text: string): number {
  if (!/^[+-]?\d[\d,]*$/.test(text)) throw new Unreadable(`the page shows ${JSON.stringify(text)} instead of a count`)
  return Number(text.replaceAll(',', ''))
}
