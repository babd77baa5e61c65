// An address names the member that had it last.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../harness/check.ts'
import { nodesAt } from '../../../../harness/checks/analysis/addresses.ts'
import { sample, viewOf } from '../literal.ts'

const changes = [
  [10, 'a', '10.0.0.3'],
  [20, 'a', null],
  [30, 'b', '10.0.0.3'],
  [40, 'a', '10.0.0.2'],
] as const
const nodes = ['a', 'b'].map((name, index) => ({ name, addresses: { public: `10.0.0.${index + 1}` } }))
const events = changes.map(([seconds, node, address]) => sample(seconds, 'pod-address', { address }, { node }))
const view = { ...viewOf({}, ...events), run: { target: { nodes } } } as unknown as ScenarioView

test.for([
  [5, '10.0.0.1', '10.0.0.2'],
  [25, '10.0.0.3', '10.0.0.2'],
  [35, undefined, '10.0.0.3'],
  [45, '10.0.0.2', '10.0.0.3'],
] as const)('after %i s they are at %s and %s', ([seconds, ...expected]) => {
  expect(nodesAt(view, seconds * 1000).map(({ addresses }) => addresses.public)).toEqual(expected)
})
