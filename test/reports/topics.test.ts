// One-line summaries name what was not checked in plain words, never by an id.
import { expect, test } from 'vitest'
import { systems } from '../../harness/systems/index.ts'
import { topicsOf, topicIn } from '../../reports/verdict/topics.ts'

test.each(Object.entries(systems))('every check of %s has a topic', (_system, { checks }) => {
  expect(checks.filter(({ topic }) => !topic).map(({ name }) => name)).toEqual([])
})

test('each topic is named once, the most important first, and an assertion keeps its title', () => {
  const names = ['the page is green', 'views-agree', 'lost-nodes-are-told', 'no-acknowledged-zone-lost']
  const items = names.map(name => ({ name, ...topicIn(systems.zstack.checks, name) }))
  expect(topicsOf(items, ({ name }) => name)).toEqual(['data loss', 'status reporting', 'the page is green'])
})

test("a user's check has a topic only if it is named like a built-in one", () => {
  expect(topicIn([], 'no-acknowledged-order-lost')).toEqual({ topic: 'data loss' })
  expect(topicIn([], 'page-is-unchanged')).toEqual({})
})
