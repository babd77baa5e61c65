// Submits SSM's forms and menu actions, and reports the errors that the page shows.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen, TextPattern } from '../../../../access/browser/page-query.ts'
import { NoPage } from '../../../../access/browser/tab.ts'

/** A write may have to wait for a lost standby. This is the `writeStall` limit plus slack. */
const answeredWithin = '25s'

/** Rejects with NoPage and the page's error text if the product refuses. */
export async function send(reader: PageReader, button: TextPattern, signal: AbortSignal): Promise<Seen> {
  const seen = await reader.send(button, signal, { answeredWithin })
  const complaints = seen.told('alert')
  if (complaints.length > 0) throw new NoPage(`the page says: ${complaints.join('; ')}`)
  return seen
}

/** Opens a row's Actions menu and chooses an entry. */
export async function choose(reader: PageReader, row: string, action: TextPattern, signal: AbortSignal): Promise<void> {
  // The label may be followed by a dropdown arrow.
  await reader.press(/Actions\W*/, signal, { beside: row })
  await send(reader, action, signal)
}

/** Like `choose`, for an entry that opens a dialog. */
export async function openMenu(
  reader: PageReader,
  row: string,
  action: TextPattern,
  signal: AbortSignal,
): Promise<void> {
  await reader.press(/Actions\W*/, signal, { beside: row })
  await reader.press(action, signal)
}
