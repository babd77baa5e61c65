// Clients on the test host wait for a CPU as long as any other process does.
import { expect, test } from 'vitest'
import { watchClientStalls } from '../../../app/run/client-stalls.ts'
import { targetWith } from '../../harness/systems/generic/endpoint-target.ts'

const crowd = { waitMs: () => 200 }

test.for([
  ['a command on the test host', targetWith('a: { command: ask }'), { 'client container': 800 }],
  ['only a URL', targetWith('a: http://192.0.2.1/'), {}],
  ['a client container', { ...targetWith('a: { command: ask }'), clientContainer: {} }, {}],
])('the stall for %s', ([, target, expected]) => {
  expect(watchClientStalls(target, crowd)()).toEqual(expected)
})
