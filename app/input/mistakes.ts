// Says what is wrong with a file: the line, the key, and what is expected there.
import type { z } from 'zod'
import { unionMembers, jsonSchemaOf, type Content, type Format, type JsonSchema, type Mistake } from './content.ts'
import { nearName, slipsBetween } from './near.ts'
import { currentKey, currentValue } from './renamed.ts'
import { quotingAdvice } from './source.ts'

/** A longer list would hide the first mistake, which often causes the others. */
const mostShown = 20

export function describeMistakes(mistakes: Mistake[], content: Content, format?: Pick<Format, 'placeOf'>): string {
  const lines = mistakes.map(({ path, what, line = content.lineOf(path), file = content.fileOf?.(path) }) => {
    const typed = content.typedPath(path)
    const key = (format?.placeOf?.(typed, content.value) ?? typed.join('.')).slice(0, 100) || 'the file'
    const place = [file, line && `line ${line}`].filter(Boolean).join(', ')
    return `  ${place && `${place}: `}${key}: ${what}`.replaceAll(/\p{Cc}/gu, ' ')
  })
  // Two rules of a schema may report the same mistake.
  const distinct = [...new Set(lines)]
  return [...distinct.slice(0, mostShown), ...(distinct.length > mostShown ? ['  and more'] : [])].join('\n')
}

export function mistakesOf(issues: z.core.$ZodIssue[], content: unknown, format: Format): Mistake[] {
  const whole = jsonSchemaOf(format.schema)
  const shown = issues.flatMap(insideKeys).slice(0, 2 * mostShown)
  return shown.flatMap((issue): Mistake | Mistake[] => {
    const path = issue.path.map(String)
    const schemas = schemasAt([whole], path, content)
    const value = valueAt(content, path)
    if (issue.code === 'unrecognized_keys')
      return issue.keys.slice(0, 2 * mostShown).map(key => {
        const advice =
          misplaced(key, schemas, value, path, format) ?? suggestion(key, keysOf(schemas, value), path, format)
        return { path: [...path, key], what: `unknown key; ${advice}` }
      })
    if (issue.code === 'invalid_key') {
      const rule = issue.issues[0]?.message ?? issue.message
      const known = format.keysOf?.[path.slice(0, -1).join('.')]
      return {
        path,
        what: known ? `${rule}; ${suggestion(path.at(-1) ?? '', known, path.slice(0, -1), format)}` : rule,
      }
    }
    const wanted = wantedAt(schemas, issue, value, format)
    if (path.length > 0 && value === undefined) return { path, what: `is missing; it ${wanted.split(';')[0]}` }
    // `[ -f x ]` and `a: b` are a list and a map to YAML.
    const isCollection = typeof value === 'object' && value !== null
    const onlyText = schemas.length > 0 && schemas.every(({ type }) => type === 'string')
    const takesText = onlyText || (Array.isArray(value) && format.kindOf(path, false) === 'command')
    return { path, what: isCollection && takesText && issue.code !== 'custom' ? `${wanted}; ${quotingAdvice}` : wanted }
  })
}

/** If a value may be a text or have keys, and some of its keys are wrong, the mistakes of those keys. */
function insideKeys(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union' || issue.errors.length !== 2) return [issue]
  const [[asText] = [], asKeys = []] = issue.errors
  const isNoText = asText?.code === 'invalid_type' && asText.expected === 'string' && asText.path.length === 0
  if (!isNoText || asKeys.every(({ path }) => path.length === 0)) return [issue]
  return asKeys.flatMap(inner => insideKeys({ ...inner, path: [...issue.path, ...inner.path] }))
}

function wantedAt(schemas: JsonSchema[], issue: z.core.$ZodIssue, value: unknown, { aliases }: Format): string {
  const path = issue.path.map(String)
  const words: unknown = 'values' in issue ? issue.values : 'options' in issue ? issue.options : undefined
  if (Array.isArray(words) && issue.message.startsWith('Invalid')) {
    const valid = words.map(word => currentValue(word, path, aliases))
    const near = typeof value === 'string' ? nearName(value.slice(0, 100), valid.map(String)) : undefined
    const wanted = `must be ${valid.map(word => JSON.stringify(word)).join(' or ')}`
    return near === undefined ? wanted : `${wanted}; did you mean ${near}?`
  }
  if (issue.code !== 'invalid_type' || !issue.message.startsWith('Invalid input')) return issue.message
  const required = schemas.flatMap(schema => schema.required ?? []).map(key => currentKey(key, path, aliases))
  if (issue.expected === 'object' && required.length > 0) return `must have the keys ${required.join(', ')}`
  const called: Record<string, string> = {
    array: 'a list',
    object: 'keys with values',
    string: 'text',
    int: 'a number',
  }
  return `must be ${called[issue.expected] ?? `a ${issue.expected}`}`
}

/** The schemas at that path. Of a union, only the alternatives that fit the content. */
function schemasAt(schemas: JsonSchema[], [key, ...rest]: string[], content: unknown): JsonSchema[] {
  const options = chosen(schemas, content)
  if (key === undefined) return options
  const below = options.flatMap(({ properties, additionalProperties, items }) =>
    [properties?.[key] ?? additionalProperties ?? items ?? []].flat(),
  )
  return schemasAt(below.filter(schema => typeof schema === 'object') as JsonSchema[], rest, valueAt(content, [key]))
}

function chosen(schemas: JsonSchema[], content: unknown): JsonSchema[] {
  const options = unionMembers(schemas)
  const fitting = options.filter(({ properties = {} }) =>
    Object.entries(properties).every(
      ([key, value]) =>
        typeof value !== 'object' || value.const === undefined || value.const === valueAt(content, [key]),
    ),
  )
  return fitting.length > 0 ? fitting : options
}

/** Keys that the content lacks come first, because a misspelt key is probably one of them. */
function keysOf(schemas: JsonSchema[], content: unknown): string[] {
  const keys = [...new Set(schemas.flatMap(({ properties = {} }) => Object.keys(properties)))]
  return keys.toSorted(
    (a, b) => Number(valueAt(content, [a]) !== undefined) - Number(valueAt(content, [b]) !== undefined),
  )
}

export function valueAt(content: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>((part, key) => (part as Record<string, unknown> | null | undefined)?.[key], content)
}

/** Advice for a key that is indented too little: exactly one of the keys beside it takes it. */
function misplaced(
  typed: string,
  schemas: JsonSchema[],
  value: unknown,
  path: string[],
  { aliases }: Format,
): string | undefined {
  const [owner, other] = Object.keys(value ?? {}).filter(beside =>
    keysOf(schemasAt(schemas, [beside], value), undefined).some(
      key => currentKey(key, [...path, beside], aliases).toLowerCase() === typed.toLowerCase(),
    ),
  )
  return owner && !other ? `put it inside \`${currentKey(owner, path, aliases)}\`` : undefined
}

/** A misspelt old name is recognized too, but only current names are suggested. */
function suggestion(typed: string, keys: string[], path: string[], { aliases }: Format): string {
  const named = keys.map(key => ({ key, name: currentKey(key, path, aliases) }))
  const [near] = named
    .flatMap(({ key, name }) => [name, key].map(word => ({ name, word })))
    .map(({ name, word }) => ({ name, word, slips: slipsBetween(typed.slice(0, 100), word) }))
    .filter(({ word, slips }) => slips <= Math.max(1, word.length / 3))
    .toSorted((a, b) => a.slips - b.slips)
  const names = named.map(({ name }) => name).toSorted()
  return near ? `did you mean ${near.name}?` : `valid keys: ${names.join(', ')}`
}
