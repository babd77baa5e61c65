// Tabulates the keys of target files from their JSON Schema. A key that several kinds of file share is listed once.
import { readFileSync } from 'node:fs'
import { knownLimits } from '../../app/catalogue/catalogue.ts'
import { displayId, storedId } from '../../harness/history/stored-ids.ts'
import { systems as registry } from '../../harness/systems/index.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { code, table } from './markdown.ts'
import { sourcePointer } from '../shared-sources.ts'

interface Schema {
  $ref?: string
  /** requires a key unless its old name is present */
  allOf?: { else?: Schema }[]
  description?: string
  deprecated?: boolean
  default?: unknown
  minimum?: number
  maximum?: number
  enum?: string[]
  properties?: Record<string, Schema>
  required?: string[]
  additionalProperties?: Schema | boolean
  items?: Schema
  anyOf?: Schema[]
  oneOf?: Schema[]
}

type Row = [key: string, meaning: string]
/** The map that first had a set of keys, and the section that lists them. */
type SpelledOut = Map<string, { path: string; title: string }>

const { definitions } = JSON.parse(readFileSync('harness/target.schema.json', 'utf8')) as {
  definitions: Record<string, Schema>
}
const genericForms = { containers: 'containers', pods: 'Kubernetes', clusterFolder: 'a cluster folder' }
const systems = Object.keys(registry).map(id => displayId('system', id))

export function keyTables(): string {
  const generic = keysOf('generic')
  const ofEachSystem = systems.map(keysOf)
  const common = generic.filter(row => ofEachSystem.every(rows => includes(rows, row)))
  const seen: SpelledOut = new Map()
  const section = (title: string, rows: Row[], listed: Row[]): string =>
    sectionOf(
      title,
      withoutRepeats(
        rows.filter(row => !includes(listed, row)),
        title,
        seen,
      ),
    )
  // First, so that the keys of an endpoint refer to those of a source.
  const source = section('a source', keysOf('source'), [])
  return [
    section('every system', common, []),
    section('a generic cluster', generic, common),
    source,
    ...Object.entries(genericForms).flatMap(([name, title]) => [
      section(title, keysOf(name), generic),
      ...refusedBy(keysOf(name), generic),
    ]),
    ...systems.filter(name => name !== 'generic').map(name => section(code(name), keysOf(name), common)),
  ].join('\n\n')
}

export async function limitTable(): Promise<string> {
  const known = await Promise.all(systems.map(system => knownLimits(storedId('system', system))))
  const rows = rowsOf(definitions.generic?.properties?.limits ?? {}).map(([limit, meaning]) => {
    const names = systems.filter((_, index) => known[index]?.some(id => code(limitName(id)) === limit))
    return [limit, meaning, names.length === systems.length ? 'All' : code(...names)]
  })
  return table(['Limit', 'Meaning', 'Systems'], rows)
}

/** A row for each key below `path`, in any of its forms. Of alternatives, only a power driver has required keys. */
export function rowsOf(schema: Schema, path = '', isAlternative = false): Row[] {
  if (schema.$ref === sourcePointer) return [sourceRow(resolved(schema), path)]
  const { properties = {}, additionalProperties, items, anyOf = [], oneOf = [], allOf = [] } = resolved(schema)
  const required = [resolved(schema), ...allOf.map(rule => rule.else)].flatMap(part => part?.required ?? [])
  // The page explains `{ secret: REFERENCE }` once.
  if (Object.keys(properties).join() === 'secret') return []
  const driver = path === 'power' && properties.driver?.enum?.[0]
  const own = Object.entries(properties)
    .filter(([, key]) => !key.deprecated)
    .flatMap(([name, key]): Row[] => {
      if (key.$ref?.startsWith(sourcePointer)) return [sourceRow(resolved(schema), path)]
      const below = path ? `${path}.${name}` : name
      return [
        [code(below), meaningOf(resolved(key), (!isAlternative || Boolean(driver)) && required.includes(name))],
        ...rowsOf(key, below),
      ]
    })
  return [
    ...own.map(([key, meaning]): Row => [driver ? `${key} (${driver})` : key, meaning]),
    ...(typeof additionalProperties === 'object' ? rowsOf(additionalProperties, `${path}.NAME`) : []),
    ...(items ? rowsOf(items, `${path}[]`) : []),
    ...anyOf.flatMap(form => rowsOf(form, path, anyOf.filter(one => one.properties).length > 1)),
    ...oneOf.flatMap(form => rowsOf(form, path)),
  ].filter((row, index, rows) => !includes(rows.slice(0, index), row))
}

function sourceRow({ properties = {} }: Schema, path: string): Row {
  const lacking = Object.keys(definitions.source?.properties ?? {}).filter(name => !(name in properties))
  const except = lacking.length > 0 ? `, except ${code(...lacking)}` : ''
  return [code(`${path}.*`), `The [keys of a source](#keys-for-a-source)${except}.`]
}

function resolved(schema: Schema): Schema {
  if (schema.$ref === undefined) return schema
  let found: unknown = { definitions }
  for (const part of schema.$ref.split('/').slice(1)) found = (found as Record<string, unknown> | undefined)?.[part]
  if (!found) throw new Error(`The target schema refers to ${schema.$ref}, which it does not define.`)
  return resolved(found)
}

/** Limits have their own table. The keys of a power driver and of an SSH login are spelled out only once. */
function keysOf(definition: string): Row[] {
  const rows = rowsOf(definitions[definition] ?? {}).filter(
    ([key]) => !/^`(?:limits|presetLimits|devices\[]\.power)\./.test(key),
  )
  const genericRows = rowsOf(definitions.generic ?? {})
  return rows.flatMap(([key, meaning]): Row[] => {
    const [, login, name] = /^`(.*\.(?:ssh|root))\.(\w+)`$/.exec(key) ?? []
    const isRepeated = login !== 'nodes[].ssh' && genericRows.some(([other]) => other === code(`nodes[].ssh.${name}`))
    if (!isRepeated) return [[key, meaning]]
    return name === 'host' ? [[code(`${login}.*`), 'The keys of `nodes[].ssh`.']] : []
  })
}

/** A map with the same keys as an earlier one gets a single row, which refers to that. */
function withoutRepeats(rows: Row[], title: string, seen: SpelledOut): Row[] {
  const paths = rows.flatMap(([key]) => /^`([^`]+)\.\w+`$/.exec(key)?.[1] ?? [])
  return [...new Set(paths)].reduce((left, path) => {
    const below = left.filter(([key]) => key.startsWith(`\`${path}.`))
    if (below.length < 2 || below[0]?.[0] === code(`${path}.*`)) return left
    const keys = JSON.stringify(below.map(([key, meaning]) => [key.replace(path, ''), meaning]))
    const first = seen.getOrInsert(keys, { path, title })
    if (first.path === path && first.title === title) return left
    const meaning = `The keys of ${code(first.path)}${first.title === title ? '' : ` for ${first.title}`}.`
    return left.flatMap((row): Row[] =>
      row === below[0] ? [[code(`${path}.*`), meaning]] : below.includes(row) ? [] : [row],
    )
  }, rows)
}

/** A top-level key with many rows gets a heading of its own. */
function sectionOf(title: string, rows: Row[]): string {
  const groups = [...Map.groupBy(rows, ([key]) => /\w+/.exec(key)?.[0] ?? key)].toSorted(([a], [b]) =>
    a.localeCompare(b, 'en'),
  )
  const { large = [], small = [] } = Object.groupBy(groups, ([, group]) => (group.length > 11 ? 'large' : 'small'))
  const head = ['Key', 'Meaning']
  return [
    `## Keys for ${title}`,
    table(
      head,
      small.flatMap(([, group]) => group),
    ),
    ...large.flatMap(([name, group]) => [`### ${code(name)}`, table(head, group)]),
  ].join('\n\n')
}

/** A sentence with the keys of a generic cluster that this form lacks, if there are any. */
function refusedBy(rows: Row[], generic: Row[]): string[] {
  const keys = (all: Row[]): Set<string> => new Set(all.map(([key]) => key.split('`')[1] ?? key))
  const lacking = [...keys(generic).difference(keys(rows))]
  const outermost = lacking.filter(
    key => !lacking.some(parent => key.startsWith(`${parent}.`) || key.startsWith(`${parent}[`)),
  )
  return outermost.length > 0 ? [`These keys of a generic cluster do not apply: ${code(...outermost)}.`] : []
}

function meaningOf({ description = '', default: fallback, ...key }: Schema, required: boolean): string {
  const values = valuesOf(key)
  return [
    required && 'Required.',
    description.replace(/\.?$/, '.'),
    values.some(value => !description.includes(value)) && `Values: ${code(...values)}.`,
    key.minimum !== undefined &&
      (key.maximum ?? Infinity) < Number.MAX_SAFE_INTEGER &&
      `From ${key.minimum} to ${key.maximum}.`,
    ['string', 'number', 'boolean'].includes(typeof fallback) && `Default: ${code(String(fallback))}.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function valuesOf({ enum: values = [], deprecated, items, additionalProperties, anyOf = [] }: Schema): string[] {
  const inner = [items, additionalProperties, ...anyOf].filter(schema => typeof schema === 'object')
  return deprecated ? [] : [...values, ...inner.flatMap(valuesOf)]
}

function includes(rows: Row[], [key, meaning]: Row): boolean {
  return rows.some(row => row[0] === key && row[1] === meaning)
}
