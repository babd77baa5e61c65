// Ranks checks by their topics, so that a one-line summary names the most important ones.
import type { Check } from '../../harness/check.ts'
import { topics, type Topic } from '../../harness/topic.ts'

/** A check, or a result that has the topic of its check. */
export type WithTopic = Pick<Check, 'topic'>

/** A user's check states no topic, but has one if its id follows the pattern of a built-in check. */
const patterns: [id: RegExp, topic: Topic][] = [
  [/^no-acknowledged-[a-z-]+-lost$/, 'data loss'],
  [/^one-[a-z-]+-at-a-time$/, 'split brain'],
  [/-announced-after-takeover$/, 'address announcement'],
]

export function topicIn(checks: readonly Pick<Check, 'name' | 'topic'>[], name: string): WithTopic {
  const topic = checks.find(check => check.name === name)?.topic ?? patterns.find(([id]) => id.test(name))?.[1]
  return topic ? { topic } : {}
}

/** Sorts the most important first. */
export function byImportance(one: WithTopic = {}, other: WithTopic = {}): number {
  const rankOf = ({ topic }: WithTopic): number => (topic ? topics.indexOf(topic) : topics.length)
  return rankOf(one) - rankOf(other)
}

/** Two primaries lose data, and never the reverse. Almost any failure may leave traces on the nodes. */
const causalRanks: Partial<Record<Topic, number>> = { 'split brain': -1, 'errors in logs': 1, 'leaked state': 1 }

/** Sorts failed checks so that a cause precedes its effects. */
export function byCause(one: WithTopic, other: WithTopic): number {
  const rankOf = ({ topic }: WithTopic): number => (topic && causalRanks[topic]) ?? 0
  return rankOf(one) - rankOf(other) || byImportance(one, other)
}

/** Each topic once, the most important first. An item without a topic stands for itself. */
export function topicsOf<Item extends WithTopic>(items: Item[], nameOf: (item: Item) => string): string[] {
  return [...new Set(items.toSorted(byImportance).map(item => item.topic ?? nameOf(item)))]
}
