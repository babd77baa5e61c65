// Compares two readings of the local accounts. Products and schedules keep working during a run, so a difference that
// their activity may explain is a doubt, not a loss.
import type { Instance, Licence } from '../../access/pages/licensing.ts'
import { timeOf } from '../../access/pages/synchronization.ts'
import { attemptToRead, Unreadable } from '../../../../unreadable.ts'

export interface Contents {
  instances: Instance[]
  licences: Licence[]
}

export interface AccountInventory extends Contents {
  name: string
  status: string
  /** the time of its last synchronization; `--` if there was none */
  synchronized: string
}

/** The local accounts, each with its product instances and licences, as `licensing.inventory.read()` returns them. */
export type Inventory = AccountInventory[]

export interface Comparison {
  /** what is missing or wrong */
  lost: string[]
  /** why the readings prove nothing */
  doubts: string[]
}

export const nothingToCompare =
  'no local account has a product instance that uses a licence, so there is nothing to lose'

export function usesLicences({ instances, licences }: AccountInventory): boolean {
  return instances.length > 0 && licences.some(({ inUse }) => inUse > 0)
}

export function compareInventories(before: Inventory, after: Inventory): Comparison {
  const all = before.map((was): Comparison => {
    const is = after.find(({ name }) => name === was.name)
    if (!is) return { lost: [`the account ${was.name} is not listed`], doubts: [] }
    const { lost, doubts } = compareAccount(was, is)
    return { lost: lost.map(text => `${was.name}: ${text}`), doubts: doubts.map(text => `${was.name}: ${text}`) }
  })
  return {
    lost: all.flatMap(({ lost }) => lost),
    doubts: [...(before.some(usesLicences) ? [] : [nothingToCompare]), ...all.flatMap(({ doubts }) => doubts)],
  }
}

/** The names of the instances that registered or reported between two readings. */
export function contactedBetween(was: Contents, is: Contents): string[] {
  return is.instances
    .filter(({ name, lastContact }) =>
      was.instances.every(old => old.name !== name || mayBeLater(lastContact, old.lastContact)),
    )
    .map(({ name }) => name)
}

export function totalInUse({ licences }: Contents): number {
  return licences.reduce((sum, { inUse }) => sum + inUse, 0)
}

/** Whether a time on a page is later than another, which may be `--`. Throws `Unreadable` for an unknown format. */
export function isLater(stamp: string, than: string): boolean {
  const unknown = [stamp, than].find(time => /\d/.test(time) && Number.isNaN(timeOf(time)))
  if (unknown !== undefined && stamp !== than)
    throw new Unreadable(`Haywire does not know the format of the time ${JSON.stringify(unknown)}`)
  return timeOf(stamp) > (timeOf(than) || 0)
}

/** `Lab: 2 instances, 40 licences in use, synchronized 2021-Jun-20 18:39:00` */
export function describeInventory(inventory: Inventory): string {
  const lines = inventory.map(
    account =>
      `${account.name}: ${account.instances.length} instances, ${totalInUse(account)} licences in use, ` +
      `synchronized ${account.synchronized}`,
  )
  return lines.join('; ') || 'no local account'
}

function compareAccount(was: AccountInventory, is: AccountInventory): Comparison {
  const found: Comparison = { lost: [], doubts: [] }
  const compareTimes = (what: string, before: string, now: string): void => {
    const wentBack = attemptToRead(() => now !== before && !isLater(now, before))
    const change = `${what} was ${before} and is ${now}`
    if (wentBack instanceof Unreadable) found.doubts.push(`${change}, in a format that Haywire does not know`)
    else if (wentBack) found.lost.push(change)
  }
  for (const name of new Set(was.instances.map(instance => instance.name))) {
    const [before, now] = [contactsIn(was, name), contactsIn(is, name)]
    if (now.length === 0) found.lost.push(`the instance ${name} is not listed`)
    else if (now.length !== before.length)
      found.lost.push(`the instance ${name} was listed ${before.length} times and is ${now.length} times`)
    else
      for (const [index, contact] of before.entries())
        compareTimes(`the last contact of ${name}`, contact, now[index] ?? '')
  }
  if (is.status !== was.status) found.lost.push(`its status was ${was.status} and is ${is.status}`)
  compareTimes('the last synchronization', was.synchronized, is.synchronized)
  const [contacted] = contactedBetween(was, is)
  const counts = [
    { count: 'inUse', called: 'in use', cause: contacted && `${contacted} reported` },
    {
      count: 'purchased',
      called: 'purchased',
      cause: mayBeLater(is.synchronized, was.synchronized) && 'it synchronized',
    },
  ] as const
  for (const licence of new Set([...was.licences, ...is.licences].map(({ license }) => license)))
    for (const { count, called, cause } of counts) {
      const [from, to] = [was, is].map(({ licences }) =>
        licences.reduce((sum, row) => sum + (row.license === licence ? row[count] : 0), 0),
      )
      if (from === to) continue
      const change = `${licence}: ${from} ${called} before, ${to} now`
      if (cause) found.doubts.push(`${change}, but ${cause} meanwhile`)
      else found.lost.push(change)
    }
  return found
}

/** Names need not be unique, so the instances of each name are paired in the order of their last contact. */
function contactsIn({ instances }: Contents, name: string): string[] {
  return instances
    .flatMap(instance => (instance.name === name ? [instance.lastContact] : []))
    .toSorted((a, b) => (timeOf(b) || 0) - (timeOf(a) || 0))
}

function mayBeLater(stamp: string, than: string): boolean {
  return attemptToRead(() => isLater(stamp, than)) !== false
}
