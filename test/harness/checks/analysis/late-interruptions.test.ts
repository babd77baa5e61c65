// What the nodes without a fault may do to their clients. Node n1 has a fault from 10 s to 60 s.
import { expect, test } from 'vitest'
import { sample, sampleSeries } from '../literal.ts'
import { verdictOn, type Served } from '../served.ts'

const roles = (primaryAt: (t: number) => string) =>
  ['n1', 'n2', 'n3'].flatMap(node =>
    sampleSeries(0, 110, 1000, t => sample(t, 'word', { holds: node === primaryAt(t) }, { node })),
  )
const takeover = roles(t => (t < 15 ? 'n1' : 'n2'))
const failback = roles(t => (t < 15 || t > 41 ? 'n1' : 'n2'))
const followsAt = (turn: number) => [
  ...takeover,
  ...sampleSeries(0, 110, 1000, t =>
    sample(t, 'upstream', { kind: 'node', name: t < turn ? 'n1' : 'n2' }, { node: 'n3' }),
  ),
]
const n1From30 = (change: object) =>
  takeover.map(event => (event.node === 'n1' && event.t > 30_000 && event.t < 60_000 ? { ...event, ...change } : event))
const givesUp = n1From30({ value: { holds: false, whole: false } })
const unreachable = n1From30({ value: undefined, error: 'unreachable' })
const refuses = (from: number, node?: string) => [{ from, to: from + 5, node, error: 'refused' }]
const atVip = { eachNode: undefined, requests: refuses(40) }

test.each<[string, string, Served]>([
  ['a standby restarts within 15 s of the takeover', 'pass', { requests: refuses(29, 'n3'), more: takeover }],
  ['it restarts later', 'fail', { requests: refuses(31, 'n3'), more: takeover }],
  ['it restarts later to follow the new primary', 'pass', { requests: refuses(40, 'n3'), more: followsAt(45) }],
  ['it restarts long after it has followed', 'fail', { requests: refuses(40, 'n3'), more: followsAt(20) }],
  ['it restarts as the role moves again', 'pass', { requests: refuses(40, 'n3'), more: failback }],
  ['it restarts as the faulted node gives up', 'fail', { requests: refuses(40, 'n3'), more: givesUp }],
  ['a VIP fails as the faulted node gives up', 'pass', { ...atVip, more: givesUp }],
  ['it fails as Haywire finds that node unreachable', 'fail', { ...atVip, more: unreachable }],
  ['no role moves, and all nodes notice the loss late', 'pass', { requests: refuses(40) }],
  ['no role moves, and one node refuses late', 'fail', { requests: refuses(40, 'n3') }],
  ['a VIP moves without a gap, and fails later', 'fail', { ...atVip, more: takeover }],
])('%s: %s', (_, verdict, served) => {
  expect(verdictOn('no-read-refused-in-service', { eachNode: true, ...served }).verdict).toBe(verdict)
})

test.each([
  ['n1', 'pass'],
  ['n3', 'fail'],
])('as a killed service is started again, %s refuses clients: %s', (node, verdict) => {
  const faults = [{ effect: 'hurt' as const, node: 'n1', from: 10, to: 60 }]
  const served = { eachNode: true as const, faults, requests: refuses(61, node), more: takeover }
  expect(verdictOn('recovery-interrupts-nobody', served).verdict).toBe(verdict)
})

test.each([
  [2, 'pass'],
  [10, 'fail'],
])('while n1 rejoins, n3 refuses to read registers for %i s: %s', (length, verdict) => {
  const rejoining = takeover.map(event =>
    event.node === 'n1' && event.t > 15_000 && event.t < 90_000 ? { ...event, value: { whole: false } } : event,
  )
  const reads = sampleSeries(0, 100, 500, t => {
    const phase = t >= 70 && t < 70 + length ? 'fail' : 'ok'
    return { t: t * 1000, type: 'op', id: 2 * t, client: 'registers', f: 'get', key: '1', node: 'n3', phase }
  })
  const served = { eachNode: true as const, more: [...rejoining, ...reads] }
  expect(verdictOn('no-read-refused-in-service', served).verdict).toBe(verdict)
})
