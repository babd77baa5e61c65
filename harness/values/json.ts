// Selects values by JSONPath (RFC 9535), and tells an empty list from a path that leads nowhere.
import type { JSONPathEnvironment, JSONPathNode, JSONValue, jsonpath } from 'json-p3'
import { decide, type Undecided } from './json-filters.ts'
import { library } from './libraries.ts'
import { watchRepeatedKeys } from './repeated-keys.ts'
import {
  absent,
  doubted,
  isNameKey,
  sayNames,
  sayText,
  shortened,
  saySkipped,
  type Selection,
  type Skipped,
  type Value,
} from './selection.ts'
import { selectorPattern } from './selector-pattern.ts'
import { inTime } from '../text/user-pattern.ts'

type Segment = jsonpath.JSONPathSegment

export function jsonPathMistake(path: string): string | undefined {
  try {
    library('json-p3').compile(path)
    return undefined
  } catch (error) {
    return `must be a JSONPath such as $.nodes[?@.name=="db-1"].state: ${(error as Error).message}`
  }
}

/** Undefined if the text is not JSON. An integer that a number cannot hold, such as an id, becomes its digits. */
export function parseJson(text: string): JSONValue {
  const exact = (_: string, value: unknown, context?: { source?: string }): unknown =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? context?.source : value
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''), /\d{16}/.test(text) ? exact : undefined) as JSONValue
  } catch {
    return undefined
  }
}

export function selectJson(path: string, text: string, shown: string): Selection {
  const root = parseJson(text)
  if (root === undefined) return doubted(`showed ${sayText(shown)}, which is not JSON`)
  const repeated = watchRepeatedKeys(text, root)
  const { segments } = environment().compile(path)
  const selection = inTime(path, () => follow(path, segments, root))
  return repeated.size > 0
    ? doubted(`showed an object with a repeated key (${sayNames(repeated)}), so its value is unclear`)
    : selection
}

let made: JSONPathEnvironment | undefined

/** The library's own `match()` and `search()` are false for any pattern with `\d`, `\w` or a mistake. */
function environment(): JSONPathEnvironment {
  if (made) return made
  const { JSONPathEnvironment: Environment, FunctionExpressionType: types } = library('json-p3')
  made = new Environment()
  for (const [name, extent] of [
    ['match', 'whole'],
    ['search', 'part'],
  ] as const)
    made.functionRegister.set(name, {
      argTypes: [types.ValueType, types.ValueType],
      returnType: types.LogicalType,
      call: (text, pattern) =>
        typeof text === 'string' && typeof pattern === 'string' && selectorPattern(pattern, extent).test(text),
    })
  return made
}

function follow(path: string, segments: Segment[], root: JSONValue): Selection {
  const { JSONPathNode: Node } = library('json-p3')
  let nodes = [new Node(root, [], root)]
  let gap: string | undefined
  let skipped: Skipped | undefined
  for (const segment of segments) {
    const found = nodes.map(node => [...segment.lazyResolve([node])])
    const bare = nodes.filter((_, index) => found[index]?.length === 0)
    const odd = bare.find(node => !mayLack(segment, node))
    const missing = odd && `showed no ${segment.toString()} in ${placeOf(odd)}, but ${sayContent(odd.value)}`
    const undecided = undecidedIn(segment, nodes, found.flat())
    if (undecided?.isInexact) return doubted(undecided.why)
    if (bare.length === nodes.length) {
      const doubt = gap ?? missing ?? undecided?.why
      if (doubt !== undefined) return absent(doubt)
      const isEmptyList = !segments.some(picksItems) && nodes.every(({ value }) => itemsOf(value)?.length === 0)
      return { values: [], lack: `showed nothing at ${path}`, isEmptyList }
    }
    gap ??= missing ? saySkipped({ said: missing, advice }) : undecided?.why
    if (bare[0] && skipped?.isEmptyList !== false) {
      const said = `showed nothing at ${segment.toString()} in ${placeOf(bare[0])}`
      skipped = { said, advice, isEmptyList: !picksItems(segment) }
    }
    nodes = found.flat()
  }
  return { values: nodes.map(valueOf), gap, skipped }
}

const advice = 'select the others with a filter, or add `count`'

function jsonValue(value: JSONValue): Pick<Value, 'text' | 'isNumber' | 'compound'> {
  const compound = Array.isArray(value) ? 'list' : itemsOf(value) && 'record'
  return {
    text: typeof value === 'string' ? value : JSON.stringify(value),
    isNumber: typeof value === 'number',
    compound,
  }
}

/** The key by which a person would tell this item of a list from the others. */
export function nameKeyOf(item: JSONValue): string | undefined {
  if (typeof item !== 'object' || item === null || Array.isArray(item)) return undefined
  const names = Object.keys(item).filter(key => isNameKey(key) && !itemsOf(item[key]))
  return names.find(key => /name$/i.test(key)) ?? names[0]
}

/** Within a list, its place is `state of gw-b`. */
export function valueOf(node: JSONPathNode): Value {
  const { location } = node
  const label = location.findLast(step => typeof step === 'string') ?? ''
  const item = itemAround(node)
  const [key, rest] = [
    nameKeyOf(item),
    location.slice(location.findLastIndex(step => typeof step === 'number') + 1).join('.'),
  ]
  const place = key && rest && rest !== key ? `${rest} of ${nameOf(item)}` : node.getPath({ form: 'pretty' })
  return { place, label, ...jsonValue(node.value) }
}

/** With the name of the item that it is in: `$.items[1].status of db-1`. */
function placeOf(node: JSONPathNode): string {
  const path = node.getPath({ form: 'pretty' })
  const item = itemAround(node)
  const [name] = [item, ...(itemsOf(item) ?? [])].flatMap(one => nameOf(one) ?? [])
  return name === undefined ? path : `${path} of ${name}`
}

function itemAround({ location, root }: JSONPathNode): JSONValue {
  const at = location.findLastIndex(step => typeof step === 'number') + 1
  const inside = (value: JSONValue, step: string | number): JSONValue => (value as Record<string, JSONValue>)[step]
  return at > 0 ? location.slice(0, at).reduce(inside, root) : undefined
}

function nameOf(item: JSONValue): string | undefined {
  const key = nameKeyOf(item)
  return key && shortened(jsonValue((item as Record<string, JSONValue>)[key]).text)
}

function itemsOf(value: JSONValue): JSONValue[] | undefined {
  return typeof value === 'object' && value !== null ? Object.values(value) : undefined
}

/** A list may have no such item. A missing key, or anything else in place of a list, says nothing. */
function mayLack(segment: Segment, { value }: JSONPathNode): boolean {
  const { NameSelector, IndexSelector } = library('json-p3').jsonpath.selectors
  if (segment.selectors.some(one => one instanceof NameSelector)) return false
  if (isDescendant(segment) && !segment.selectors.every(isComparison)) return false
  return segment.selectors.some(one => one instanceof IndexSelector) ? Array.isArray(value) : Boolean(itemsOf(value))
}

function isDescendant(segment: Segment): boolean {
  return segment.toString().startsWith('..')
}

/** Its key shows that the items are there, even if none has the value. */
function isComparison(selector: Segment['selectors'][number]): boolean {
  const { expressions, selectors } = library('json-p3').jsonpath
  return (
    selector instanceof selectors.FilterSelector &&
    selector.expression.expression instanceof expressions.InfixExpression
  )
}

function picksItems({ selectors }: Segment): boolean {
  const { NameSelector, WildcardSelector } = library('json-p3').jsonpath.selectors
  return selectors.some(one => !(one instanceof NameSelector || one instanceof WildcardSelector))
}

function sayContent(value: JSONValue): string {
  if (Array.isArray(value)) return `a list of ${value.length}`
  return typeof value === 'object' && value !== null ? sayNames(Object.keys(value)) : sayText(JSON.stringify(value))
}

/** Why a filter may have passed over an item by mistake. Below `..`, most values are no such items. */
function undecidedIn(segment: Segment, lists: JSONPathNode[], taken: JSONPathNode[]): Undecided | undefined {
  const { FilterSelector } = library('json-p3').jsonpath.selectors
  const filters = segment.selectors.filter(one => one instanceof FilterSelector)
  if (filters.length === 0) return undefined
  const [all] = environment().compile(isDescendant(segment) ? '$..*' : '$.*').segments
  const items = [...(all?.lazyResolve(lists) ?? [])]
  const chosen = new Set(taken.map(({ location }) => JSON.stringify(location)))
  const doubts = filters.flatMap(({ expression }) =>
    items.flatMap(node => {
      const result = decide(expression, { environment: environment(), currentValue: node.value, rootValue: node.root })
      const counts = typeof result === 'object' && (result.isInexact || !chosen.has(JSON.stringify(node.location)))
      return counts ? { ...result, node } : []
    }),
  )
  const lacking = Map.groupBy(doubts, ({ key }) => key)
  const isItem = ({ value }: JSONPathNode): boolean => !isDescendant(segment) && itemsOf(value) !== undefined
  const doubt =
    doubts.find(({ isInexact }) => isInexact) ??
    doubts.find(({ key, node }) => key === undefined || lacking.get(key)?.length === items.length || isItem(node))
  if (!doubt) return undefined
  const { key, node, why } = doubt
  const said = `showed ${why} in ${placeOf(node)}`
  if (key === undefined) return { ...doubt, why: `showed ${why} (in ${placeOf(node)})` }
  const instead = `${said}, but ${sayContent(node.value)}`
  const isMistyped = lacking.get(key)?.length === items.length
  return { why: isMistyped ? instead : saySkipped({ said, advice: `begin the filter with \`${key} &&\`` }) }
}
