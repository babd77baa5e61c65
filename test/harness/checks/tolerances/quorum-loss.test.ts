// n2 and n3 lose power at 10 s. The quorum is back with n2 at 40 s, and n3 follows at 100 s. n1 keeps running.
import { expect, test } from 'vitest'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { sample, sampleSeries } from '../literal.ts'
import { within, type Period } from '../primaries.ts'
import { viewOf, type Trouble } from '../served.ts'

const until = 140
const checks = ['no-read-refused-in-service', 'outage-shorter-than-bound']
const faults = [
  { effect: 'off' as const, node: 'n2', from: 10, to: 40 },
  { effect: 'off' as const, node: 'n3', from: 10, to: 100 },
]
const refusing = (from: number, to: number, node = 'n1'): Trouble => ({ node, from, to, error: 'refused' })
/** As with Patroni, which restarts as a standby, and stops again for pg_rewind. */
const restarts = [refusing(55, 56), refusing(60, 90)]

/** By default, n1 is primary until 15 s, and n2 from 45 s on. */
function verdictsOn({ n1 = '0-15', n2 = '45-140', requests = restarts, convergenceMs = 120_000, target = {} }) {
  const periodsIn = (text = '') => text.split(' ').map(period => period.split('-').map(Number) as Period)
  const roles = ['n1', 'n2', 'n3'].flatMap(node =>
    sampleSeries(0, until, 500, seconds =>
      sample(seconds, 'word', { holds: within(seconds, ...periodsIn({ n1, n2 }[node])), whole: true }, { node }),
    ).filter(({ t }) => !faults.some(fault => fault.node === node && within(t / 1000, [fault.from, fault.to]))),
  )
  const view = viewOf({
    scenario: 'any/two-node-failure',
    eachNode: true,
    limits: { outageMs: 20_000, convergenceMs },
    faults,
    requests: [...faults, ...requests],
    writes: [{ from: 10, to: 45 }],
    until,
    more: roles,
  })
  const run = { ...view.run!, target: { ...view.run!.target, ...target } }
  return judgeScenario({ ...view, run }, checks).map(({ verdict }) => verdict)
}

test('a primary that stepped down and was replaced may restart twice', () => {
  expect(verdictsOn({})).toEqual(['pass', 'pass'])
})

test('its rejoin must end within the limit for convergence, counted from when the quorum is back', () => {
  expect(verdictsOn({ convergenceMs: 50_500 })).toEqual(['pass', 'pass'])
  expect(verdictsOn({ convergenceMs: 49_000 })).toEqual(['pass', 'fail'])
})

test.for([
  ['it was a standby', { n1: '', n2: '0-10 45-140' }],
  ['it has stayed primary', { n1: '0-140', n2: '' }],
  ['it is primary again', { n1: '0-15 45-140', n2: '' }],
  ['it was primary again', { n1: '0-15 45-50', n2: '52-140' }],
  ['it becomes primary while it refuses', { n1: '0-15 62-140', n2: '45-61' }],
  ['it lost its role only with a quorum', { n1: '0-50', n2: '52-140' }],
  ['no other node is seen to take over', { n2: '' }],
  ['the cluster is active-active', { target: { activeActive: true } }],
  [
    'the cluster has several services',
    { target: { services: ['a', 'b'].map(name => ({ name, endpoints: ['web'] })) } },
  ],
  ['its successor refuses too', { requests: [...restarts, refusing(60, 90, 'n2')] }],
  ['the cluster has recovered', { requests: [refusing(115, 138)] }],
] as const)('the survivor is not excused if %s', ([, told]) => {
  expect(verdictsOn(told)).toContain('fail')
})
