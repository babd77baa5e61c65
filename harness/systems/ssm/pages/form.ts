// What is sent by the product's forms and menus, and what it then complains of.
import type { PageReader } from '../../../access/page-reader.ts'
import type { Seen, TextPattern } from '../../../access/seen.ts'
import { NoPage } from '../../../access/tab.ts'

/** What is written may have to wait for a standby that has gone: limits.ts says for how long at most, with slack. */
const answeredWithin = '25s'

/** Rejects with NoPage, and what the page says, when the product says no. */
export async function send(reader: PageReader, button: TextPattern, signal: AbortSignal): Promise<Seen> {
  const seen = await reader.send(button, signal, { answeredWithin })
  const complaints = seen.told('alert')
  if (complaints.length > 0) throw new NoPage(`the page says: ${complaints.join('; ')}`)
  return seen
}

/** Opens the menu of the row that is about that, and chooses. */
export async function choose(reader: PageReader, row: string, action: TextPattern, signal: AbortSignal): Promise<void> {
  // With a mark behind the word that it opens.
  await reader.press(/Actions\W*/, signal, { beside: row })
  await send(reader, action, signal)
}

/** The same where the entry asks something first. */
export async function openMenu(
  reader: PageReader,
  row: string,
  action: TextPattern,
  signal: AbortSignal,
): Promise<void> {
  await reader.press(/Actions\W*/, signal, { beside: row })
  await reader.press(action, signal)
}
