// How a scenario ends, for everything that can be known of it then; what holds at the same time has an order.
import { expect, test } from 'vitest'
import { scenarioResultOf, type EndedScenario } from '../../../app/scenario/outcome.ts'
import { ExpectationFailed } from '../../../harness/scenario/steps/story.ts'

const scenario = { id: 'ssm/told', title: 'a promise', covers: ['SSM-1'] }
const calm: EndedScenario = { scenario, verdicts: [], unhealed: [], interrupted: false, destroying: [] }
const pass = { check: 'views-agree', verdict: 'pass', why: 'they did' } as const
const fail = { check: 'no-failback', verdict: 'fail', why: 'it moved back' } as const
const unknown = { check: 'reads-see-no-gap', verdict: 'unknown', why: 'no samples' } as const
const limit = new Error('it took too long')
const failed = new ExpectationFailed('expected a page')

test.each<[string, Partial<EndedScenario>, string, string, boolean]>([
  ['every check passed', { verdicts: [pass] }, 'pass', '', false],
  ['nothing was judged', {}, 'inconclusive', 'no check was judged', false],
  ['one check failed', { verdicts: [pass, fail, unknown] }, 'fail', 'no-failback: it moved back', true],
  ['one could not be judged', { verdicts: [pass, unknown] }, 'inconclusive', 'reads-see-no-gap: no samples', true],
  ['the body ended early', { verdicts: [pass], error: limit }, 'inconclusive', 'it took too long', true],
  [
    'a failed expectation has its own verdict',
    { verdicts: [fail], error: failed },
    'fail',
    'no-failback: it moved back',
    true,
  ],
  [
    'a failure counts though the body ended early',
    { verdicts: [fail], error: limit },
    'fail',
    'no-failback: it moved back',
    true,
  ],
  [
    'an interruption comes before a failure',
    { verdicts: [fail], interrupted: true },
    'interrupted',
    'interrupted; every fault was healed',
    true,
  ],
  [
    'what is left broken comes before all',
    { verdicts: [fail], interrupted: true, unhealed: ['isolate node-1: nft -f x'] },
    'unhealed',
    'isolate node-1: nft -f x',
    true,
  ],
  [
    'a cluster that was taken apart is no cluster',
    { verdicts: [pass], scenario: { ...scenario, destroys: 'for good' } },
    'pass',
    '',
    true,
  ],
])('%s', (_, known, verdict, why, clusterInDoubt) => {
  expect(scenarioResultOf({ ...calm, ...known })).toMatchObject({ id: 'ssm/told', verdict, why, clusterInDoubt })
})

test('an interruption names the nodes that nothing puts back', () => {
  expect(scenarioResultOf({ ...calm, interrupted: true, destroying: ['node-2'] }).why).toContain(
    'removing node-2 from the cluster cannot be undone',
  )
})

test('only what showed nothing may be taken again because of a busy host', () => {
  const spoiled = 'this host was 300 ms late'
  expect(scenarioResultOf({ ...calm, verdicts: [unknown], spoiled }).spoiled).toBe(spoiled)
  expect(scenarioResultOf({ ...calm, verdicts: [fail, unknown], spoiled })).not.toHaveProperty('spoiled')
  expect(scenarioResultOf({ ...calm, verdicts: [pass], spoiled })).not.toHaveProperty('spoiled')
})
