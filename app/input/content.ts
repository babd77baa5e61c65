// Converts parsed YAML to what its schema expects: it resolves renamed keys, units, letter case, anchors and `<<`.
import { isAlias, isMap, isNode, isScalar, isSeq, visit, type Node, type Pair, type Scalar, type YAMLMap } from 'yaml'
import { z } from 'zod'
import { parseAmount, type Unit } from '../../harness/units.ts'
import type { FileAliases } from '../aliases.ts'
import { readAmount, separatorAdvice } from './amounts.ts'
import { misreadingOf } from './misreadings.ts'
import { currentPath, renamedKeysAt, renamedValuesAt, type RenamedKey } from './renamed.ts'
import { plainCharacters } from './repair-syntax.ts'
import { quotingAdvice, type YamlSource } from './source.ts'
import type { KeyFacts, TextKind } from '../../harness/target/key-facts.ts'

export type JsonSchema = z.core.JSONSchema.BaseSchema & KeyFacts

export interface Format<T = unknown> {
  schema: z.ZodType<T>
  /** The schema, and every path in this folder, uses the old names. */
  aliases: FileAliases
  /** What the string at this path is for. `constrained`: the schema restricts it to a pattern or to keywords. */
  kindOf(path: readonly string[], constrained: boolean): TextKind
  /** The valid keys of each top-level map whose keys the schema does not list. */
  keysOf?: Record<string, string[]>
  /** A key that is written as `null` is read as `undefined`, which removes an inherited key. */
  nullRemoves?: boolean
  /** What messages call the place of a mistake, if not its path. */
  placeOf?(path: string[], content: unknown): string | undefined
}

export interface Content {
  value: unknown
  /** Values that may not be what the author meant. */
  doubts: Mistake[]
  /** The line of this key, or of the nearest key above it that exists. */
  lineOf(path: readonly string[]): number | undefined
  /** The path with each key as the file has it, or with its current name if the file lacks it. */
  typedPath(path: readonly string[]): string[]
  /** The file that this key is inherited from, if any. */
  fileOf?(path: readonly string[]): string | undefined
}

export interface Mistake {
  path: readonly string[]
  what: string
  line?: number | undefined
  /** empty for the file that is being read */
  file?: string | undefined
}

export function documentContentOf(source: YamlSource, format: Format): Content {
  return new Reader(source, format).content()
}

const jsonSchemas = new WeakMap<z.ZodType, JsonSchema>()

/** The conversion is slow, so callers share its result and must not change it. */
export function jsonSchemaOf(schema: z.ZodType): JsonSchema {
  const converted = jsonSchemas.get(schema) ?? z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' })
  jsonSchemas.set(schema, converted)
  return converted
}

/** Aliases can make a small file expand without end. */
const limits = { values: 50_000, depth: 30 }

class Reader {
  readonly #source: YamlSource
  readonly #format: Format
  readonly #doubts: Mistake[] = []
  readonly #lines = new Map<string, number>()
  readonly #typedKeys = new Map<string, string>()
  readonly #anchored = new Map<unknown, Node>()
  readonly #aliased: Set<Node>
  #values = 0

  constructor(source: YamlSource, format: Format) {
    this.#source = source
    this.#format = format
    const anchors = new Map<string, Node>()
    visit(source.document, {
      Node: (_key, node) => {
        const anchored = isAlias(node) ? anchors.get(node.source) : undefined
        if (anchored) this.#anchored.set(node, anchored)
        if (node.anchor !== undefined) anchors.set(node.anchor, node)
      },
    })
    this.#aliased = new Set(this.#anchored.values())
  }

  content(): Content {
    const value = this.#read(this.#source.document.contents, [], [jsonSchemaOf(this.#format.schema)])
    const lineOf = (path: readonly string[]): number | undefined =>
      this.#lines.get(path.join('\n')) ?? (path.length > 1 ? lineOf(path.slice(0, -1)) : undefined)
    const typedPath = (path: readonly string[]): string[] =>
      currentPath(path, this.#format.aliases).map(
        (name, index) => this.#typedKeys.get(path.slice(0, index + 1).join('\n')) ?? name,
      )
    const endless = { path: [], what: 'it has too many values, or aliases that never end' }
    return { value, lineOf, typedPath, doubts: this.#values > limits.values ? [endless] : this.#doubts }
  }

  #read(written: unknown, path: string[], schemas: JsonSchema[]): unknown {
    const node = this.#resolve(written, path, path.length)
    if (!node) return null
    const options = unionMembers(schemas)
    if (node.tag !== undefined && !node.tag.startsWith('tag:yaml.org,2002:'))
      this.#doubt(node, path, `YAML takes "${node.tag}" for a tag and drops it; ${quotingAdvice}`)
    const items = options.flatMap(option => schemasIn(option.items))
    // One value may be short for a list of one.
    const isList = options.every(({ type }) => type === 'array')
    if (isScalar(node)) return this.#scalar(node, path, isList ? unionMembers(items) : options)
    if (isMap(node)) return this.#map(node, path, options)
    return (isSeq(node) ? node.items : []).map((item, index) => {
      this.#noteLine(item, [...path, String(index)])
      return this.#read(item, [...path, String(index)], items)
    })
  }

  #resolve(written: unknown, path: string[], depth: number): Node | undefined {
    this.#values = depth > limits.depth ? Infinity : this.#values + 1
    if (!isNode(written) || this.#values > limits.values) return undefined
    if (!isAlias(written)) return written
    const node = this.#anchored.get(written)
    if (!node)
      this.#doubt(
        written,
        path,
        `YAML takes *${written.source} for an alias, and no anchor has that name; ${quotingAdvice}`,
      )
    return node
  }

  #map(map: YAMLMap, path: string[], options: JsonSchema[]): Record<string, unknown> {
    const known = options.flatMap(({ properties = {} }) => Object.entries(properties))
    const others = options.flatMap(option => schemasIn(option.additionalProperties))
    const renamed = renamedKeysAt(path, this.#format.aliases).filter(
      ({ old }) => others.length > 0 || known.some(([key]) => key === old),
    )
    const names = [...known.map(([name]) => name), ...renamed.flatMap(({ old, name }) => [old, name])]
    const schemaKey = (typed: string): string => {
      const meant = matching(typed, names) ?? typed
      return renamed.find(({ name }) => name === meant)?.old ?? meant
    }
    const pairs = this.#pairsOf(map, path, 0, schemaKey)
    const entries = new Map<string, unknown>()
    for (const [index, pair] of pairs.entries()) {
      const typed = keyOf(pair)
      // As in Compose files, top-level `x-` keys only hold anchors.
      if (path.length === 0 && typed.startsWith('x-')) continue
      const before = pairs[index - 1]
      if (map.flow && pair.value === null && matching(typed, names) === undefined && before) {
        const advice = /^(?:\d{3}|\d+\s?[a-z/]+)$/i.test(typed) ? numberAdvice : quotingAdvice
        const what = `inside { } the value ends at the comma before "${typed}"; ${advice}`
        this.#doubt(pair.key, [...path, schemaKey(keyOf(before))], what)
        continue
      }
      const key = schemaKey(typed)
      const at = [...path, key]
      const alias = renamed.find(({ old }) => old === key)
      if (entries.has(key)) this.#doubt(pair.key, at, duplicate(this.#typedKeys.get(at.join('\n')), typed, alias))
      this.#typedKeys.set(at.join('\n'), typed)
      this.#noteLine(pair.key, at)
      // A key with nothing after it is more likely unfinished than meant to remove anything.
      if (this.#format.nullRemoves && isScalar(pair.value) && pair.value.value === null && pair.value.source) {
        entries.set(key, undefined)
        continue
      }
      const own = known.flatMap(([name, schema]) => (name === key ? schemasIn(schema) : []))
      if (alias?.unit !== undefined && matching(typed, [alias.name]) !== undefined) {
        entries.set(key, this.#amount(pair, at, alias.unit))
        continue
      }
      const value = this.#read(pair.value, at, own.length > 0 ? own : others)
      if (alias?.unit !== undefined && typeof value === 'string' && parseAmount(value, alias.unit) !== undefined)
        this.#doubt(pair.key, at, `this old key takes no unit; write \`${alias.name}: ${value}\``)
      entries.set(key, value)
    }
    return Object.fromEntries(entries)
  }

  /** Includes the pairs that `<<` merges in. A map's own keys win, then those of the first map that it merges. */
  #pairsOf(map: YAMLMap, path: string[], depth: number, schemaKey: (typed: string) => string): Pair[] {
    const nameOf = (pair: Pair): string => schemaKey(keyOf(pair)).toLowerCase()
    const pairs = map.items.filter(pair => keyOf(pair) !== '<<')
    const taken = new Set(pairs.map(nameOf))
    const merged = map.items
      .filter(pair => keyOf(pair) === '<<')
      .map(({ value }) => this.#resolve(value, path, depth))
      .flatMap(node => (isSeq(node) ? node.items.map(item => this.#resolve(item, path, depth)) : [node]))
    this.#values += pairs.length
    for (const node of merged.filter(isMap)) {
      const added = this.#pairsOf(node, path, depth + 1, schemaKey).filter(pair => !taken.has(nameOf(pair)))
      pairs.push(...added)
      for (const pair of added) taken.add(nameOf(pair))
    }
    return pairs
  }

  #amount({ key, value }: Pair, path: string[], unit: Unit): number | undefined {
    const node = this.#resolve(value, path, path.length)
    const read = readAmount(isScalar(node) ? plainCharacters(node.source ?? '').trim() : '', unit)
    if ('amount' in read) return read.amount
    this.#doubt(key, path, read.mistake)
    return undefined
  }

  #scalar(scalar: Scalar, path: string[], options: JsonSchema[]): unknown {
    const typed = scalar.source ?? ''
    const types = new Set(options.map(({ type }) => type))
    const strings = options.filter(({ type }) => type === 'string')
    const constrained = strings.some(option => option.pattern ?? option.format ?? option.enum ?? option.const)
    const kind = strings.length === 0 ? 'name' : this.#format.kindOf(path, constrained)
    const doubt = this.#strayAnchor(scalar, kind) ?? misreadingOf(scalar, kind, this.#source)
    if (doubt !== undefined) this.#doubt(scalar, path, doubt)
    if (scalar.value === null) return null
    if (kind !== 'name') return typed
    const text = plainCharacters(typed)
    const keywords = options.flatMap(option => [...(option.enum ?? []), option.const ?? []].flat().map(String))
    if (strings.length > 0 && !(types.has('boolean') && typeof scalar.value === 'boolean'))
      return renamedValuesAt(path, this.#format.aliases).get(text.toLowerCase()) ?? matching(text, keywords) ?? text
    if (types.has('boolean') && /^(?:yes|on|true|no|off|false)$/i.test(text)) return /^(?:yes|on|true)$/i.test(text)
    if (!types.has('number') && !types.has('integer')) return typeof scalar.value === 'string' ? text : scalar.value
    const thousands = /^[1-9]\d{0,2}\.\d{3}$/.test(text) ? Number(text.replace('.', '')) : undefined
    if (thousands !== undefined && options.some(one => thousands <= (one.usualMaximum ?? one.maximum ?? Infinity)))
      this.#doubt(scalar, path, separatorAdvice(text))
    return /^\d+(?:\.\d+)?$/.test(text) ? Number(text) : scalar.value
  }

  /** An anchor that no alias uses was probably the start of the value, as in `&>/dev/null command`. */
  #strayAnchor(scalar: Scalar, kind: TextKind): string | undefined {
    const { anchor } = scalar
    if (anchor === undefined || this.#aliased.has(scalar) || scalar.type !== 'PLAIN') return undefined
    if ((kind === 'name' || kind === 'command') && /^[\w-]+$/.test(anchor)) return undefined
    return `YAML takes "&${anchor}" for an anchor and drops it; ${quotingAdvice}`
  }

  #noteLine(node: unknown, path: string[]): void {
    const line = this.#lineOf(node)
    if (line !== undefined) this.#lines.set(path.join('\n'), line)
  }

  #doubt(node: unknown, path: string[], what: string): void {
    this.#doubts.push({ path, what, line: this.#lineOf(node) })
  }

  #lineOf(node: unknown): number | undefined {
    return isNode(node) && node.range ? this.#source.lineAt(node.range[0]) : undefined
  }
}

const numberAdvice = 'write a number without commas, and put text in quotes'

function duplicate(first: string | undefined, second: string, alias: RenamedKey | undefined): string {
  return alias && first?.toLowerCase() !== second.toLowerCase()
    ? `both \`${alias.name}\` and its old name \`${alias.old}\` are set; keep only \`${alias.name}\``
    : 'duplicate key; remove one'
}

function keyOf({ key }: Pair): string {
  return isScalar(key) ? plainCharacters(key.source ?? '') : String(key)
}

/** The word that was typed, ignoring letter case. */
function matching(typed: string, words: string[]): string | undefined {
  return words.find(word => word === typed) ?? words.find(word => word.toLowerCase() === typed.toLowerCase())
}

/** Each schema that a union allows, however deeply unions are nested. */
export function unionMembers(schemas: JsonSchema[]): JsonSchema[] {
  return schemas.flatMap(schema => {
    const union = schema.anyOf ?? schema.oneOf
    return union ? unionMembers(union) : [schema]
  })
}

export function schemasIn(schema: unknown): JsonSchema[] {
  return [schema].flat().filter((one): one is JsonSchema => typeof one === 'object' && one !== null)
}
