// Makes an acceptance report verifiable. book.json holds the record: the hash of each file of the runs, and the hash of
// the report's text. The record's hash is the digest. It is printed on every page, so signed paper vouches for it all.
//
//   evidence, annex, text of book.html → record → digest → pages → book.pdf → signature of digest and PDF
import { createHash, createPublicKey, sign, verify, type KeyObject } from 'node:crypto'
import { z } from 'zod'
import { sha256 } from './evidence-list.ts'

const hash = z.string().regex(/^[0-9a-f]{64}$/)
/** A relative path that cannot leave its folder. */
const inside = z
  .string()
  .refine(path => path !== '' && !path.includes('\0') && path.split('/').every(part => !['', '.', '..'].includes(part)))

const file = z.strictObject({ path: inside, bytes: z.number(), sha256: hash })

export const sealedSchema = z.strictObject({
  record: z.strictObject({
    format: z.literal(1),
    document: z.string(),
    madeAt: z.string(),
    haywire: z.string(),
    decision: z.string(),
    twin: z.enum(['all', 'some', 'none']),
    runs: z.array(
      z.strictObject({
        path: inside,
        files: z.array(file),
      }),
    ),
    /** the hash of book.html with placeholders instead of the digest */
    text: hash,
    /** the files of the annex, beside book.html; older reports have their annex in book.html */
    annex: z.array(file.extend({ path: z.string().regex(/^annex[\w.-]*$/) })).optional(),
    /** the fingerprint of the key that signs, so that the digest reveals a removed or replaced signature */
    signer: hash.optional(),
  }),
  pdf: hash.nullable(),
  signature: z.strictObject({ publicKey: z.string(), value: z.string() }).optional(),
})

export type Sealed = z.infer<typeof sealedSchema>
export type Record = Sealed['record']

/**
 * Placeholders for the digest: in full on the signature page, and shortened on every page. Text from a node cannot
 * contain them, because its `<` is escaped. Stored records hash these strings, so they must never change.
 */
export const places = { whole: '<!--seal-->', short: '<!--short seal-->' }

export function digestOfRecord(record: Record): string {
  return sha256(JSON.stringify(record))
}

/** In groups of eight, for comparing by eye. */
export function grouped(seal: string): string {
  return seal.replaceAll(/.{8}(?=.)/g, '$& ')
}

function shortened(seal: string): string {
  return `#${seal.slice(0, 12)}`
}

export function withDigest(page: string, seal: string): string {
  return page.replaceAll(places.whole, grouped(seal)).replaceAll(places.short, shortened(seal))
}

/** The text that the record hashes, or undefined if the page does not carry that digest. */
export function withoutDigest(page: string, seal: string): string | undefined {
  if (!page.includes(grouped(seal)) || page.includes(places.whole) || page.includes(places.short)) return undefined
  return page.replaceAll(grouped(seal), places.whole).replaceAll(shortened(seal), places.short)
}

/** The signed text, which openssl can verify too. Stored signatures cover these exact words, so never change them. */
function signedText({ record, pdf }: Pick<Sealed, 'record' | 'pdf'>): Buffer {
  return Buffer.from(`haywire book ${digestOfRecord(record)} pdf ${pdf ?? 'none'}\n`)
}

export function signedBy(key: KeyObject, sealed: Pick<Sealed, 'record' | 'pdf'>): NonNullable<Sealed['signature']> {
  return {
    publicKey: createPublicKey(key).export({ type: 'spki', format: 'pem' }) as string,
    value: sign(null, signedText(sealed), key).toString('base64'),
  }
}

export function isSignedBy(key: KeyObject, sealed: Sealed): boolean {
  return (
    sealed.signature !== undefined &&
    key.asymmetricKeyType === 'ed25519' &&
    verify(null, signedText(sealed), key, Buffer.from(sealed.signature.value, 'base64'))
  )
}

/** SHA-256 of the public key: what `openssl pkey -pubout -outform DER | sha256sum` prints. */
export function fingerprint(key: KeyObject): string {
  const open = key.type === 'public' ? key : createPublicKey(key)
  return createHash('sha256')
    .update(open.export({ type: 'spki', format: 'der' }))
    .digest('hex')
}
