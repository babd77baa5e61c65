// Selects values by XPath, and tells an empty list from a path that leads nowhere.
import type { Attr, Document, Element, Node } from 'slimdom'
import { inOneLine } from '../text/words.ts'
import { library } from './libraries.ts'
import {
  absent,
  doubted,
  isNameKey,
  sayNames,
  saySkipped,
  sayText,
  type Readable,
  type Selection,
  type Skipped,
  type Value,
} from './selection.ts'
import { parseHtml, parseXml } from './xml-document.ts'
import { inTime } from '../text/user-pattern.ts'

type Item = Node | string | number | boolean
type Evaluate = (path: string) => Item[]

interface Step {
  written: string
  /** without its predicates */
  bare: string
}

export function xpathMistake(path: string): string | undefined {
  try {
    onNothing(path)
    return undefined
  } catch (error) {
    const [, why = ''] = /XPST\d+:? *(.*)/.exec((error as Error).message) ?? []
    return /XPST/.test((error as Error).message)
      ? `must be an XPath such as //node[@name="db-1"]/@state: ${why.replace(/\. Expected.*/, '')}`
      : undefined
  }
}

export function selectXpath(path: string, { text, markup }: Readable, shown: string): Selection {
  const document = markup === undefined ? parseXml(text) : parseHtml(markup)
  if (!document) return doubted(`showed ${sayText(shown)}, which is not XML`)
  const prefixes = new Map(
    Array.from(text.matchAll(/\sxmlns:([\w.-]+)=["']([^"'<]*)/g), ([, name, uri]) => [name, uri]),
  )
  const evaluate: Evaluate = one => inSteps(one, document, prefixes)
  const items = evaluate(path)
  const values = items.map(item => valueOf(item, path))
  const [first] = items
  // In HTML, most elements of a kind lack any given attribute.
  const undecided = (at: string): string | undefined => (markup === undefined ? undecidedIn(at, evaluate) : undefined)
  const findNothing = (at: string): Selection => {
    const nothing = misspelt(at, markup ?? text) ?? nothingAt(at, evaluate, document)
    const doubt = nothing.doubt === undefined ? undecided(at) : undefined
    return doubt === undefined ? nothing : absent(doubt)
  }
  if (first === undefined) return findNothing(path)
  if (typeof first === 'object')
    return { values, gap: gapIn(path, evaluate) ?? undecided(path), skipped: skippedIn(path, evaluate) }
  // `count(…)` and `string(…)` give a result in any document.
  if (first !== onNothing(path)[0]) return { values }
  const inner = /^\s*[\w-]+\((.*)\)\s*(?:[!<>=]+\s*\d+\s*)?$/s.exec(path)?.[1] ?? path
  if (inner !== path && xpathMistake(inner) === undefined && evaluate(inner).length > 0) return { values }
  const nothing = findNothing(inner)
  if (nothing.isLoose) return absent(`showed no list at ${inner}`)
  return nothing.doubt !== undefined || first === '' ? nothing : { values }
}

/** The library sorts the nodes after each `/`, in a time that grows with their square. After `!`, it does not. */
function inSteps(path: string, document: Document, prefixes: Map<unknown, string | undefined>): Item[] {
  const steps = stepsOf(path)
  return steps ? [...new Set(evaluated(mapped(steps), document, prefixes))] : evaluated(path, document, prefixes)
}

function mapped(steps: Step[]): string {
  return steps
    .map(({ written }) => written.replace(/^\/\//, 'descendant-or-self::node() ! ').replace(/^\//, ''))
    .join(' ! ')
}

function evaluated(path: string, document: Document, prefixes: Map<unknown, string | undefined>): Item[] {
  const { evaluateXPath } = library('fontoxpath')
  const namespaceResolver = (prefix: string): string | null =>
    prefix ? (prefixes.get(prefix) ?? `unknown:${prefix}`) : null
  return inTime(path, () =>
    evaluateXPath(path, document, null, null, evaluateXPath.ALL_RESULTS_TYPE, { namespaceResolver }),
  ) as Item[]
}

function onNothing(path: string): Item[] {
  return evaluated(path, new (library('slimdom').Document)(), new Map())
}

export function valueOf(item: Item, path: string): Value {
  if (typeof item !== 'object')
    return { place: path, label: '', text: String(item), isNumber: typeof item === 'number' }
  const { ownerElement, firstElementChild } = item as Partial<Attr & Element>
  const element = ownerElement ?? (item.nodeName.startsWith('#') ? item.parentElement : (item as Element))
  const label = ownerElement ? item.nodeName : (element?.nodeName ?? '')
  const owner = ownerElement ?? element?.parentElement
  return {
    place: owner ? `${label} of ${sayElement(owner)}` : label,
    label,
    text: inOneLine(item.textContent ?? ''),
    compound: firstElementChild?.nextElementSibling ? 'record' : undefined,
  }
}

/** The attribute or child by which a person would tell this element from others of its kind. */
export function nameOf({ attributes, firstElementChild: first }: Element): { step: string; text: string } | undefined {
  const attribute = attributes.find(({ name }) => /name$/i.test(name)) ?? attributes.find(({ name }) => isNameKey(name))
  if (attribute) return { step: `@${attribute.name}`, text: attribute.value }
  const child = [first, first?.nextElementSibling].find(one => one && isNameKey(one.nodeName) && !one.firstElementChild)
  return child ? { step: child.nodeName, text: child.textContent ?? '' } : undefined
}

function sayElement(element: Element): string {
  return `${element.nodeName} ${nameOf(element)?.text.slice(0, 60).trim() ?? ''}`.trim()
}

/** Each step with the slashes before it. Undefined for a union, a function and the like. */
function stepsOf(path: string): Step[] | undefined {
  const steps: Step[] = []
  let depth = 0
  for (const [token] of path.trim().matchAll(/"[^"]*"|'[^']*'|\/\/?|[^]/g)) {
    if (steps.length === 0 || (depth === 0 && token.startsWith('/'))) steps.push({ written: '', bare: '' })
    const step = steps.at(-1) ?? { written: '', bare: '' }
    depth += token === '[' ? 1 : 0
    step.written += token
    step.bare += depth === 0 ? token : ''
    depth -= token === ']' ? 1 : 0
  }
  return steps.every(({ bare }) => /^\/*(?:[\p{L}\d_@*:.-]+|text\(\))$/u.test(bare)) ? steps : undefined
}

function joined(steps: Step[]): string {
  return steps.map(({ written }) => written).join('')
}

/** A predicate matches nothing for the wrong reason if only the letter case of its text differs. */
function misspelt(path: string, code: string): Selection | undefined {
  for (const [, , wanted = ''] of path.matchAll(/(["'])(.+?)\1/g)) {
    const found = Array.from(code.matchAll(new RegExp(`["'>](${RegExp.escape(wanted)})["'<]`, 'gi')), ([, one]) => one)
    if (found.length > 0 && !found.includes(wanted))
      return doubted(`showed "${found[0]}", which the path writes "${wanted}"`)
  }
  return undefined
}

/** The list is there if the first step without a result has a parent, or has results without its predicates. */
function nothingAt(path: string, evaluate: Evaluate, { documentElement: root }: Document): Selection {
  const steps = stepsOf(path) ?? []
  const at = steps.findIndex((_, index) => evaluate(joined(steps.slice(0, index + 1))).length === 0)
  const step = steps[at]
  const parents = (at > 0 ? evaluate(joined(steps.slice(0, at))) : []) as Partial<Element>[]
  const lack = `showed nothing at ${path}`
  const items = joined(steps.slice(0, at)) + step?.bare
  const isFiltered = step !== undefined && step.bare !== step.written
  if (isFiltered && evaluate(items).length > 0) {
    const unknown = comparedIn(step.written).find(name => evaluate(`${items}/${name}`).length === 0)
    return unknown === undefined ? { values: [], lack } : absent(`${lack}, and no ${items} has ${unknown}`)
  }
  if (step && parents.length > 0 && !isLeaf(step.bare)) {
    const takesAll = steps.slice(at).every(({ bare, written }) => bare === written)
    const isEmpty = parents.every(one => one.textContent?.trim() === '' && !one.firstElementChild)
    // An error message has the root of `/response/alarms/alarm` too, but not its list.
    const lacksList = !isEmpty && (isFiltered || steps.slice(at + 1).some(({ bare }) => !isLeaf(bare)))
    return { values: [], lack, isEmptyList: takesAll && isEmpty, isLoose: lacksList }
  }
  const near = parents[0] ?? root
  const names = [
    ...(near?.attributes ?? []).map(({ name }) => `@${name}`),
    ...(near?.children ?? []).map(one => one.nodeName),
  ]
  return absent(`${lack}, and <${near?.nodeName}> has ${sayNames(names)}`)
}

/** The attributes and children that its predicates compare. A text without quotes is taken for a child too. */
function comparedIn(step: string): string[] {
  const name = String.raw`@?\p{L}[\p{L}\d_:.-]*(?![\p{L}\d_:.(/-])`
  const operands = new RegExp(String.raw`(?<![\p{L}\d_:./@-])(${name})(?=\s*(?:!?=|[<>,]))|[=<>]\s*(${name})`, 'gu')
  return Array.from(
    step.replaceAll(/"[^"]*"|'[^']*'/g, '""').matchAll(operands),
    ([, left, right]) => left ?? right ?? '',
  )
}

function isLeaf(step: string): boolean {
  return /@|text\(/.test(step)
}

/** An element that lacks the rest of the path, as a stopped resource lacks its node, must not go unnoticed. */
function gapIn(path: string, evaluate: Evaluate): string | undefined {
  const steps = stepsOf(path) ?? []
  const last = steps.findLastIndex(picks)
  for (let at = Math.max(last, 0) + 1; at < steps.length; at += 1) {
    const rest = joined(steps.slice(at)).slice(1)
    const odd = oneWithout(mapped(steps.slice(at)), joined(steps.slice(0, at)), evaluate)
    if (odd) return saySkipped({ said: `showed no ${rest} in ${sayElement(odd)}`, advice })
  }
  return undefined
}

const advice = 'add a predicate or `count`'

function picks({ bare, written }: Step): boolean {
  return bare !== written || /^\/\/|\*|::/.test(bare)
}

/** The same before the last predicate: a pod in which `condition[@type="Ready"]` finds nothing. */
function skippedIn(path: string, evaluate: Evaluate): Skipped | undefined {
  const steps = stepsOf(path) ?? []
  const last = steps.findLastIndex(picks)
  for (let at = 1; at <= last; at += 1) {
    if (/\*|::/.test(steps[at - 1]?.bare ?? '')) continue
    const rest = steps.slice(at, last + 1)
    const odd = oneWithout(mapped(rest), joined(steps.slice(0, at)), evaluate)
    const isEmptyList = rest.every(({ bare, written }) => bare === written)
    if (odd) return { said: `showed no ${joined(rest).slice(1)} in ${sayElement(odd)}`, advice, isEmptyList }
  }
  return undefined
}

/** A predicate passes over an element that lacks what it compares. With `and`, another part may exclude that one. */
function undecidedIn(path: string, evaluate: Evaluate): string | undefined {
  const steps = stepsOf(path) ?? []
  for (const [at, { bare, written }] of steps.entries()) {
    const predicates = written.slice(bare.length).split(/(?<=\])(?=\[)/)
    for (const [index, predicate] of predicates.entries()) {
      if (/ and |\[.*\[|not\(/.test(predicate)) break
      const items = joined(steps.slice(0, at)) + bare + predicates.slice(0, index).join('')
      for (const name of comparedIn(predicate)) {
        const odd = oneWithout(name, items, evaluate)
        const said = odd && `showed no ${name} in ${sayElement(odd)}`
        if (said) return saySkipped({ said, advice: `write [${name}] before ${predicate}` })
      }
    }
  }
  return undefined
}

function oneWithout(rest: string, items: string, evaluate: Evaluate): Element | undefined {
  const [lacking = [], having = []] = ['empty', 'exists'].map(
    test => evaluate(`${items}[${test}(${rest})]`) as Element[],
  )
  // In another parent, an element of the same name may be something else, with other attributes.
  const parents = new Set(having.map(({ parentNode }) => parentNode?.nodeName))
  return lacking.find(({ parentNode }) => !rest.startsWith('@') || parents.has(parentNode?.nodeName))
}
