// Earlier Event Logs entries must remain, unless new ones push them off the page.
import { expect, test } from 'vitest'
import { lostEvents } from '../../../../../harness/systems/ssm/access/pages/event-log.ts'

const events = (from: number, to: number): string[] =>
  Array.from({ length: from - to + 1 }, (_, index) => `event ${from - index}`)

test('an event that is gone from a page with room is lost', () => {
  expect(lostEvents(events(5, 1), ['event 6', ...events(5, 1)])).toEqual([])
  expect(lostEvents(events(5, 1), events(6, 2))).toEqual(['event 1'])
  expect(lostEvents(events(5, 1), ['event 6'])).toEqual(events(5, 1))
})

test('each new event may push one off the end of a full page, but none from the middle', () => {
  expect(lostEvents(events(10, 1), events(12, 3))).toEqual([])
  expect(
    lostEvents(
      events(10, 1),
      events(13, 3).filter(event => event !== 'event 7'),
    ),
  ).toEqual(['event 7'])
  const tenNew = events(35, 26)
  expect(lostEvents(events(25, 1), tenNew)).toEqual(events(25, 1))
  expect(lostEvents(events(25, 1), [...tenNew, ...events(25, 16)])).toEqual(events(15, 1))
})
