// Any cluster is judged by what its owner's commands say, and a command that is late never says no.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { genericChecks } from '../../../../../harness/systems/generic/checks/index.ts'
import { fault, heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { endpoint, record, viewOf } from '../literal.ts'

function judge(name: string, lacks: string[], ...events: HistoryEvent[][]) {
  const check = genericChecks.find(check => check.name === name)
  if (!check) throw new Error(`no check is called ${name}`)
  return check.judge(viewOf(lacks, ...events))
}

const cut = [...fault(10, 'cut', 'isolate', 'n1'), ...heal(20, 'cut', 'isolate', 'n1')]
const one = (...events: HistoryEvent[][]) => judge('one-holder-at-a-time', ['majority'], ...events)

test('two nodes that hold the service at the same time are two too many', () => {
  const first = record('n1', 0, 30, seconds => seconds < 10.5)
  expect(
    one(
      cut,
      endpoint(0, 30),
      first,
      record('n2', 0, 30, seconds => seconds > 12),
    ),
  ).toMatchObject({ verdict: 'pass' })
  expect(
    one(
      cut,
      endpoint(0, 30),
      first,
      record('n2', 0, 30, seconds => seconds > 8),
    ),
  ).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('n2 and n1: both reported being primary from 8'),
  })
})

test('clients that are answered by both in turn see two as well', () => {
  const nodes = [record('n1', 0, 30, () => true), record('n2', 0, 30, () => false)]
  expect(
    one(
      cut,
      endpoint(0, 30, seconds => (seconds > 12 && seconds % 2 === 0 ? 'n2' : 'n1')),
      ...nodes,
    ),
  ).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('both answered clients in turn'),
  })
})

test('a node whose command is late has not said no: nothing is known', () => {
  const second = record('n2', 0, 30, () => false)
  expect(
    one(
      [...fault(10, 'cut', 'isolate', 'n1'), ...heal(28, 'cut', 'isolate', 'n1')],
      endpoint(0, 30),
      record('n1', 0, 30, seconds => (seconds > 12 && seconds < 25 ? null : true)),
      second,
    ),
  ).toMatchObject({
    verdict: 'unknown',
    why: expect.stringContaining('there is no sample of the role of n1 for'),
  })
})

test('what a fault made silent is excused until it is heard again', () => {
  const hang = [...fault(10, 'hang', 'pause-process', 'n1'), ...heal(20, 'hang', 'pause-process', 'n1')]
  const first = record('n1', 0, 30, seconds => (seconds > 10 && seconds < 21 ? null : seconds < 10))
  expect(
    one(
      hang,
      endpoint(0, 30),
      first,
      record('n2', 0, 30, seconds => seconds > 14),
    ),
  ).toMatchObject({ verdict: 'pass' })
})

test('a failback is allowed unless the target file guarantees that there is none', () => {
  const back = [
    record('n1', 0, 60, seconds => seconds < 10 || seconds > 50),
    record('n2', 0, 60, seconds => seconds > 11 && seconds < 49),
  ]
  const off = [...fault(10, 'off', 'power-off', 'n1'), ...heal(30, 'off', 'power-off', 'n1')]
  expect(judge('no-automatic-failback', ['majority'], off, ...back)).toMatchObject({ verdict: 'fail' })
  expect(genericChecks.find(({ name }) => name === 'no-automatic-failback')?.needs).toContain('no-failback')
})

test('a takeover may come late after a short fault, unless the primary had recovered', () => {
  const short = [...fault(10, 'cut', 'isolate', 'n1'), ...heal(13, 'cut', 'isolate', 'n1')]
  const heldAgainUntil = (until: number) =>
    judge(
      'no-automatic-failback',
      ['majority'],
      short,
      record('n1', 0, 60, seconds => seconds < 12 || (seconds > 15 && seconds < until)),
      record('n2', 0, 60, seconds => seconds > until + 2),
    ).verdict
  expect([heldAgainUntil(25), heldAgainUntil(45)]).toEqual(['pass', 'fail'])
})

test('a thawed node has taken the service back only where the other one gives way', () => {
  const freeze = [...fault(10, 'freeze', 'freeze-node', 'n1'), ...heal(30, 'freeze', 'freeze-node', 'n1')]
  const verdict = (first: (seconds: number) => boolean, second: (seconds: number) => boolean) => {
    const woken = [...record('n1', 0, 10, () => true), ...record('n1', 30, 60, first)]
    const view = viewOf(['majority'], freeze, woken, record('n2', 0, 60, second))
    const check = genericChecks.find(({ name }) => name === 'no-automatic-failback')
    return check?.judge({ ...view, bounds: { ...view.bounds, letGoMs: 60_000 } }).verdict
  }
  const untilItKnows = (seconds: number) => seconds < 31
  expect(verdict(untilItKnows, seconds => seconds > 14)).toBe('pass')
  expect(
    verdict(
      seconds => seconds > 35 && seconds < 45,
      seconds => seconds > 14,
    ),
  ).toBe('fail')
  expect(verdict(Boolean, seconds => seconds > 14 && untilItKnows(seconds))).toBe('fail')
})

test('a cluster that fails over between two samples is still healthy', () => {
  const word = (node: string, holds: (seconds: number) => boolean) =>
    sampleSeries(0, 40, 2000, seconds =>
      sample(seconds, 'word', { holds: holds(seconds), whole: true }, { node, tookMs: 50 }),
    )
  const at = (node: string, last: boolean) => word(node, seconds => (seconds > 37 ? last : !last))
  expect(judge('cluster-converges', ['majority'], cut, endpoint(0, 40), at('n1', true), at('n2', false))).toMatchObject(
    {
      verdict: 'pass',
    },
  )
})

test('a fault may come before the cluster is healthy again, unless recovery is checked', () => {
  const again = [...fault(28, 'again', 'isolate', 'n1'), ...heal(32, 'again', 'isolate', 'n1')]
  const words = ['n1', 'n2'].flatMap(node =>
    sampleSeries(0, 50, 2000, s =>
      sample(s, 'word', { holds: node === 'n2', whole: s < 10 || s > 35 }, { node, tookMs: 50 }),
    ),
  )
  const view = viewOf(['majority'], cut, again, endpoint(0, 50), words)
  const check = genericChecks.find(({ name }) => name === 'cluster-converges')
  const promising = (checks: string[]) => check?.judge({ ...view, begin: { t: 0, promises: checks } as never }).verdict
  expect([promising(['cluster-converges']), promising([])]).toEqual(['unknown', 'pass'])
})
