// Which lines `target check` offers for a reading that differs.
import { expect, test } from 'vitest'
import { describeRepairs } from '../../../app/cli/target/unreadable.ts'

const tabs = { reading: 'tabs', called: 'the tabs', source: 'the guide', told: '', differs: 'it has no Host' }

test.for([
  { words: { hostTab: 'Servers' }, offers: [] },
  { words: {}, offers: [expect.stringContaining('  readings:\n    tabs:\n      page: URL')] },
])('a source is offered only if no label repairs it: $words', ({ words, offers }) => {
  const accepted = { words: words as Record<string, string>, unwatched: {} }
  expect(describeRepairs([], [{ ...tabs, instead: { hostTab: 'Servers' } }], accepted)).toEqual(offers)
})
