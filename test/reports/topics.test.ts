// One-line summaries name what was not checked in plain words, never by an id.
import { expect, test } from 'vitest'
import { systems } from '../../harness/systems/index.ts'
import { topicsOf } from '../../reports/verdict/topics.ts'

test.each(Object.entries(systems))('every check of %s has a topic', (_system, { checks }) => {
  expect(checks.map(({ name }) => name).filter(name => topicsOf([name]).includes(name))).toEqual([])
})

test('each topic is named once, the most important first, and an assertion keeps its title', () => {
  const names = ['the page is green', 'views-agree', 'lost-nodes-are-told', 'no-acknowledged-zone-lost']
  expect(topicsOf(names)).toEqual(['data loss', 'status reporting', 'the page is green'])
})
