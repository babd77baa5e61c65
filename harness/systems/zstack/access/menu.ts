// Navigates the web UI's menu, in which an entry may be collapsed under a parent entry.
import type { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen, TextPattern } from '../../../access/browser/page-query.ts'
import { anyOf, type ZstackWording } from '../labels.ts'

export interface MenuPlace {
  entry: TextPattern
  below: TextPattern
}

export function hostsPage({ hosts, hardware }: ZstackWording): MenuPlace {
  return { entry: anyOf(hosts), below: anyOf(hardware) }
}

/** True if the menu entry or its parent is visible, which also means that we are logged in. */
export function leadsTo({ entry, below }: MenuPlace, seen: Seen): boolean {
  return [entry, below].some(words => seen.button(words) !== undefined)
}

export async function open(reader: PageReader, { entry, below }: MenuPlace, signal: AbortSignal): Promise<void> {
  const menu = await reader.until(
    'the menu',
    seen => (seen.button(entry) ? entry : seen.button(below) ? below : undefined),
    signal,
  )
  await reader.press(menu, signal)
  if (menu === below) await reader.press(entry, signal)
}
