// Each rule for an entry of a product's table, from what the nodes show in a phase to the verdict.
import { expect, test, vi } from 'vitest'
import type { ReadingFound } from '../../../app/scenario/readings.ts'
import { StateSnapshots, type Degraded } from '../../../app/scenario/state-snapshots.ts'
import { afterFailover, unreadFaults } from '../../../app/scenario/survivors.ts'
import { sameOutputAfterRecovery } from '../../../harness/checks/recovery/same-output-after-recovery.ts'
import { survivorsAnswer } from '../../../harness/checks/availability/survivors-answer.ts'
import { readHistory, type HistoryEvent } from '../../../harness/history/history.ts'
import { notDescribed } from '../../../scripts/validate-history.ts'
import { fault, viewOf } from '../../harness/checks/literal.ts'
import { primary } from '../../harness/checks/story.ts'
import { begun } from '../../harness/checks/tolerances/outcome.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

type Shown = Partial<ReadingFound>

const facts = { rules: 'one\ntwo', state: 'Normal', records: '' }
const healthy = { told: 'a page', facts, clock: { aheadMs: 60_000, errorMs: 10 } }
const withRecords = (records: string): Shown => ({ facts: { ...facts, records } })
const error = { told: '', differs: 'http 500', facts: undefined }
const mayDiffer = [{ fact: '', part: '^hw-.*$', why: 'this run creates it' }]
const lost: Degraded = { faulted: [primary], notice: { down: [primary], limit: 'toldMs', ms: 15_000 } }

/** In that phase, node b shows `shown` in its first `times` readings. */
async function verdictIn(phase: Degraded | 'recovered', shown: Shown, { times = Infinity, atFirst = {} } = {}) {
  simulateTime()
  const { folder, history } = runFiles()
  let show = (_node?: string): Shown => atFirst
  const snapshots = new StateSnapshots({
    history,
    twin: true,
    mayDiffer,
    table: ['a', 'b'].map(node => ({ name: 'page', called: 'the page', node, sameDuringLoss: /rules|records/ })),
    async read(entries, found) {
      for (const { name, called, node } of entries)
        found({ reading: name, called, node, source: 'its manual', ...healthy, ...show(node) })
    },
  })
  await snapshots.before(untilEnd())
  show = node => ({ ...withRecords('hw-1\nhw-2'), ...(node === 'b' && times-- > 0 && shown) })
  await vi.advanceTimersByTimeAsync(20_000)
  await (phase === 'recovered' ? snapshots.after(untilEnd()) : snapshots.during(phase, untilEnd()))
  const events = readHistory(`${folder}/history.jsonl`)
  expect(notDescribed(events)).toEqual([])
  const view = begun(viewOf({ toldMs: 15_000 }, fault(10, 'loss', 'power-off'), events), { mayDiffer })
  return (phase === 'recovered' ? sameOutputAfterRecovery : survivorsAnswer).judge(view).verdict
}

test.each<[string, Shown]>([
  ['an error', error],
  ['a lost setting', { facts: { ...facts, rules: 'one' } }],
  ['settings in another order', { facts: { ...facts, rules: 'two\none' } }],
  ['test data in another order than on the other node', withRecords('hw-2\nhw-1')],
  ['a counter that contradicts its list', { contradiction: '3 counted, 2 listed' }],
  ['a clock that has moved', { clock: { aheadMs: 54_000, errorMs: 10 } }],
])('%s fails in each phase, unless it is seen only once', async (_, shown) => {
  for (const phase of [lost, 'recovered'] as const)
    expect([await verdictIn(phase, shown), await verdictIn(phase, shown, { times: 1 })]).toEqual(['fail', 'pass'])
})

test.each<[string, Shown, Shown, string[]]>([
  ['another state', { facts: { ...facts, state: 'Degraded' } }, {}, ['pass', 'fail']],
  ['test data that is still replicating', withRecords('hw-1'), {}, ['pass', 'pass']],
  ['a clock that has become right', { clock: { aheadMs: 0, errorMs: 10 } }, {}, ['pass', 'pass']],
  ['a contradiction of the healthy cluster', { contradiction: 'b' }, { contradiction: 'a' }, ['pass', 'pass']],
  ['a browser that crashes', { ...error, blind: true }, {}, ['unknown', 'unknown']],
])('%s, when failed over and when recovered', async (_, shown, atFirst, expected) => {
  expect([await verdictIn(lost, shown, { atFirst }), await verdictIn('recovered', shown, { atFirst })]).toEqual(
    expected,
  )
})

test('an entry that credits the lost node is read until it stops, or until the limit', async () => {
  const shown = { working: [primary] }
  expect([await verdictIn(lost, shown, { times: 7 }), await verdictIn(lost, shown)]).toEqual(['pass', 'fail'])
})

test('while a fault changes things on purpose, an entry must still answer', async () => {
  const phase = { ...lost, answersOnly: true }
  expect([await verdictIn(phase, { facts: {} }), await verdictIn(phase, error)]).toEqual(['pass', 'fail'])
})

const step: HistoryEvent = { t: 30_000, type: 'step', step: 'a', phase: 'end', stage: 'observe', title: 'a step' }
const passed = { ...step, check: 'service-is-held', outcome: 'pass' } as const
const registered = fault(5, 'r', 'product-registration').map(event => ({ ...event, effect: 'unharmed' }))
const loss = fault(10, 'f', 'power-off')
const healed = { ...loss[0], t: 25_000, phase: 'healed' }

test.each([
  ['after a power loss', [...fault(10, 'f', 'power-off'), passed], { faulted: [primary], answersOnly: false }],
  ['after another fault', [...fault(10, 'f', 'clock-offset'), passed], { faulted: [primary], answersOnly: true }],
  ['not during a fault that is only timed', [...fault(10, 'f', 'power-off'), step], undefined],
  ['not if only a harmless change remains', [...registered, ...loss, healed, passed], undefined],
  ['not before the failover', [...fault(10, 'f', 'power-off').slice(0, 1), passed], undefined],
])('any scenario reads the table %s', (_, events, expected) => {
  const view = viewOf({}, events)
  expect(afterFailover({ ...view, run: undefined }, { checks: [] })).toEqual(expected)
})

const readAt = (t: number): HistoryEvent => ({ t, type: 'sample', probe: 'survivor', value: {} })
const second = fault(40, 'g', 'power-off').map(event => ({ ...event, node: 'b' }))

test.each([
  ['a fault without a reading', [], `not read during power-off on ${primary}`],
  ['no fault with a reading', [readAt(30_000)], undefined],
  [
    'an overlap after the reading',
    [readAt(30_000), ...second],
    `not read during power-off on b and power-off on ${primary}`,
  ],
  ['no overlap with a reading', [...second, readAt(60_000)], undefined],
])('the result names %s', (_, events, expected) => {
  expect(unreadFaults(viewOf({}, fault(10, 'f', 'power-off'), events))).toBe(expected)
})

test.each([
  ['a power loss', 20_000, true],
  ['only a harmless change', 30_000, false],
])('whether a reading during %s calls for the check', (_, t, expected) => {
  expect(survivorsAnswer.alsoIf(viewOf({}, registered, loss, healed, readAt(t)))).toBe(expected)
})

test('a reading counts for a fault that the cluster has just ended by itself', () => {
  const poweredOn = { t: 20_000, type: 'power', node: primary, action: 'on', after: 19_000, endedFaults: ['f'] }
  expect(unreadFaults(viewOf({}, loss, poweredOn, readAt(22_000), healed))).toBeUndefined()
})
