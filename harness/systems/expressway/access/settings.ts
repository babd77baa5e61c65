// Reads and changes a peer's settings. Test data goes on the registration deny list, which all peers share and where an
// unused name is harmless.
import type { NodeLike } from '../../../cluster.ts'
import type { ContentField } from '../../../workload/content.ts'
import { Refused, type ExpresswayConsole } from './console.ts'
import type { Setting } from '../parse/xconfiguration.ts'
import { nodeAt } from '../peers.ts'
import type { ExpresswayTarget } from '../target.ts'
import { Unreadable } from '../../../unreadable.ts'
import { clusterSettings, type ListedPeer } from '../facts/cluster-settings.ts'
import { wordingFor, type ExpresswayWording } from '../labels.ts'
import { plain } from '../parse/wording.ts'
import { quoted } from '../../transcripts/transcript.ts'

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
  const answer = await console.enter(
    node,
    `xCommand DenyListAdd PatternString: "${name}" PatternType: "Exact" Description: "${description}"`,
    signal,
  )
  // If the result has another word than OK, only the list shows whether it was added.
  if (!/\(status\s*=(?!\s*OK\))/i.test(answer)) return
  if (!(await deniedOn(console, node, signal)).some(entry => entry.name === name))
    throw new Unreadable(`${name} is not on the deny list after the answer ${quoted(answer.trim())}`)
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
  const entries = await console.settings(node, `${element} ${id}`, signal).then(
    settings => deniedIn(settings, console.words),
    (error: unknown) => {
      if (error instanceof Refused) return deniedOn(console, node, signal)
      throw error
    },
  )
  return entries.find(entry => entry.id === id)?.name
}

/** Reads a peer's registration deny list from its console. */
export async function deniedOn(
  console: ExpresswayConsole,
  node: NodeLike,
  signal?: AbortSignal,
): Promise<DeniedName[]> {
  const settings = await console.settings(node, element, signal).catch(async (error: unknown) => {
    if (!(error instanceof Refused)) throw error
    // The console may reject an empty list, but never its parent element.
    const all = await console.settings(node, 'Registration', signal)
    return all.filter(({ path }) => plain(path.join(' ')).startsWith(plain(element)))
  })
  return deniedIn(settings, console.words)
}

/** Throws `Unreadable` if the list has values, but none of them is a name. */
function deniedIn(settings: Setting[], words: ExpresswayWording = wordingFor({})): DeniedName[] {
  const fields = settings.flatMap(({ path, value }) => {
    const [, id, field = ''] = /^\D+ (\d+) (.+)$/.exec(path.join(' ')) ?? []
    return id === undefined ? [] : { id, field: plain(field), value }
  })
  // A label in the target file may be meant only for the web UI.
  const called = (label: 'patternString' | 'description') =>
    fields.filter(({ field }) => [...words[label], ...wordingFor({})[label]].map(plain).includes(field))
  const [names, descriptions] = [
    called('patternString'),
    new Map(called('description').map(one => [one.id, one.value])),
  ]
  const other = fields.find(({ value }) => value !== '')
  if (names.length === 0 && other)
    throw new Unreadable(
      `the entries of the deny list have no ${words.patternString[0]}. Set \`patternString\` under \`labels\`.`,
    )
  return names.map(({ id, value: name }) => ({ id, name, description: descriptions.get(id) ?? '' }))
}

/** Where the XML API has the deny list. */
export const deniedLocation = '/Configuration/Registration/DenyList'

/** The peer list and the primary's number. A part that is unreadable throws `Unreadable` when it is used. */
export function clusterSettingsOn(
  console: ExpresswayConsole,
  node: NodeLike,
  signal?: AbortSignal,
): Promise<{ peers: ListedPeer[]; primary: number }> {
  return console.facts(node, 'xConfiguration Alternates', clusterSettings, signal)
}

/** The address of the configuration primary, according to one peer. */
export function primaryAddress({ peers, primary }: { peers: ListedPeer[]; primary: number }): string | undefined {
  return peers.find(({ number }) => number === primary)?.address
}

/** The configuration primary, according to the first peer that answers. Rejects if none does. */
export async function primaryOf(
  console: ExpresswayConsole,
  target: ExpresswayTarget,
  signal?: AbortSignal,
): Promise<string> {
  const failures: Error[] = []
  for (const { name } of target.nodes)
    try {
      const address = primaryAddress(await clusterSettingsOn(console, name, signal))
      const node = address === undefined ? undefined : nodeAt(address, target)
      if (node !== undefined) return node
      failures.push(new Error(`the primary of ${name} is ${address ?? 'not set'}, which matches no node of the target`))
    } catch (error) {
      failures.push(error as Error)
    }
  throw (
    failures.find(error => error instanceof Unreadable) ??
    new Error(`no peer reports the configuration primary: ${failures.map(({ message }) => message).join('; ')}`)
  )
}
