// The outage and the loss of a client, from literal writes.
import { expect, test } from 'vitest'
import { lossOf, outageOf, watchedUntil, type Attempt } from '../../../scripts/presets/figures.ts'

/**
 * Each character is 100 ms: `+` is an acknowledgement, `L` one of a record that is lost, `x` a failure, and `f` one on
 * the faulted node. `X` is an acknowledgement by the node of `x` as the only primary, and `s` a failure on its standby.
 */
function attemptsIn(line: string): Attempt[] {
  return line.split('').flatMap((mark, index) =>
    mark === ' '
      ? []
      : {
          record: mark,
          node: '+L'.includes(mark) ? undefined : mark.toLowerCase(),
          ok: '+LX'.includes(mark),
          atMs: index * 100,
        },
  )
}

test.for([
  { when: 'all writes succeed', line: '++++++++++++', ms: 0, errorMs: 200 },
  { when: 'writes are refused', line: '++++++xxxxx+++', ms: 500, errorMs: 300 },
  { when: 'writes time out', line: '++++++    x    x+++', ms: 1000, errorMs: 700 },
  { when: 'the last failure is on the faulted node', line: '++++++xfxxf+++', ms: 500, errorMs: 400 },
  { when: 'an earlier failure is on the faulted node', line: '++++++fxxfx+++', ms: 500, errorMs: 300 },
  { when: 'the last failures are not on the new primary', line: '++++++fsxfsXXX', ms: 500, errorMs: 500 },
  { when: 'the last failure is on the new primary', line: '++++++xfsfxXXX', ms: 500, errorMs: 300 },
  { when: 'some writes still fail after the first success', line: '++++++xxxxx++x+x+++', ms: 700, errorMs: 500 },
  { when: 'only the faulted node still fails', line: '++++++xxxxx++f+f+++', ms: 500, errorMs: 300 },
  { when: 'a slow client succeeds by chance', line: '+ + + + x x x + + + + + x + +', ms: 1100, errorMs: 1100 },
  { when: 'a slow client has ten successes', line: '+ + + + x x x + + + + + + + + + + x +', ms: 600, errorMs: 600 },
  { when: 'a write fails over a second later', line: '++++++xxxxx+++++++++++x+', ms: 500, errorMs: 300 },
  { when: 'one write waits', line: '++++++            +++', ms: 1200, errorMs: 200 },
  { when: 'one write waits, but counts as served', line: '++++++        +++', ms: 800, errorMs: 800 },
  { when: 'the service never returns', line: '++++++xxxxxx', ms: 600, errorMs: 300 },
  { when: 'a second outage is longer', line: '++++++x+++xxx++', ms: 300, errorMs: 300 },
  { when: 'writes failed before the fault', line: '+xxx+++++x+++', ms: 100, errorMs: 300 },
])('the outage if $when', ({ line, ms, errorMs }) => {
  expect(outageOf(attemptsIn(line), { fromMs: 500, toMs: line.length * 100, faulted: 'f' })).toEqual({ ms, errorMs })
})

test('a client without an acknowledgement has measured no outage', () => {
  expect(() => outageOf(attemptsIn('xxx'), { fromMs: 0, toMs: 300, faulted: 'f' })).toThrow('had no write acknowledged')
})

test.for([
  { when: 'only failed writes are missing', line: '+++xx+++', records: 0, ms: 0, errorMs: 200 },
  { when: 'acknowledged writes are missing', line: '+++LLLLxx+++', records: 4, ms: 300, errorMs: 200 },
  { when: 'one of three writers loses records', line: '++L++L++L++', records: 3, ms: 600, errorMs: 600 },
  { when: 'two lost records are far apart', line: '+L+++++++L+', records: 2, ms: 800, errorMs: 200 },
])('the loss if $when', ({ line, records, ms, errorMs }) => {
  expect(lossOf(attemptsIn(line), record => record !== '+')).toEqual({ records, ms, errorMs })
})

test("outages are compared until Haywire's last write, or without a workload until its last sample", () => {
  const sample = { type: 'sample', t: 80 }
  const operations = [
    { type: 'op', f: 'write', t: 70 },
    { type: 'op', f: 'read', t: 77 },
  ]
  expect([watchedUntil([...operations, sample]), watchedUntil([sample])]).toEqual([70, 80])
})
