// No pattern or selector of a user holds up its process, and what it cannot read in time is unknown.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { rejectionIn } from '../../../harness/access/console/errors.ts'
import { answerIn } from '../../../harness/endpoints/endpoint.ts'
import { fatalPatternIn } from '../../../harness/logs.ts'
import { wrongValueIn } from '../../../harness/probes/expected-values.ts'
import { readFirewall } from '../../../harness/probes/firewall-rules.ts'
import { writeAnswerOf } from '../../../harness/systems/generic/records.ts'
import { inTime, SlowPattern, UserPattern } from '../../../harness/text/user-pattern.ts'
import { said } from '../values/judged.ts'

const words = String.raw`^(?:((?:[\w-]+ ?)+)$)$`
const degraded = 'node-1 node-2 and a third member that is suspended (since 12:00)'

/** Only the first timeout of a pattern is long, and one test waits for it. */
async function asKnownToBeSlow(written: string): Promise<void> {
  using usage = vi.spyOn(process, 'threadCpuUsage')
  usage.mockReturnValueOnce({ user: 0, system: 0 }).mockReturnValueOnce({ user: 0, system: 0 })
  inTime(written, () => usage.mockReturnValueOnce({ user: 60e6, system: 0 }))
  expect(() => inTime(written, () => 0)).toThrow(SlowPattern)
  await nextTurn()
}

test('a pattern that backtracks is unknown, and still reads the healthy answer', async () => {
  const check = `extract: '${words}', equals: node-1 node-2`
  expect(said(check, degraded)).toBe(
    `unknown: gave an answer that cannot be judged, because the pattern \`${words}\` takes too long on this text: ` +
      'simplify it, as (a+)+ to a+',
  )
  await nextTurn()
  expect(said(check, 'node-1 node-2')).toMatch(/^yes/)
})

const endless = 'count(for $a in //*, $b in //*, $c in //*, $d in //* return 1)'
const searching = '$[?match(@, "([a-z0-9-]+ ?)+")]'

test.for([
  [`only: '${words}', expect: node-1`, words, degraded],
  [`ignore: '${words}', absent: down`, words, degraded],
  [`primary: '${words}'`, words, degraded],
  [String.raw`metric: 'up{job=~"([a-z0-9-]+ ?)+"}', equals: 1`, '^(?:([a-z0-9-]+ ?)+)$', `up{job="${degraded}"} 1`],
  [`json: '${searching}', count: 0`, searching, JSON.stringify([degraded])],
  [`xpath: '${endless}', equals: 1`, endless, `<a>${'<b/>'.repeat(200)}</a>`],
])('%s is unknown if it takes too long', async ([keys = '', written = '', text]) => {
  await asKnownToBeSlow(written)
  expect(said(keys, text)).toMatch(/^unknown: .* takes too long/)
})

test('a pattern that has only waited for a CPU is not slow', async () => {
  await asKnownToBeSlow('waiting')
  const waitsMs = [100, 0]
  const work = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, waitsMs.shift() ?? 0)
  expect(inTime('waiting', work)).toBe('timed-out')
})

test('lines that are each quick enough share one limit', async () => {
  const pattern = new UserPattern('^(a+)+$')
  await asKnownToBeSlow(pattern.source)
  expect(() => Array.from({ length: 100_000 }, () => pattern.test(`${'a'.repeat(16)}!`))).toThrow(SlowPattern)
})

test('the patterns of consoles, logs, firewalls, endpoints and writes have the same limit', async () => {
  await asKnownToBeSlow(words)
  const lists = { badNews: [{ pattern: words, why: '', source: '' }], expected: [] }
  expect(() => rejectionIn(degraded, words)).toThrow(SlowPattern)
  expect(() => fatalPatternIn(lists, { program: 'db', text: degraded })).toThrow(SlowPattern)
  expect(() => readFirewall(`table ${degraded} {\naccept\n}`, words)).toThrow(SlowPattern)
  expect(wrongValueIn({ text: degraded }, { extract: words, equals: 'a' })).toContain('takes too long')
  const response = { status: 200, body: degraded, host: '127.0.0.1' }
  expect(answerIn({ server: { pattern: words } }, response)).toEqual({ status: 200, server: null })
  expect(writeAnswerOf({ code: 1, stdout: '', printed: degraded }, words).phase).toBe('info')
})
