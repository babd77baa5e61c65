// What makes a book provable. book.json holds the record: each file of the runs with its hash, and the hash of the book's
// own text. The record's hash is the seal. It is printed on every page, so that signed paper vouches for all of that.
//
//   evidence, text of book.html → record → seal → pages → book.pdf → signature of seal and PDF
import { createHash, createPublicKey, sign, verify, type KeyObject } from 'node:crypto'
import { z } from 'zod'
import { sha256 } from './evidence-list.ts'

const hash = z.string().regex(/^[0-9a-f]{64}$/)
/** Names nothing outside the folder that it is taken from. */
const inside = z
  .string()
  .refine(path => path !== '' && !path.includes('\0') && path.split('/').every(part => !['', '.', '..'].includes(part)))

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
        files: z.array(z.strictObject({ path: inside, bytes: z.number(), sha256: hash })),
      }),
    ),
    /** of book.html without the seal in it */
    text: hash,
  }),
  pdf: hash.nullable(),
  signature: z.strictObject({ publicKey: z.string(), value: z.string() }).optional(),
})

export type Sealed = z.infer<typeof sealedSchema>
export type Record = Sealed['record']

/**
 * They stand for the seal until it is known. No text of a node can hold them, since `<` in it is escaped: on the page for
 * signatures the whole seal, on every page its beginning.
 */
export const places = { whole: '<!--seal-->', short: '<!--short seal-->' }

export function digestOfRecord(record: Record): string {
  return sha256(JSON.stringify(record))
}

/** For people who compare it: in groups of eight. */
export function grouped(seal: string): string {
  return seal.replaceAll(/.{8}(?=.)/g, '$& ')
}

function shortened(seal: string): string {
  return `#${seal.slice(0, 12)}`
}

export function withDigest(page: string, seal: string): string {
  return page.replaceAll(places.whole, grouped(seal)).replaceAll(places.short, shortened(seal))
}

/** The text that the record has the hash of; undefined where the page does not carry that seal. */
export function withoutDigest(page: string, seal: string): string | undefined {
  if (!page.includes(grouped(seal)) || page.includes(places.whole) || page.includes(places.short)) return undefined
  return page.replaceAll(grouped(seal), places.whole).replaceAll(shortened(seal), places.short)
}

/** What is signed, in a form that openssl can check, too. */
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
