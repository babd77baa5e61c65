// Reads and writes the file of a saved check. It may come from a stranger, so it is only ever data.
import { z } from 'zod'
import type { Phrase } from '../../../harness/access/browser/phrases.ts'
import { systems } from '../../../harness/systems/index.ts'
import { decoded } from '../../../harness/text/saved-text.ts'
import { oneLine, withControlsEscaped } from '../../../reports/redact.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { readLimited } from '../../input/source.ts'
import { withCurrentCommands } from './earlier-commands.ts'

export const format = 1
/** GitHub takes attachments of up to 25 MB. */
export const sizeLimitBytes = 16 * 1024 * 1024

const phrase = z.object({
  text: z.string(),
  role: z.string(),
  name: z.string().optional(),
  box: z.tuple([z.number(), z.number(), z.number(), z.number()]),
  path: z.string().regex(/^[\d.]*$/),
  ref: z.string().optional(),
  url: z.string().optional(),
  told: z.enum(['alert', 'status']).optional(),
})

const exchange = z.object({
  /** the test or reading that asked */
  during: z.string().optional(),
  at: z.string(),
  ask: z.string(),
  only: z.string().optional(),
  answer: z.unknown().optional(),
  /** the place in `pages` of what the browser showed afterwards */
  page: z.int().nonnegative().optional(),
  error: z.object({ name: z.string(), message: z.string(), kind: z.string().optional() }).optional(),
  /** how often in a row it got this answer */
  times: z.int().min(1).max(100_000).optional(),
})

const nodes = z.array(z.looseObject({ name: z.string() })).max(1000)

const savedCheck = z.object({
  format: z.literal(format),
  haywire: z.string(),
  savedAt: z.string(),
  /** the name of the target file */
  file: z.string(),
  printed: z.array(z.string()),
  ending: z.object({ code: z.literal(Object.values(exitCodes)), message: z.string() }),
  target: z.looseObject({ name: z.string(), system: z.enum(Object.keys(systems)), nodes }),
  /** the keys of the target that Haywire completed on the cluster; absent if it did not get that far */
  found: z.looseObject({ system: z.never().optional(), nodes: nodes.optional() }).optional(),
  mark: z.uuid(),
  exchanges: z.array(exchange).transform(withCurrentCommands),
  pages: z.array(z.array(phrase)),
})

export type SavedCheck = z.infer<typeof savedCheck>
export type Exchange = z.infer<typeof exchange>
type SavedPhrase = z.infer<typeof phrase>

/** Throws ExitError 2. */
export function readSavedCheck(path: string): SavedCheck {
  const [text] = decoded(readLimited(path, sizeLimitBytes))
  const content = parsed(text, path)
  const { format: its, haywire } = Object(content) as Partial<Record<keyof SavedCheck, unknown>>
  if (typeof its === 'number' && its > format)
    throw new ExitError(
      exitCodes.usage,
      `${path} has format ${its}, and this Haywire reads format ${format}. ` +
        `Use Haywire ${oneLine(String(haywire)).slice(0, 20)} or later.`,
    )
  const { data, error } = savedCheck.safeParse(content)
  if (data) return data
  const [issue] = error.issues
  throw notSavedCheck(path, `${issue?.path.join('.') || 'its content'}: ${issue?.message}`)
}

export function notSavedCheck(path: string, why: string): ExitError {
  return new ExitError(
    exitCodes.usage,
    `${path} is not a file of \`target check --save\`, or is damaged (${oneLine(why).slice(0, 200)})`,
  )
}

function parsed(text: string, path: string): unknown {
  try {
    return JSON.parse(text, (_, value: unknown) => {
      const { $lines } = Object(value) as { $lines?: unknown }
      return Array.isArray($lines) ? $lines.join('\n') : value
    })
  } catch (error) {
    throw notSavedCheck(path, (error as Error).message)
  }
}

/** Leaves out the longest answers, and every other answer to their questions, until the file can be read again. */
export function savedCheckText(
  saved: SavedCheck,
  limitBytes: number = sizeLimitBytes,
): { text: string; leftOut: number } {
  const text = readableText(saved)
  const excess = Buffer.byteLength(text) - limitBytes
  if (excess <= 0 || saved.exchanges.length === 0) return { text, leftOut: 0 }
  const sized = [...Map.groupBy(saved.exchanges, ({ at, ask }) => `${at}\n${ask}`).values()].map(same => ({
    same,
    size: Buffer.byteLength(readableText(same.map(exchange => [exchange, saved.pages[exchange.page ?? -1]]))),
  }))
  let freed = 0
  const dropped = new Set(
    sized
      .toSorted((a, b) => b.size - a.size)
      .flatMap(({ same, size }) => ((freed += size) - size < excess ? same : [])),
  )
  const exchanges = saved.exchanges.filter(exchange => !dropped.has(exchange))
  const pages = saved.pages.map((page, place) => (exchanges.some(exchange => exchange.page === place) ? page : []))
  const rest = savedCheckText({ ...saved, exchanges, pages }, limitBytes)
  return { ...rest, leftOut: rest.leftOut + dropped.size }
}

/** JSON for people to review: a text of several lines is a list of them, and whatever is short takes one line. */
function readableText(data: object): string {
  return `${withControlsEscaped(laidOut(JSON.parse(JSON.stringify(data)), ''))}\n`
}

const lineLength = 240

function laidOut(value: unknown, indent: string): string {
  if (typeof value === 'string' && value.includes('\n')) return `{"$lines": ${laidOut(value.split('\n'), indent)}}`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const isList = Array.isArray(value)
  const parts = Object.entries(value).map(
    ([key, part]) => (isList ? '' : `${JSON.stringify(key)}: `) + laidOut(part, `${indent} `),
  )
  const [open, close] = isList ? '[]' : '{}'
  const line = `${open}${parts.join(', ')}${close}`
  if (line.length <= lineLength && !line.includes('\n')) return line
  return `${open}\n${parts.map(part => `${indent} ${part}`).join(',\n')}\n${indent}${close}`
}

/** References are renumbered, because the browser gives new ones to the same page. */
export function savedPage(phrases: readonly Phrase[]): SavedPhrase[] {
  const refs = [...new Set(phrases.map(({ ref }) => ref))]
  return phrases.map(({ text, role, box: { x, y, width, height }, path, ref, ...rest }) => ({
    text,
    role,
    ...rest,
    box: [x, y, width, height],
    path: path.join('.'),
    ...(ref !== undefined && { ref: String(refs.indexOf(ref)) }),
  }))
}

export function phrasesOf(page: SavedPhrase[]): Phrase[] {
  return page.map(({ box: [x, y, width, height], path, ...rest }) => ({
    ...rest,
    box: { x, y, width, height },
    path: path.split('.').map(Number),
  }))
}
