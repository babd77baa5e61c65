// Reads and changes a peer's settings. Test data goes on the registration deny list, which all peers share and where an
// unused name is harmless.
import type { NodeLike } from '../../../cluster.ts'
import type { ContentField } from '../../../workload/content.ts'
import { Refused, type ExpresswayConsole } from './console.ts'
import type { Setting } from '../parse/xconfiguration.ts'
import { nodeAt } from '../peers.ts'
import type { ExpresswayTarget } from '../target.ts'

/** The maximum length of a deny list name, in characters. */
export const longestName = 60
/** "Each list can contain up to 2,500 entries": Administrator Guide, Configuring the registration deny list. */
export const mostDenied = 2500

/**
 * The VCS Administrator Guide X8.1.1 ("Configuring the registration Deny List") only calls an entry's description
 * "free-form". The length and the characters here are a cautious assumption that no real system has confirmed.
 */
export const descriptionField: ContentField = { longest: 64, excluded: /[^\w=+@,.!-]/ }

const element = 'Registration DenyList'

interface DeniedName {
  /** the number by which the console deletes it; any deletion may renumber the entries */
  id: string
  name: string
  description: string
}

export async function deny(
  console: ExpresswayConsole,
  node: NodeLike,
  name: string,
  signal?: AbortSignal,
  description = 'Haywire, may be deleted',
): Promise<void> {
  await console.enter(
    node,
    `xCommand DenyListAdd PatternString: "${name}" PatternType: "Exact" Description: "${description}"`,
    signal,
  )
}

/**
 * Removes the names that are `ours`, and returns how many it found and how many are left. The product may renumber the
 * list after a deletion and administrators may change it, so each entry is read again just before it is deleted. Stops
 * after a round that removes nothing.
 */
export async function allow(
  console: ExpresswayConsole,
  node: NodeLike,
  ours: (name: string) => boolean,
  signal?: AbortSignal,
  gone?: () => void,
): Promise<{ found: number; left: number }> {
  const listed = async (): Promise<DeniedName[]> =>
    (await deniedOn(console, node, signal)).filter(({ name }) => ours(name))
  let entries = await listed()
  const found = entries.length
  for (let before = Infinity; entries.length > 0 && entries.length < before; entries = await listed()) {
    before = entries.length
    // Delete from the end, so that earlier entries keep their numbers if the list is renumbered.
    for (const { id, name } of entries.toSorted((a, b) => Number(b.id) - Number(a.id))) {
      if ((await nameAt(console, node, id, signal)) !== name) break
      await console.enter(node, `xCommand DenyListDelete DenyListId: ${id}`, signal)
      gone?.()
    }
  }
  return { found, left: entries.length }
}

/** Reads only this entry, because the list may be long. */
async function nameAt(
  console: ExpresswayConsole,
  node: NodeLike,
  id: string,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  const entries = await console.settings(node, `${element} ${id}`, signal).then(deniedIn, (error: unknown) => {
    if (error instanceof Refused) return deniedOn(console, node, signal)
    throw error
  })
  return entries.find(entry => entry.id === id)?.name
}

/** Reads a peer's registration deny list from its console. */
export async function deniedOn(
  console: ExpresswayConsole,
  node: NodeLike,
  signal?: AbortSignal,
): Promise<DeniedName[]> {
  const settings = await console.settings(node, element, signal).catch((error: unknown) => {
    if (!(error instanceof Refused)) throw error
    // The console may reject an empty list, but never its parent element.
    return console.settings(node, 'Registration', signal)
  })
  return deniedIn(settings)
}

function deniedIn(settings: Setting[]): DeniedName[] {
  const byId = (field: string): [id: string, value: string][] => {
    const place = new RegExp(`^registration denylist (\\d+) ${field}$`, 'i')
    return settings.flatMap(({ path, value }) => {
      const id = place.exec(path.join(' '))?.[1]
      return id === undefined ? [] : [[id, value]]
    })
  }
  const descriptions = new Map(byId('description'))
  return byId('pattern string').map(([id, name]) => ({ id, name, description: descriptions.get(id) ?? '' }))
}

/** Where the XML API has the deny list. */
export const deniedLocation = '/Configuration/Registration/DenyList'

/** The peer addresses that are set in `xConfiguration Alternates`. */
export function peerAddresses(settings: Setting[]): { number: number; address: string }[] {
  return settings.flatMap(({ path, value }) => {
    const [, number] = /^alternates (?:peer )?(\d) (?:peer )?address$/i.exec(path.join(' ')) ?? []
    return number === undefined || value === '' ? [] : [{ number: Number(number), address: value }]
  })
}

/** The primary's number in `xConfiguration Alternates`. Before X14 it was called the master. */
export function primaryNumber(settings: Setting[]): number | undefined {
  const found = settings.find(({ path }) => /^alternates configuration(primary|master)$/i.test(path.join(' ')))
  return found && Number(found.value)
}

/** The configuration primary, according to the first peer that answers. Rejects if none does. */
export async function primaryOf(
  console: ExpresswayConsole,
  target: ExpresswayTarget,
  signal?: AbortSignal,
): Promise<string> {
  const failures: string[] = []
  for (const { name } of target.nodes) {
    const settings = await console.settings(name, 'Alternates', signal).catch((error: unknown) => {
      failures.push((error as Error).message)
      return []
    })
    const wanted = primaryNumber(settings)
    const address = peerAddresses(settings).find(({ number }) => number === wanted)?.address
    const node = address === undefined ? undefined : nodeAt(address, target)
    if (node !== undefined) return node
    if (settings.length > 0)
      failures.push(`the primary of ${name} is ${address ?? 'not set'}, which matches no node of the target`)
  }
  throw new Error(`no peer reports the configuration primary: ${failures.join('; ')}`)
}
