// The Synchronization window: each account's last synchronization with Cisco Software Central, its result, and when the
// next is due.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import { NoPage } from '../../../../access/browser/tab.ts'
import { NotObserved } from '../../../../time/eventually.ts'
import { anyOf } from '../../labels.ts'
import { choose, openMenu, send } from './form.ts'
import { pagesOf, type OpenWindow, type PagedList } from './paged.ts'
import { readList } from './table.ts'
import { among } from '../../parse/wording.ts'

export interface Synchronization {
  name: string
  satellite: string
  /** `2021-Jun-20 18:39:00`, UTC; `--` before the first */
  last: string
  due: string
  alert: string
}

export interface Schedule {
  name: string
  frequency: string
  next: string
}

export const successful = 'Synchronization Successful'
const alerts = [successful, 'Synchronization Failed', 'Synchronization In Progress']

export const synchronization = ['Synchronization']
export const schedules = ['Synchronization', 'Schedules']

export function readSynchronizations(seen: Seen): Synchronization[] | undefined {
  const rows = readList(seen, {
    name: 'Name',
    satellite: 'Satellite Name',
    last: 'Last Synchronization',
    due: 'Synchronization Due',
    alert: 'Alerts',
    actions: 'Actions',
  })
  return rows?.map(({ actions: _, ...row }) => ({ ...row, alert: among(row.alert, alerts) ?? row.alert }))
}

export const synchronizations: PagedList<Synchronization> = {
  called: 'the synchronizations',
  read: readSynchronizations,
}

export function readSchedules(seen: Seen): Schedule[] | undefined {
  return readList(seen, { name: 'Name', frequency: 'Frequency', next: 'Next Synchronization' })
}

/** Starts a synchronization from the row's menu without waiting for it. */
export function synchronize(reader: PageReader, account: string, signal: AbortSignal): Promise<void> {
  return choose(reader, account, 'Synchronize', signal)
}

/** SSM asks Cisco whether its access token is still valid before it asks for a login. */
const ciscoAnswersWithin = '30s'

/**
 * Starts a standard synchronization, and returns the time and alert of the previous one. SSM asks for a Cisco login if
 * its access token has expired (Cisco Community, article 4167182). Without `login`, nothing is started then. A login is
 * sent once.
 */
export async function synchronizeNow(
  account: string,
  login: { username: string; password: string } | undefined,
  window: OpenWindow,
): Promise<{ last: string; alert: string; started: boolean }> {
  const { words, signal } = window
  const reader = window.reader.within(ciscoAnswersWithin)
  const { last, alert } = await showRow(account, window)
  await openMenu(reader, account, anyOf(words.synchronizeNow), signal)
  const asksForLogin = (seen: Seen): boolean => seen.field(anyOf(words.password)) !== undefined
  const hasBegun = (seen: Seen): boolean =>
    readSynchronizations(seen)?.some(row => row.name === account && (row.last !== last || row.alert !== alert)) ?? false
  // The list need not refresh itself, so it may stay as it was.
  const asks = await reader
    .until(
      'a login form or a synchronization',
      seen => asksForLogin(seen) || (hasBegun(seen) ? false : undefined),
      signal,
    )
    .catch((error: unknown) => (error instanceof NotObserved ? false : Promise.reject(error as Error)))
  if (!asks || !login) return { last, alert, started: !asks }
  await reader.fill(anyOf(words.ciscoUser), login.username, signal)
  await reader.fill(anyOf(words.password), login.password, signal)
  await send(reader, anyOf(words.ciscoLogIn), signal)
  await reader.until('SSM accepts the Cisco login', seen => !asksForLogin(seen) || undefined, signal)
  return { last, alert, started: true }
}

/** Turns to the page that has this account. */
async function showRow(account: string, window: OpenWindow): Promise<Synchronization> {
  for await (const rows of pagesOf(synchronizations, window)) {
    const row = rows.find(({ name }) => name === account)
    if (row) return row
  }
  throw new NoPage(`Synchronization does not list ${account}`)
}

/** `next` in UTC. */
export async function schedule(
  reader: PageReader,
  { account, everyDays, next }: { account: string; everyDays: number; next: Date },
  signal: AbortSignal,
): Promise<void> {
  await reader.fill('Account', account, signal)
  await reader.fill('Every (days)', String(everyDays), signal)
  await reader.fill('Next Synchronization (UTC)', next.toISOString().slice(0, 19).replace('T', ' '), signal)
  await send(reader, 'Save', signal)
}

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Parses one of SSM's timestamps to epoch milliseconds; NaN if it is invalid. */
export function timeOf(stamp: string): number {
  const [, year, month = '', day, time] = /^(\d{4})-(\w{3})-(\d\d) (\d\d:\d\d:\d\d)$/.exec(stamp) ?? []
  const known = among(month, months)
  return known ? Date.parse(`${year}-${String(months.indexOf(known) + 1).padStart(2, '0')}-${day}T${time}Z`) : NaN
}
