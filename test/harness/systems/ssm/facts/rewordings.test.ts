// In other words, each fact is the same or unreadable. It never has another value.
import { expect, test } from 'vitest'
import { isUnread, marked } from '../../../../../harness/systems/ssm/facts/values.ts'
import { rewordingOf, type Rewording } from '../../../../stand-ins/rewording/rewording.ts'
import { pageIn, pages, statusIn, transcript } from './recorded.ts'

const rewordings = Array.from({ length: 200 }, (_, index) => rewordingOf('ssm', index + 1))
/** These are shown, but not judged as they are: sentences, and lags, which are empty while there is none. */
const notFacts = /message|tabs|systemInformation|Lag$/

function leavesOf(value: unknown, path = ''): [string, unknown][] {
  if (typeof value !== 'object' || value === null) return notFacts.test(path) ? [] : [[path, value]]
  const length: [string, unknown][] =
    Array.isArray(value) && !notFacts.test(path) ? [[`${path}.length`, value.length]] : []
  return [...length, ...Object.entries(value).flatMap(([key, part]) => leavesOf(part, `${path}.${key}`))]
}

const consoles = ['active', 'standby', 'survivor', 'catching-up', 'database-failed', 'stopped']
  .map(state => `simulator-${state}`)
  .concat('twin-active', 'twin-survivor', 'not-enabled')

const readers: Record<string, (rewording: Rewording) => Promise<object>> = Object.fromEntries([
  ...consoles.map(name => [
    name,
    (rewording: Rewording) => statusIn(rewording.console(transcript(name).replaceAll('\r', ''))),
  ]),
  ...Object.keys(pages).map(name => [name, (rewording: Rewording) => pageIn(name, text => rewording.phrase(text))]),
])

const inconclusive = new Set<number>()

test.for(Object.entries(readers))('%s', async ([, read]) => {
  const plain = leavesOf(marked(await read(rewordingOf('ssm', ''))))
  expect(plain.filter(([, value]) => isUnread(value))).toEqual([])
  const found = await Promise.all(
    rewordings.map(async (rewording, index) => {
      const leaves = new Map(leavesOf(marked(await read(rewording))))
      const unread = [...leaves].flatMap(([path, value]) => (isUnread(value) ? path : []))
      const differing = plain.filter(([path, value]) => leaves.get(path) !== value)
      const wrong = differing.filter(([path]) => !unread.some(part => `${path}.`.startsWith(`${part}.`)))
      return {
        seed: index + 1,
        kinds: rewording.kinds,
        unread,
        wrong: wrong.map(([path]) => `${path}: ${String(leaves.get(path))}`),
      }
    }),
  )
  expect(found.filter(({ wrong }) => wrong.length > 0)).toEqual([])
  for (const { seed, unread } of found) if (unread.length > 0) inconclusive.add(seed)
  // Only other words may cost a fact.
  const hasOtherWords = (kinds: string[]): boolean => kinds.some(kind => kind.startsWith('other '))
  expect(found.filter(({ kinds, unread }) => unread.length > 0 && !hasOtherWords(kinds))).toEqual([])
})

test('as many of those seeds leave a fact unreadable as the benchmarks say', () => {
  expect(inconclusive.size).toBe(62)
})
