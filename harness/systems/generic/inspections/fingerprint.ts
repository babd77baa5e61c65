// Lets another process tell whether an `inSync` item is as it was, without keeping its lines in the journal.
import { randomUUID, scrypt } from 'node:crypto'
import { promisify } from 'node:util'
import { messageOf } from '../../../text/error-text.ts'
import type { SyncedItem } from '../../../sources/keys.ts'
import type { Place } from '../../../sources/placeholders.ts'
import type { Sources } from './sources.ts'
import { placeName, placesOf } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'

export interface Fingerprint {
  salt: string
  hash: string
}

export interface ItemReader {
  name: string
  item: SyncedItem
  sources: Sources
}

/** Call it while the nodes agree. Rejects if none of them can be read. */
export async function fingerprintOf(reader: ItemReader, signal: AbortSignal): Promise<Fingerprint> {
  const salt = randomUUID()
  for (const place of placesOf(reader.item, reader.sources.target.nodes)) {
    const hash = await hashAt(place, salt, reader, signal).catch(() => undefined)
    if (hash !== undefined) return { salt, hash }
  }
  throw new Error(`\`inSync.${reader.name}\` could not be read again, so its \`change\` is not made`)
}

/** The places that show something else, or cannot be read. */
export async function mismatchesOf(
  { salt, hash }: Fingerprint,
  reader: ItemReader,
  signal: AbortSignal,
): Promise<{ where: string; why: string; isRead: boolean }[]> {
  const { item, sources } = reader
  const found = await readEach(item, placesOf(item, sources.target.nodes), async place => {
    const where = placeName(item, place)
    return hashAt(place, salt, reader, signal).then(
      now => (now === hash ? [] : [{ where, why: 'does not show the original lines', isRead: true }]),
      (error: unknown) => [{ where, why: `could not be read (${sources.redacted(messageOf(error))})`, isRead: false }],
    )
  })
  signal.throwIfAborted()
  return found.flat()
}

/** The lines may contain a password, so they are hashed like one. */
async function hashAt(place: Place, salt: string, reader: ItemReader, signal: AbortSignal): Promise<string> {
  const { name, item, sources } = reader
  const { found, problem } = await sources.itemAt(name, item, place, signal)
  if (!found) throw new Error(problem)
  const hash = await promisify<string, string, number, Buffer>(scrypt)(found.text, salt, 8)
  return hash.toString('hex')
}
