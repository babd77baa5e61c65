// The edges of the tolerance for ZStack nodes that have not found each other since a partition.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import { zstackChecks } from '../../../../harness/systems/zstack/checks/index.ts'
import { sample, sampleSeries } from '../literal.ts'
import { checkOf } from '../operations.ts'
import { frame, inOrder, type Fault } from '../small-clusters.ts'
import { outcome } from './outcome.ts'

const nodes = ['nfs-1', 'nfs-2', 'nfs-3']
const until = 200

type Alive = (node: string, seconds: number) => string[]

function judge(faults: Fault[], alive: Alive): string[] {
  const consoles = nodes.flatMap(node =>
    sampleSeries(1, until, 3000, seconds =>
      sample(seconds, 'console', { runsOn: [], services: nodes, alive: alive(node, seconds) }, { node }),
    ).filter(({ t }) => !faults.some(fault => silences(fault, node, t / 1000))),
  )
  const framed = frame({ nodes, faults, until, promises: [], bounds: { viewsAgreeMs: 30_000 } })
  return scenariosOf(inOrder([...framed, ...consoles])).flatMap(view =>
    outcome(checkOf(zstackChecks, 'views-agree').judge(view)),
  )
}

function silences({ effect, node, from, to }: Fault, asked: string, seconds: number): boolean {
  return ['frozen', 'off'].includes(effect) && node === asked && from <= seconds && seconds <= to
}

const first: Fault = { fault: 'isolate', effect: 'cut-off', node: 'nfs-1', from: 10, to: 40 }
const second: Fault = { ...first, node: 'nfs-3', to: 100 }

/** From the faults until the given time, every node sees only itself. */
function aloneUntil(rejoined: number): Alive {
  return (node, seconds) => (seconds > 15 && seconds < rejoined ? [node] : nodes)
}

test.for(['cut-off', 'frozen', 'off'] as const)('two nodes may miss each other while a third is %s', effect => {
  expect(judge([first, { ...second, effect }], aloneUntil(125))).toEqual(['pass', 'gossip-retries'])
})

test('the third may also go away after the heal', () => {
  expect(
    judge([first, { ...second, from: 45 }], (node, seconds) => {
      if (seconds < 15 || seconds > 110) return nodes
      return node === 'nfs-1' || seconds > 50 ? [node] : ['nfs-2', 'nfs-3']
    }),
  ).toEqual(['pass', 'gossip-retries'])
})

test('a node must show another that already shows it', () => {
  const alive: Alive = (node, seconds) =>
    node === 'nfs-2' && seconds > 45 && seconds < 100 ? ['nfs-1', 'nfs-2'] : aloneUntil(100)(node, seconds)
  expect(judge([first, second], alive)).toEqual(['fail', 'gossip-retries'])
})

test('they must meet within the limit once the third is back', () => {
  expect(judge([first, second], aloneUntil(137))).toEqual(['fail', 'gossip-retries'])
})

test('they must meet within the limit if every node can be reached', () => {
  expect(judge([first], aloneUntil(80))).toEqual(['fail'])
  expect(judge([first, { ...second, effect: 'hurt' }], aloneUntil(80))).toEqual(['fail'])
})

test('once they have met, they must agree about the third', () => {
  const alive: Alive = (node, seconds) => (node === 'nfs-2' && seconds < 100 ? ['nfs-1', 'nfs-2'] : nodes)
  expect(judge([first, second], alive)).toEqual(['fail'])
})

test('a node must not lose the other again after they have met', () => {
  const alive: Alive = (node, seconds) => {
    if (seconds < 15 || seconds > 100) return nodes
    return node === 'nfs-3' || (node === 'nfs-1' && seconds > 55) ? [node] : ['nfs-1', 'nfs-2']
  }
  expect(judge([first, second], alive)).toEqual(['fail'])
})
