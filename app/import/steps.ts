// Turns the rows of a case into steps for a person, and keeps each expected result with the step that it is about.
import type { Step } from '../catalogue/test-plan/schema.ts'
import type { Entry } from './entries.ts'
import { itemsIn, type Item } from './numbered.ts'
import { textOf } from './table.ts'

/** No other key is ever made from a document's text. */
export type ManualStep = Pick<Step, 'manual' | 'task' | 'expected'>

/** `expected` is what the document expects of the case as a whole, or its only result. A step asks for it too. */
export function stepsOf(entries: Entry[]): { steps: ManualStep[]; expected?: string | undefined } {
  const blocks = blocksOf(entries)
  const hasHead = blocks.length > 1 && textIn(blocks[0] ?? [], 'steps') === ''
  const head = hasHead ? blocks.slice(0, 1).flat() : []
  const steps = blocks.slice(hasHead ? 1 : 0).flatMap((block, index) => stepsIn(block, index === 0 ? head : []))
  const overall = textIn(head, 'expected')
  if (overall !== '') return { steps: [...steps, { manual: overall }], expected: overall }
  const [only, other] = steps.filter(({ manual }) => manual)
  return { steps, expected: other ? undefined : (only?.expected ?? only?.manual) }
}

export function textIn(entries: Entry[], field: 'preconditions' | 'steps' | 'data' | 'expected'): string {
  return textOf(entries.flatMap(entry => entry[field] ?? []).filter(({ text }) => !isPlaceholder(text)))
}

function isPlaceholder(text: string): boolean {
  return /^(?:[-–—/]+|n\/a)$/i.test(text)
}

/** Rows belong together if they share a merged cell, or if the later one has no action. */
function blocksOf(entries: Entry[]): Entry[][] {
  const blocks: Entry[][] = []
  for (const [index, entry] of entries.entries()) {
    const shares = (field: 'steps' | 'expected'): boolean =>
      entry[field]?.some(cell => entries[index - 1]?.[field]?.includes(cell)) ?? false
    if (index > 0 && (textIn([entry], 'steps') === '' || shares('steps') || shares('expected')))
      blocks.at(-1)?.push(entry)
    else blocks.push([entry])
  }
  return blocks
}

function stepsIn(block: Entry[], head: Entry[]): ManualStep[] {
  const texts = [...Map.groupBy(block, ({ steps }) => steps?.[0]).values()].map(rows => textIn(rows, 'steps'))
  const data = textIn([...head, ...block], 'data')
  const expected = textIn(block, 'expected')
  const withData = (text: string, index = 0): string => (data && index === 0 ? `${text}\n(${data})`.trim() : text)
  const actions = texts
    .flatMap(block[0]?.isWhole ? oneItemIn : itemsIn)
    .map((item, index) => ({ ...item, text: withData(item.text, index) }))
  const results = itemsIn(expected)
  const [first, second] = actions
  if (!first) return expected || data ? [{ manual: withData(expected) }] : []
  if (!second) return [stepFor(first.text, results.length === 1 ? results[0]?.text : expected)]
  // Results 1 and 2 beside five steps may be a list of their own. Results 2 and 5 are about those steps.
  const isOwnList = results.length < actions.length && results.every(({ number }, index) => number === index + 1)
  const match = results.every(({ number }) => number && actions.filter(one => one.number === number).length === 1)
  if (match && !isOwnList)
    return actions.map(({ number, text }) => stepFor(text, results.find(one => one.number === number)?.text))
  return [...actions.map(({ text }) => ({ task: text })), ...(expected ? [{ manual: expected }] : [])]
}

function oneItemIn(text: string): Item[] {
  const items = itemsIn(text)
  return items.length > 1 ? [{ text }] : items
}

function stepFor(action: string, expected: string | undefined): ManualStep {
  return expected ? { manual: action, expected } : { task: action }
}
