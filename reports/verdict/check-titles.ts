// Pairs the id of a check with its short name, such as "No split brain", and with its topic.
import { checkTitle, type Check } from '../../harness/check.ts'
import { topicIn, type WithTopic } from './topics.ts'

export type TitledCheck = Pick<Check, 'name' | 'title' | 'topic'>

/** A check that is not among `checks` gets its id as words. */
export function titleIn(checks: readonly TitledCheck[], name: string): string {
  return checkTitle(checks.find(check => check.name === name) ?? { name })
}

export function withTitles<T extends { check: string }>(
  items: readonly T[],
  checks: readonly TitledCheck[],
): (T & WithTopic & { title: string })[] {
  return items.map(item => ({ ...item, title: titleIn(checks, item.check), ...topicIn(checks, item.check) }))
}

/** `No split brain (no-split-brain)` */
export function sayCheck({ check, title }: { check: string; title?: string }): string {
  return title === undefined ? check : `${title} (${check})`
}
