// Turns the JSON Schema of stored values into that of the file as people write it: current names, units, short forms.
import { schemasIn, type JsonSchema } from '../app/input/content.ts'
import { formatAmount, unitsFor, type Unit } from '../harness/units.ts'

/** The keywords that mean the same for a file as for the stored value. */
const unchanged = ['type', 'pattern', 'minLength', 'minimum', 'exclusiveMinimum', 'maximum', 'minItems', 'maxItems']

/** `pointer` is where the result will be in the whole schema, because an old name refers to its current one. */
export function asWritten(schema: JsonSchema, pointer: string): JsonSchema {
  const { description, unit, variableDefault, default: usual } = schema
  const isShown = usual !== undefined && typeof usual !== 'object' && !variableDefault
  return {
    description,
    ...(isShown && { default: unit ? formatAmount(Number(usual), unit) : usual }),
    ...formsOf(schema, pointer),
  }
}

function formsOf(schema: JsonSchema, pointer: string): JsonSchema {
  const { shortForm, unit, keywords = {} } = schema
  if (unit)
    return {
      type: 'string',
      pattern: amountPattern(unit),
      patternErrorMessage: `Needs a number and a unit: ${unitsFor(unit).join(', ')}.`,
    }
  const short: JsonSchema[] = shortForm === 'item' ? schemasIn(schema.items) : [{ type: 'string' }]
  const forms = shortForm ? [{ ...schema, shortForm: undefined }, ...short] : (schema.anyOf ?? schema.oneOf)
  if (forms) return { anyOf: forms.map((form, index) => formsOf(form, `${pointer}/anyOf/${index}`)) }
  const words = schema.const === undefined ? schema.enum : [schema.const]
  if (words) {
    const current = { enum: words.map(word => keywords[String(word)] ?? word) }
    // Editors suggest every `const`, but no `pattern`.
    const old = Object.entries(keywords).flatMap(([stored, word]) =>
      stored === word ? [] : { type: 'string' as const, pattern: `^${stored}$`, ...replacedBy(word) },
    )
    return old.length > 0 ? { anyOf: [current, ...old] } : current
  }
  const [item] = schemasIn(schema.items)
  return {
    ...Object.fromEntries(Object.entries(schema).filter(([keyword]) => unchanged.includes(keyword))),
    // The reader takes `expect: 200` as text.
    ...(schema.type === 'string' &&
      !schema.format &&
      new RegExp(schema.pattern ?? '').test('1') && { type: ['string', 'number'] }),
    ...(item && { items: asWritten(item, `${pointer}/items`) }),
    ...(schema.type === 'object' && (schema.properties ? fixedKeys(schema, pointer) : freeKeys(schema, pointer))),
  }
}

function fixedKeys({ properties = {}, required = [], optionalKeys = [] }: JsonSchema, pointer: string): JsonSchema {
  const written: Record<string, JsonSchema> = {}
  const result: JsonSchema = { properties: written, additionalProperties: false }
  for (const [stored, key] of Object.entries(properties as Record<string, JsonSchema>)) {
    // `z.never()` only explains why a key is refused.
    if (key.not) continue
    const name = key.writtenAs ?? stored
    const $ref = `${pointer}/properties/${name}`
    written[name] = asWritten(key, $ref)
    // Draft 7 ignores the keywords beside a `$ref`.
    if (name !== stored)
      written[stored] = { ...replacedBy(name), ...(key.unit ? { type: 'number' } : { allOf: [{ $ref }] }) }
    if (!required.includes(stored) || optionalKeys.includes(stored)) continue
    if (name === stored) (result.required ??= []).push(name)
    else (result.allOf ??= []).push({ if: { required: [stored] }, else: { required: [name] } })
  }
  return result
}

function freeKeys({ additionalProperties, propertyNames, knownKeys }: JsonSchema, pointer: string): JsonSchema {
  const [value = {}] = schemasIn(additionalProperties)
  const pattern = schemasIn(propertyNames)[0]?.pattern
  if (!knownKeys)
    return {
      ...(pattern && { propertyNames: { pattern } }),
      additionalProperties: asWritten(value, `${pointer}/additionalProperties`),
    }
  return {
    ...fixedKeys({ properties: knownKeys as Record<string, JsonSchema> }, pointer),
    patternProperties: { [pattern ?? '']: { type: value.type } },
  }
}

/** Not `deprecationMessage`, which yaml-language-server reports as an error. */
function replacedBy(name: string): JsonSchema {
  return { deprecated: true, description: `This is the old name of \`${name}\`.`, doNotSuggest: true }
}

/** A unit has many spellings, so this only checks its first letter. */
function amountPattern(unit: Unit): string {
  const initials = [...new Set(unitsFor(unit).map(name => name.charAt(0)))].join('')
  return String.raw`^(\d+(\.\d+)? *[${initials.toLowerCase()}${initials.toUpperCase()}][a-zA-Z ]*)+$`
}
