// Defines the keys of a source once in a JSON Schema, because many keys take one.
import { jsonSchemaOf, type JsonSchema } from '../app/input/content.ts'
import { source } from '../harness/target/keys/source.ts'
import { asWritten } from './editor-schema.ts'

export const sourcePointer = '#/definitions/source'

export function withSharedSources(schema: JsonSchema): JsonSchema {
  const [, shared = {}] = asWritten(jsonSchemaOf(source), '').anyOf ?? []
  const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
  const referring = JSON.parse(JSON.stringify(schema), (_, part: JsonSchema | null) => {
    if (!part?.properties?.clientCommand) return part
    if (isSame(part, shared)) return { $ref: sourcePointer }
    const keys = Object.entries(part.properties as Record<string, JsonSchema>).map(([name, key]) => [
      name,
      isSame(key, shared.properties?.[name])
        ? { description: key.description, $ref: `${sourcePointer}/properties/${name}` }
        : key,
    ])
    return { ...part, properties: Object.fromEntries(keys) }
  }) as JsonSchema
  return { ...referring, definitions: { ...(referring.definitions as object), source: shared } }
}
