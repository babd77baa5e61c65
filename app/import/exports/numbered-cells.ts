// Reads the steps of a tool that numbers the actions, the data and the results in one cell each.
import type { StepTexts } from './tool.ts'

export interface Numbered {
  /** `2`, or `2.1` for a nested step */
  label: string
  text: string
}

export const stepLabel = String.raw`(\d+(?:\.\d+)*)\.(?: |$)`

/** Undefined if the text does not start with a number. */
export function numberedIn(text: string, start: RegExp = new RegExp(`^${stepLabel}`, 'm')): Numbered[] | undefined {
  const [opening, ...rest] = text.split(start)
  if (opening !== '') return undefined
  return rest.flatMap((label, at) => (at % 2 === 0 ? { label, text: rest[at + 1]?.trim() ?? '' } : []))
}

export function hasSameLabels(some: Numbered[], others: Numbered[]): boolean {
  return some.length === others.length && some.every(({ label }, at) => label === others[at]?.label)
}

/** Undefined unless all data and results belong to exactly one action. */
export function pairedSteps(actions: Numbered[], data: Numbered[], results: Numbered[]): StepTexts[] | undefined {
  const labels = new Set(actions.map(({ label }) => label))
  const beside = (items: Numbered[]): string[] | undefined => {
    if (hasSameLabels(items, actions)) return items.map(({ text }) => text)
    const texts = new Map(items.map(({ label, text }) => [label, text]))
    const isClear = labels.size === actions.length && texts.size === items.length && labels.isSupersetOf(texts)
    return isClear || items.length === 0 ? actions.map(({ label }) => texts.get(label) ?? '') : undefined
  }
  const [ownData, ownResults] = [beside(data), beside(results)]
  if (!ownData || !ownResults || actions.length === 0) return undefined
  return actions.map(({ text }, at) => ({ steps: text, data: ownData[at] ?? '', expected: ownResults[at] ?? '' }))
}
