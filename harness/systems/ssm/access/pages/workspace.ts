// The admin workspace: the product's name and its tiles.
import type { Seen } from '../../../../access/browser/page-query.ts'
import { anyOf, usual, type SsmWord, type SsmWording } from '../../labels.ts'
import { placeOf } from '../../parse/wording.ts'

export interface WorkspacePage {
  /** Empty if the product has another name. */
  title: string
  /** The labels of all tiles, including inactive ones. */
  tiles: string[]
}

/** All documented tiles. A stand-alone server has no High Availability Status. */
export const tiles = [
  'accessManagement',
  'security',
  'accounts',
  'settings',
  'apiToolkit',
  'supportCenter',
  'highAvailability',
  'synchronization',
  'network',
  'users',
] as const satisfies SsmWord[]

/** This many tiles identify the workspace. Which ones appear depends on the release and the user's role. */
const enough = 3

export function isWorkspace(seen: Seen, wording: SsmWording = usual): boolean {
  return tilesOn(seen, wording).length >= enough
}

/** Returns the page in the documented wording; undefined for another page. */
export function readWorkspace(seen: Seen, wording: SsmWording = usual): WorkspacePage | undefined {
  if (!isWorkspace(seen, wording)) return undefined
  const isNamed = seen.phrases.some(({ text }) => wording.product.some(name => placeOf(name, text) >= 0))
  return { title: isNamed ? usual.product[0] : '', tiles: tilesOn(seen, wording) }
}

function tilesOn(seen: Seen, wording: SsmWording): string[] {
  return tiles.flatMap(tile => (seen.shows(anyOf(wording[tile])) ? usual[tile][0] : []))
}
