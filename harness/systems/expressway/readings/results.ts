// Turns what the console, the web UI and the APIs show into results of the same form.
import type { ReadingResult } from '../../contract/reading.ts'
import { nodeAt } from '../peers.ts'
import { deniedOn } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'
import type { Parts } from './kind.ts'

export function busyResult(peers: string[], target: ExpresswayTarget): ReadingResult {
  const working = peers.flatMap(peer => nodeAt(peer, target) ?? [])
  return { told: `on ${working.length} peers`, working }
}

/** Another view of the deny list must have each entry that the console lists both before and after it. */
export async function likeTheConsole(
  { node, console, signal }: Parts,
  read: (names: string[]) => Promise<string[]>,
): Promise<ReadingResult> {
  const listed = async (): Promise<string[]> => (await deniedOn(console, node, signal)).map(({ name }) => name)
  const before = await listed()
  const shown = await read(before)
  const [missing] = new Set(before).intersection(new Set(await listed())).difference(new Set(shown))
  const differs = `it does not list ${missing}, but the console does`
  return { ...listResult(shown), ...(missing !== undefined && { differs, contradiction: differs }) }
}

export function oneFact(name: string, value: string): ReadingResult {
  return { told: value, facts: { [name]: value } }
}

export function alarmsResult(alarms: string[]): ReadingResult {
  return { told: alarms.join(', ') || 'none', facts: { alarms: alarms.join('\n') } }
}

export function listResult(names: string[]): ReadingResult {
  return { told: `${names.length} entries`, facts: { entries: names.join('\n') } }
}

export function peersResult(
  peers: Record<string, boolean>,
  own: string,
  { alone, nodes }: ExpresswayTarget,
): ReadingResult & { working: string[] } {
  const others = Object.keys(peers).filter(peer => peer !== own)
  const unknown = alone ? [] : nodes.flatMap(({ name }) => (name === own || name in peers ? [] : [name]))
  const told = others.map(peer => `${peer} ${peers[peer] ? 'connected' : 'not connected'}`).join(', ') || 'no peers'
  return {
    told,
    ...(unknown.length > 0
      ? { differs: `it does not list ${unknown.join(' and ')}; it lists ${others.join(', ') || 'no peers'}` }
      : {}),
    facts: Object.fromEntries(others.map(peer => [peer, peers[peer] ? 'in touch' : 'out of touch'])),
    working: others.filter(peer => peers[peer]),
  }
}
