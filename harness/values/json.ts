// Selects values by JSONPath (RFC 9535), and tells an empty list from a path that leads nowhere.
import type { JSONPathNode, JSONValue, jsonpath } from 'json-p3'
import { library } from './libraries.ts'
import { watchRepeatedKeys } from './repeated-keys.ts'
import { absent, doubted, isNameKey, sayNames, sayText, type Selection, type Value } from './selection.ts'
import { inTime } from '../text/user-pattern.ts'

type Segment = jsonpath.JSONPathSegment
type Expression = jsonpath.expressions.FilterExpression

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
  const { segments } = library('json-p3').compile(path)
  const selection = inTime(path, () => follow(path, segments, root))
  return repeated.size > 0
    ? doubted(`showed an object with a repeated key (${sayNames(repeated)}), so its value is unclear`)
    : selection
}

function follow(path: string, segments: Segment[], root: JSONValue): Selection {
  const { JSONPathNode: Node } = library('json-p3')
  let nodes = [new Node(root, [], root)]
  let gap: string | undefined
  for (const segment of segments) {
    const found = nodes.map(node => [...segment.lazyResolve([node])])
    const odd = nodes.find((node, index) => found[index]?.length === 0 && !mayLack(segment, node))
    const missing = odd && `showed no ${segment.toString()} in ${placeOf(odd)}, but ${sayContent(odd.value)}`
    if (found.every(one => one.length === 0)) {
      const doubt = gap ?? missing ?? whyNoMatch(segment, nodes)
      if (doubt !== undefined) return absent(doubt)
      const isEmptyList = !segments.some(picksItems) && nodes.every(({ value }) => itemsOf(value)?.length === 0)
      return { values: [], lack: `showed nothing at ${path}`, isEmptyList }
    }
    gap ??= missing && `${missing}: if that is right, select the others with a filter, or add \`count\``
    nodes = found.flat()
  }
  return { values: nodes.map(valueOf), gap }
}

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
  const { location, root } = node
  const label = location.findLast(step => typeof step === 'string') ?? ''
  const at = location.findLastIndex(step => typeof step === 'number') + 1
  const inside = (value: JSONValue, step: string | number): JSONValue => (value as Record<string, JSONValue>)[step]
  const item = at > 0 ? location.slice(0, at).reduce(inside, root) : undefined
  const [key, rest] = [nameKeyOf(item), location.slice(at).join('.')]
  const place = key && rest && rest !== key ? `${rest} of ${jsonValue(inside(item, key)).text}` : placeOf(node)
  return { place, label, ...jsonValue(node.value) }
}

function placeOf(node: JSONPathNode): string {
  return node.getPath({ form: 'pretty' })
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

/** A filter matches nothing for the wrong reason if no item has its key, or if only the letter case differs. */
function whyNoMatch(segment: Segment, lists: JSONPathNode[]): string | undefined {
  const { expressions, selectors: kinds, query } = library('json-p3').jsonpath
  const items = lists.flatMap(({ value }) =>
    isDescendant(segment) ? query('$..*', value).values() : (itemsOf(value) ?? []),
  )
  const whyNot = (expression: Expression): string | undefined => {
    if (expression instanceof expressions.LogicalExpression) return whyNot(expression.expression)
    if (!(expression instanceof expressions.InfixExpression)) return undefined
    const { left, right, logical, operator } = expression
    if (logical) return whyNot(left) ?? whyNot(right)
    const [key, other] = right instanceof expressions.RelativeQuery ? [right, left] : [left, right]
    if (!(key instanceof expressions.RelativeQuery)) return undefined
    const values = items.flatMap(item => key.path.query(item).values())
    if (values.length === 0) return `showed no item with ${key.toString()}, but with ${sayContent(items[0])}`
    const wanted: unknown = 'value' in other ? other.value : undefined
    const isAlike = (value: JSONValue): boolean =>
      operator === '=='
        ? jsonValue(value).text.toLowerCase() === String(wanted).toLowerCase()
        : operator !== '!=' && typeof value !== typeof wanted && value !== null
    const alike = wanted === undefined || values.includes(wanted as JSONValue) ? undefined : values.find(isAlike)
    return alike === undefined
      ? undefined
      : `showed ${key.toString()} as ${JSON.stringify(alike).slice(0, 80)}, which the filter writes in another way`
  }
  if (items.length === 0) return undefined
  return segment.selectors.flatMap(one => (one instanceof kinds.FilterSelector && whyNot(one.expression)) || [])[0]
}
