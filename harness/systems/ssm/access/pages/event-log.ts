// The Event Logs tab of High Availability Status. Its layout is not documented, so every line with a timestamp counts
// as an event.
import type { Phrase } from '../../../../access/browser/phrases.ts'
import type { Seen } from '../../../../access/browser/page-query.ts'
import type { Way } from '../gui.ts'
import { highAvailability } from './high-availability.ts'
import { words } from '../../labels.ts'

export const eventLogs: Way = [...highAvailability, words.eventLogs.is]

/** A date and time in any common format. */
const time = /\d{1,4}\D(?:\w{3}|\d{1,2})\D{1,2}\d{1,4}\D{1,3}\d{1,2}:\d\d/

/** One line per event, in page order; undefined while there are none. */
export function readEvents({ phrases }: Seen): string[] | undefined {
  const all = phrases.filter(({ text }) => time.test(text))
  // The events are at one depth of the page. A banner with a time, such as that of the last login, is at another.
  const depths = [...Map.groupBy(all, ({ path }) => path.length).values()]
  const most = Math.max(...depths.map(({ length }) => length))
  const stamps = depths.filter(({ length }) => length === most).flat()
  return stamps.length === 0 ? undefined : stamps.map(stamp => lineOf(stamp, stamps, phrases))
}

/**
 * The text on the timestamp's line that is closer to it in the DOM than other events are. This excludes other windows.
 */
function lineOf(stamp: Phrase, stamps: Phrase[], phrases: readonly Phrase[]): string {
  const nearness = (other: Phrase): number => shared(other.path, stamp.path)
  const others = Math.max(stamp.path.length - 4, ...stamps.filter(other => other !== stamp).map(nearness))
  return phrases
    .filter(other => other === stamp || (other.text !== '' && isBeside(other, stamp) && nearness(other) > others))
    .toSorted((a, b) => a.box.x - b.box.x)
    .map(({ text }) => text)
    .join(' ')
}

function isBeside({ box: a }: Phrase, { box: b }: Phrase): boolean {
  return Math.abs(a.y + a.height / 2 - b.y - b.height / 2) < Math.max(a.height, b.height) / 2
}

function shared(path: number[], other: number[]): number {
  const differs = path.findIndex((number, index) => number !== other[index])
  return differs < 0 ? path.length : differs
}

/** The page size is not documented. A page with fewer rows is assumed not to be full, so new events displace none. */
const leastRows = 10

/**
 * The events in `before` (newest first) that are missing now. Each new event may push one off the end of a full page.
 */
export function lostEvents(before: string[], now: string[]): string[] {
  const oldest = before.findLastIndex(event => now.includes(event))
  const pushed = now.length < leastRows ? 0 : now.filter(event => !before.includes(event)).length
  return before.filter(
    (event, index) => !now.includes(event) && (index < oldest || before.length - oldest - 1 > pushed),
  )
}
