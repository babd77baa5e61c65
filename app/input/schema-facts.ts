// Collects the renamed keys and the kinds of text that the keys of a schema declare.
import type { z } from 'zod'
import type { TextKind } from '../../harness/target/key-facts.ts'
import type { FileAliases, KeyAlias, ValueAlias } from '../aliases.ts'
import { jsonSchemaOf, schemasIn, type Format, type JsonSchema } from './content.ts'
import { matches } from './renamed.ts'

export function aliasesOf(schemas: z.ZodType[]): FileAliases {
  const keys = new Map<string, KeyAlias>()
  const values = new Map<string, ValueAlias>()
  for (const { path, schema } of schemas.flatMap(one => partsOf(jsonSchemaOf(one)))) {
    const { writtenAs, unit, keywords = {} } = schema
    const at = path.join('.')
    if (writtenAs !== undefined && writtenAs !== path.at(-1)) keys.set(at, [at, writtenAs, unit])
    for (const [old, word] of Object.entries(keywords)) if (old !== word) values.set(`${at} ${old}`, [at, old, word])
  }
  return { keys: [...keys.values()], values: [...values.values()] }
}

/** A string that is not known to be a name is kept exactly as typed. */
export function textKindsOf(schema: z.ZodType): Format['kindOf'] {
  const declared = partsOf(jsonSchemaOf(schema)).filter(({ kind }) => kind !== undefined)
  return (path, constrained) =>
    declared.find(part => matches(part.path, path))?.kind ?? (constrained ? 'name' : 'pattern')
}

interface Part {
  path: string[]
  schema: JsonSchema
  kind: TextKind | undefined
}

function partsOf(schema: JsonSchema, path: string[] = [], inherited?: TextKind): Part[] {
  const kind = schema.textKind ?? inherited
  const below = (parts: unknown, ...steps: string[]): Part[] =>
    schemasIn(parts).flatMap(part => partsOf(part, [...path, ...steps], kind))
  return [
    { path, schema, kind },
    ...below(schema.anyOf ?? schema.oneOf),
    ...Object.entries(schema.properties ?? schema.knownKeys ?? {}).flatMap(([key, part]) => below(part, key)),
    ...below(schema.items ?? schema.additionalProperties, '*'),
  ]
}
