// Slow writes after the heal at 60 s, and how much of them an overloaded test host explains.
import { expect, test } from 'vitest'
import { primaryLost, verdictOn, type Served } from '../served.ts'

const slow = (from, to, every = 1) => ({ from, to, every, slowMs: 1500 })
const stalled = (from, to) => ({ from, to, lateMs: 1500 })
const faultAgainAt = from => ({ faults: [...primaryLost, { ...primaryLost[0], from, to: 80 }] })

test.each<[string, string, Served]>([
  ['a third is slow for good', 'fail', { writes: [slow(60, 100, 3)] }],
  ['a third is slow for 15 s', 'fail', { writes: [slow(62, 77, 3)] }],
  ['a third is slow for 10 s', 'pass', { writes: [slow(62, 72, 3)] }],
  ['a third was slow before the fault too', 'pass', { writes: [slow(0, 100, 3)] }],
  ['one in nine is slow', 'fail', { writes: [slow(60, 100, 9)] }],
  ['one in twelve is slow', 'pass', { writes: [slow(60, 100, 12)] }],
  ['all are slow twice, briefly', 'pass', { writes: [slow(62, 66), slow(69, 73)] }],
  ['all are slow for 16 s, and the host stalls once', 'fail', { writes: [slow(62, 78)], host: stalled(70, 71) }],
  ['a third is slow, and the host stalls once', 'fail', { writes: [slow(60, 100, 3)], host: stalled(70, 71) }],
  ['all are slow while the host stalls', 'unknown', { writes: [slow(62, 78)], host: stalled(62, 80) }],
  ['a third is slow while the host stalls', 'unknown', { writes: [slow(62, 78, 3)], host: stalled(62, 80) }],
  ['they are slow again after the stall', 'fail', { writes: [slow(61, 73), slow(76, 88)], host: stalled(61, 75) }],
  ['a queue outlasts the stall that began it', 'unknown', { writes: [slow(62, 78)], host: stalled(62, 66) }],
  ['that stall is before the last 10 s', 'unknown', { writes: [slow(62, 76)], host: stalled(62, 64), until: 76 }],
  ['they stay slow long after such a stall', 'fail', { writes: [slow(62, 100)], host: stalled(62, 66) }],
  ['all are slow for the 8 s until the next fault', 'pass', { writes: [slow(60, 68)], ...faultAgainAt(68) }],
  ['they were slow before the recovery too', 'fail', { writes: [slow(55, 68)], ...faultAgainAt(68) }],
  ['all are slow for the 12 s until the next fault', 'fail', { writes: [slow(60, 72)], ...faultAgainAt(72) }],
  ['all are slow for the 8 s until the end', 'fail', { writes: [slow(60, 68)], until: 68 }],
])('%s: %s', (_, verdict, served) => {
  expect(verdictOn('no-write-refused-in-service', served).verdict).toBe(verdict)
})
