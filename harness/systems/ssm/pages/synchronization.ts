// The Synchronization window: each account's last synchronization with Cisco Software Central, its result, and when the
// next is due.
import type { PageReader } from '../../../access/page-reader.ts'
import type { Seen } from '../../../access/seen.ts'
import { choose, send } from './form.ts'
import { readList } from './table.ts'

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
  return rows?.map(({ actions: _, ...row }) => row)
}

export function readSchedules(seen: Seen): Schedule[] | undefined {
  return readList(seen, { name: 'Name', frequency: 'Frequency', next: 'Next Synchronization' })
}

/** Starts a synchronization from the row's menu without waiting for it. */
export function synchronize(reader: PageReader, account: string, signal: AbortSignal): Promise<void> {
  return choose(reader, account, 'Synchronize', signal)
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
  return months.includes(month)
    ? Date.parse(`${year}-${String(months.indexOf(month) + 1).padStart(2, '0')}-${day}T${time}Z`)
    : NaN
}
