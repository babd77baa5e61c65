// Haywire's own audits load the nodes after the watch, so an answer that is late then is not an outage.
import { expect, test } from 'vitest'
import { ack, checks, fault, heal, sample, sampleSeries, viewOf } from '../literal.ts'

/** Pages that are asked for from 10 s to 13 s, long after the heal, fare so. */
function verdict(fare, watchedUntilS, ...more) {
  const page = (seconds, tookMs) => sample(seconds, 'vip-https', { status: 200 }, { from: 'harness', tookMs })
  const view = viewOf(
    { recoveryGapMs: 1500 },
    fault(2, 'cut'),
    heal(3, 'cut'),
    sampleSeries(0, 16, 10, seconds => sample(seconds, 'vip-tcp', { connected: true }, { from: 'harness' })),
    sampleSeries(0, 10, 200, seconds => page(seconds, 10)),
    sampleSeries(10, 13, 200, seconds =>
      fare === 'late' ? page(seconds, 3000) : { ...page(seconds, 3000), value: undefined, error: 'timeout' },
    ),
    sampleSeries(13, 16, 200, seconds => page(seconds, 10)),
    { t: watchedUntilS * 1000, type: 'step', step: 'settled', title: 'steady', phase: 'end', stage: 'settle' },
    ...more,
  )
  return checks['recovery-interrupts-nobody'].judge(view).verdict
}

test('answers that are late only after the watch are no interruption', () => {
  expect(verdict('late', 9.9)).toBe('pass')
})

test('clients that still write are watched', () => {
  expect(verdict('late', 9.9, ack(14, 'at last'))).toBe('fail')
})

test('those that were late before are one, and so are those that never come', () => {
  expect([verdict('late', 10.1), verdict('lost', 9.9)]).toEqual(['fail', 'fail'])
})
