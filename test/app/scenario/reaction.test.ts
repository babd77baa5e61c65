// The runner must not wait for a reaction that a real cluster has already shown, or never promised.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isUnnoticed } from '../../../app/scenario/reaction.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { readHistory } from '../../../harness/history/history.ts'

/** The recording up to the first event of that phase of a fault. */
function viewAt(name: string, phase: string) {
  const events = readHistory(join(import.meta.dirname, `../../mutations/passing/${name}.jsonl.gz`))
  const end = events.find(event => event.type === 'fault' && event.phase === phase)!.t
  return scenariosOf(events.filter(({ t }) => t < end)).at(-1)!
}

test.for([
  'ssm-loss-of-the-holder',
  'zstack-two-nodes-lost',
  'expressway-power-loss-of-a-peer',
  'generic/pacemaker-partition',
])('a heal need not wait once the cluster has reacted: %s', name => {
  expect(isUnnoticed(viewAt(name, 'healed'))).toBe(false)
})

test('a partition of the primary is unnoticed at first', () => {
  expect(isUnnoticed(viewAt('generic/pacemaker-partition', 'proven'))).toBe(true)
})
