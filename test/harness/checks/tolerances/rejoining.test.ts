// The edges of what is accepted after the heal at 20 s.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../harness/check.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { rebooted } from '../../systems/generic/fencing/fenced.ts'
import { nodes } from '../../systems/generic/replication/replicated.ts'
import { sample, sampleSeries } from '../literal.ts'
import { within } from '../primaries.ts'
import { rejoins, sick, story, type Change } from '../rejoining.ts'
import { outcome } from './outcome.ts'

const judged = (check: string, view: ScenarioView): string[] => outcome(judgeScenario(view, [check])[0]!)

test('a returning node that looked healthy may restart within 15 s', () => {
  const restarts = (t: number): string[] => judged('cluster-converges', story([['a', sick, [t, t + 4]]]))
  expect([20, 34, 35].map(restarts)).toEqual([['pass'], ['pass', 'restart-to-rejoin'], ['fail']])
})

test('so may its replication', () => {
  const restarts = (from: number): string[] => {
    const upstreams = nodes.flatMap(node =>
      sampleSeries(0, 100, 1000, t => {
        const name = t < 10 ? 'a' : 'b'
        const isAlone = node === name || (node === 'a' && within(t, [from, from + 4]))
        return sample(t, 'upstream', isAlone ? { kind: 'none' } : { kind: 'node', name }, { node })
      }),
    )
    return judged('standbys-follow-the-primary', story([], upstreams))
  }
  expect([20, 34, 35].map(restarts)).toEqual([['pass'], ['pass', 'restart-to-rejoin'], ['fail']])
})

test('an endpoint that fails for less than 1 s is not a relapse', () => {
  const fails = (from: number, to: number): string[] => {
    const connections = sampleSeries(0, 100, 100, t =>
      within(t, [from, to])
        ? sample(t, 'web-tcp', undefined, { from: 'harness', error: 'refused' })
        : sample(t, 'web-tcp', { connected: true }, { from: 'harness' }),
    )
    return judged('cluster-converges', story([rejoins], connections, { doors: [{ name: 'web' }] }))
  }
  expect(fails(21, 21.95)).toEqual(['pass'])
  expect(fails(60, 60.95)).toEqual(['pass', 'brief-endpoint-failure'])
  expect(fails(60, 61.05)).toEqual(['fail'])
})

test.each<[string, Change, number]>([
  ['looks healthy may be fenced within 15 s', rejoins, 35],
  ['recovers late may be fenced until that has lasted 5 s', ['a', sick, [20, 38]], 43],
  ['stays unhealthy may be fenced within 30 s', ['a', sick, [20, 60]], 50],
])('a node that %s', (_, change, edge) => {
  const boots = nodes.flatMap(node => [1, 99].map(t => sample(t, 'boot', { boot: 'b' }, { node })))
  const fenced = (t: number): string[] =>
    judged('no-healthy-node-fenced', story([change], [...boots, ...rebooted('a', t, t + 1)]))
  expect([edge - 0.1, edge + 0.1].map(fenced)).toEqual([['pass', 'fencing-after-heal'], ['fail']])
})
