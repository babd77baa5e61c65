// The Network Interface tab of the Network window: the interface, its state, and whether it can be edited.
import type { Seen } from '../../../../access/browser/page-query.ts'
import type { Way } from '../gui.ts'
import { anyOf, patternOf, usual, words, type SsmWording } from '../../labels.ts'

export interface NetworkPage {
  interface: string
  /** `Connected`, `Disconnected` */
  state: string
  /** `View Interface` while HA is active, `Edit Interface` on a stand-alone server */
  link: string
  tabs: string[]
}

export const networkInterface: Way = [words.network.is, words.networkInterface.is]

/** Returns the page in the documented wording; undefined for another page. */
export function readNetworkPage(seen: Seen, wording: SsmWording = usual): NetworkPage | undefined {
  const link = (['viewInterface', 'editInterface'] as const).find(key => seen.shows(anyOf(wording[key])))
  const text = seen.phrases.map(({ text }) => text).join(' ')
  const state = (['disconnected', 'connected'] as const).find(key => on(text, wording[key]))
  const name = state && on(text, wording[state])
  if (!link || !name) return undefined
  const tabs = (['general', 'networkInterface', 'proxy'] as const).filter(tab => seen.shows(anyOf(wording[tab])))
  return { interface: name, state: usual[state][0], link: usual[link][0], tabs: tabs.map(tab => usual[tab][0]) }
}

/** `ens192 Connected` */
function on(text: string, state: readonly string[]): string | undefined {
  return new RegExp(String.raw`(\S+?):? ${patternOf(state)}\b(?! Users)`, 'i').exec(text)?.[1]
}
