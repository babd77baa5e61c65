// An outage that lasts until the heal passes only if the cluster lacked the nodes or the time to end it.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../harness/check.ts'
import type { Effect } from '../../../../harness/history/history.ts'
import { storedId } from '../../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { verdictOn, viewOf } from '../served.ts'
import { begun, outcome } from './outcome.ts'

const checks = [storedId('check', 'outage-within-limit'), storedId('check', 'write-stall-within-limit')]
const kill = { fault: 'kill-service' }

/** Clients fail from the fault until `lag` seconds after its heal. */
function down(effect: Effect, seconds: number, { fault = 'other', nodes = ['n1'], every = 1, lag = 1 } = {}) {
  const to = 10 + seconds
  const view = viewOf({
    scenario: storedId('scenario', 'any/primary-services-killed'),
    faults: nodes.map(node => ({ effect, node, from: 10, to })),
    requests: [{ from: 10, to: to + lag, every, error: 'ECONNREFUSED' }],
    writes: [{ from: 10, to: to + lag, every, refused: true }],
    until: to + 20,
  })
  return { ...view, events: view.events.map(event => (event.type === 'fault' ? { ...event, fault } : event)) }
}

function overlapping(view: ScenarioView) {
  return begun(view, { ...view.begin, faultsMayOverlap: true })
}

function withoutFailover(view: ScenarioView) {
  view.run!.target.notApplicable = { [storedId('check', 'primary-takes-over')]: 'An operator promotes the standby' }
  return view
}

function shrinking(view: ScenarioView) {
  view.run!.target.quorumShrinks = true
  return view
}

const twoStopped = {
  faults: [
    { effect: 'stopped' as const, node: 'n3', from: 5, to: 40 },
    { effect: 'stopped' as const, node: 'n2', from: 10, to: 30 },
  ],
  requests: [{ from: 10, to: 31 }],
  writes: [{ from: 10, to: 31 }],
}

test.for<[string, ScenarioView, string[]]>([
  ['a freeze of 29 s', down('frozen', 29), ['pass', 'brief-fault']],
  ['a freeze of 30 s', down('frozen', 30), ['unknown']],
  ['a short power loss', down('off', 10), ['unknown']],
  ['a short power loss among overlapping faults', overlapping(down('off', 10)), ['pass', 'brief-fault']],
  ['a long one', overlapping(down('off', 31)), ['unknown']],
  ['a killed service that is started at once', down('hurt', 2, kill), ['unknown']],
  ['a killed service that the cluster restarts', down('hurt', 40, { ...kill, lag: -1 }), ['pass']],
  ['a killed service that keeps getting requests', down('hurt', 40, { ...kill, every: 3 }), ['unknown']],
  ['services that are killed on a majority', down('hurt', 40, { ...kill, nodes: ['n1', 'n2'] }), ['unknown']],
  ['services that hang on a majority', down('hurt', 40, { nodes: ['n1', 'n2'] }), ['pass']],
  ['stops for which the quorum should shrink', shrinking(viewOf(twoStopped)), ['unknown']],
  ['a cluster without automatic failover', withoutFailover(down('hurt', 40, kill)), ['pass']],
])('%s', ([, view, expected]) => {
  expect(judgeScenario(view, checks).map(outcome)).toEqual([expected, expected])
})

test.for([
  [40, 'unknown', 'state that the outage is expected (`service: may-stop` or `plannedOutage`)'],
  [610, 'fail', 'did not recover by itself before Haywire healed the fault'],
] as const)('after %i s against ten minutes, the result is %s and says what to do', ([seconds, verdict, advice]) => {
  const [outage] = judgeScenario(down('hurt', seconds, kill), checks)
  expect(outage).toMatchObject({ verdict, why: expect.stringContaining(advice) })
})

test.for([
  [50, 'pass'],
  [60, 'unknown'],
] as const)('a kept-alive connection that hangs until %i s, with the heal at 60 s: %s', ([until, verdict]) => {
  const more = Array.from({ length: 220 }, (_, index) => index * 500).map(t => ({
    ...({ t, type: 'sample', probe: 'web-kept', from: 'harness' } as const),
    ...(t >= 10_000 && t < until * 1000 ? { error: 'timeout', tookMs: 5000 } : { value: { ok: true, status: 200 } }),
  }))
  const view = viewOf({ more })
  view.run!.target.doors = [{ name: 'web', http: 'http', kept: true }]
  expect(judgeScenario(view, checks).map(one => one.verdict)).toEqual([verdict, 'pass'])
})

test.for([
  [59_000, 'unknown'],
  [59_800, 'pass'],
] as const)('a step that passes at %i ms, with the last failed request at 59.5 s: %s', ([t, verdict]) => {
  const served = {
    requests: [
      { from: 10, to: 60, status: 504, slowMs: 5000 },
      { from: 60, to: 61, slowMs: 800 },
    ],
    more: [{ t, type: 'step', step: 'takeover', phase: 'end', title: '', outcome: 'pass' }],
  }
  expect(verdictOn(checks[0], served).verdict).toBe(verdict)
  expect(verdictOn(checks[0], { ...served, eachNode: true }).verdict).toBe(verdict)
})
