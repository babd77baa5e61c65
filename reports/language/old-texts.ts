// Recognizes the sentences of histories that were recorded before messages had ids. Never add to old-texts.json.
import type { Message, MessageValues } from '../../harness/message.ts'
import { readTable } from './language.ts'

/** Titles and reasons have separate patterns, because a loose pattern of one would match the other. */
export type OldTextKind = 'title' | 'reason'

/**
 * The id by the old English template. `{node}` stands for one word. `{When}`, with a capital letter, stands for several
 * words, which are looked up in turn; in the catalogues it is `{when}`.
 */
export const oldTexts: ReadonlyMap<string, string> = readTable('old-texts.json')

export function oldMessage(text: string, kind: OldTextKind): Message | undefined {
  const id = oldTexts.get(text)
  if (id !== undefined && !placeholder.test(text)) return { id, text }
  for (const { id, pattern } of patterns[kind]) {
    const groups = pattern.exec(text)?.groups
    if (groups) return { id, text, values: valuesOf(groups) }
  }
  return undefined
}

/** The names of the values that an old template gives. */
export function oldPlaceholders(template: string): string[] {
  return template.split(placeholder).flatMap((part, index) => (index % 2 === 1 ? valueName(part) : []))
}

const placeholder = /\{(\w+)\}/
const severalWords = /^[A-Z]/

/** If two patterns match, the one with more fixed text wins. */
const allPatterns = [...oldTexts]
  .filter(([template]) => placeholder.test(template))
  .map(([template, id]) => ({ id, pattern: patternOf(template), fixed: template.replaceAll(/\{\w+\}/g, '').length }))
  .toSorted((a, b) => b.fixed - a.fixed)
const patterns = {
  title: allPatterns.filter(({ id }) => !id.startsWith('reason.')),
  reason: allPatterns.filter(({ id }) => id.startsWith('reason.')),
}

function patternOf(template: string): RegExp {
  const group = (name: string): string => `(?<${name}>${severalWords.test(name) ? '.+?' : String.raw`\S+`})`
  const parts = template.split(placeholder).map((part, index) => (index % 2 === 1 ? group(part) : RegExp.escape(part)))
  return new RegExp(`^${parts.join('')}$`, 'su')
}

function valuesOf(groups: Record<string, string>): MessageValues {
  return Object.fromEntries(
    Object.entries(groups).map(([name, text]) => [valueName(name), severalWords.test(name) ? { text } : text]),
  )
}

function valueName(name: string): string {
  return name.replace(severalWords, letter => letter.toLowerCase())
}
