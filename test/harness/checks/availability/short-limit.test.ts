// A user's outage limit is a length of time, even if it is as short as a lost packet.
import { expect, test } from 'vitest'
import { verdictOn, type Served } from '../served.ts'

const refused = (from: number, to: number) => ({ from, to, status: 503 })
const brief = refused(10, 10.4)
const standbyLost = {
  scenario: 'any/loss-of-another-node',
  faults: [{ effect: 'off' as const, node: 'n2', from: 10, to: 60 }],
}

test.each<[name: string, served: Served, outage: string, sporadic: string]>([
  ['a failover within the limit', { requests: [brief] }, 'pass', 'pass'],
  ['a longer failover', { requests: [refused(10, 12)] }, 'fail', 'pass'],
  ['a lost packet after the failover', { requests: [brief, { from: 12.2, to: 12.3 }] }, 'pass', 'pass'],
  ['a long partial failure', { requests: [{ ...refused(10, 30), every: 2 }] }, 'fail', 'pass'],
  ['short outages that together take longer', { requests: [brief, refused(11.5, 11.9)] }, 'pass', 'fail'],
  ['a second outage', { requests: [brief, refused(30, 30.4)] }, 'pass', 'fail'],
  ['an outage after the recovery', { requests: [brief, refused(90, 90.4)] }, 'pass', 'fail'],
  ['an outage when a standby is lost', { ...standbyLost, requests: [brief] }, 'pass', 'fail'],
  ['the same on each node', { ...standbyLost, eachNode: true, requests: [brief] }, 'pass', 'fail'],
])('with a limit of 1 s: %s', (_, served, ...verdicts) => {
  const on = (check: string) => verdictOn(check, { ...served, limits: { outageMs: 1000 } }).verdict
  expect([on('outage-shorter-than-bound'), on('no-read-refused-in-service')]).toEqual(verdicts)
})

test('a limit of zero allows no refusal', () => {
  const served = { requests: [refused(10, 10.05)], limits: { outageMs: 0 } }
  expect(verdictOn('no-read-refused-in-service', served).verdict).toBe('fail')
})
