import { expect, test } from 'vitest'
import { caseFindings } from '../../../reports/acceptance/case-findings.ts'
import { countingRuns } from '../../../reports/test-plan/results.ts'
import { stepResultsOf } from '../../../reports/test-plan/steps.ts'
import { withoutLines } from '../verdict/runs.ts'
import { judgedLine, recordPlanRun, resultsIn, type LiteralCase } from './literal.ts'

/** One line for each case: its id, its result, and those of its steps. */
function resultsOf(...runs: LiteralCase[][]): string[] {
  const { cases } = resultsIn(runs.map((cases, index) => recordPlanRun(cases, { day: index + 1 })))
  return cases.map(({ id, result, steps }) => `${id} ${result}: ${steps.map(step => step.result).join(', ')}`)
}

test.for<[string, LiteralCase[], string[]]>([
  [
    'cases keep their ids and order',
    [{ id: '5.10' }, { id: '5.9', chosen: false }, { id: '1', notApplicable: 'No SAN' }],
    ['5.10 pass: pass', '5.9 not run: not run', '1 not applicable: not applicable'],
  ],
  ['a failed step ends its case', [{ id: 'a', steps: ['pass', 'fail', 'unreached'] }], ['a fail: pass, fail, not run']],
  ['a standard check fails a case whose steps passed', [{ id: 'a', splitBrain: true }], ['a fail: pass']],
  ['a step that was not checked is no pass', [{ id: 'a', steps: ['not checked'] }], ['a inconclusive: inconclusive']],
  ['a missing step is no pass', [{ id: 'a', steps: ['pass', 'unreached'] }], ['a inconclusive: pass, not run']],
  ['an unhealed fault is no pass', [{ id: 'a', ending: 'unhealed' }], ['a inconclusive: pass']],
  ['a skipped case did not run', [{ id: 'a', ending: 'skipped' }], ['a not run: not run']],
  [
    'a case that names a scenario has its result',
    [
      { id: 'a', steps: [] },
      { id: 'b', steps: [], splitBrain: true },
    ],
    ['a pass: ', 'b fail: '],
  ],
  [
    'a failed step in a chain fails only its own case, and none passes',
    [{ id: 'a' }, { id: 'b', continues: 'a', steps: ['fail'] }, { id: 'c', continues: 'a', steps: ['unreached'] }],
    ['a inconclusive: pass', 'b fail: fail', 'c not run: not run'],
  ],
  [
    'a standard check fails a chain from the moment that it cites',
    [{ id: 'a' }, { id: 'b', continues: 'a', splitBrain: true }, { id: 'c', continues: 'a' }],
    ['a inconclusive: pass', 'b fail: pass', 'c fail: pass'],
  ],
])('%s', ([, cases, expected]) => {
  expect(resultsOf(cases)).toEqual(expected)
})

const [passed, failed]: [LiteralCase, LiteralCase] = [{ id: 'a' }, { id: 'a', steps: ['fail'] }]

test.for<[string, LiteralCase, LiteralCase, string]>([
  ['a later pass does not cancel a failure', failed, passed, 'a fail: fail'],
  ['a later failure counts', passed, failed, 'a fail: fail'],
  ['a pass replaces an interruption', { id: 'a', ending: 'interrupted' }, passed, 'a pass: pass'],
  ['a pass does not replace an unhealed attempt', { id: 'a', ending: 'unhealed' }, passed, 'a inconclusive: pass'],
  ['a skipped attempt does not cancel a pass', passed, { id: 'a', ending: 'skipped' }, 'a pass: pass'],
  ['an edit voids a pass', passed, { id: 'a', digest: 'new', chosen: false }, 'a not run: not run'],
  ['an edit does not void a failure', failed, { id: 'a', digest: 'new', notApplicable: 'No' }, 'a fail: fail'],
  ['an edited case that ran again replaces a failure', failed, { id: 'a', digest: 'new' }, 'a pass: pass'],
  ['a removed case keeps its failure', failed, { id: 'b' }, 'a fail: fail'],
])('%s', ([, first, second, expected]) => {
  expect(resultsOf([first], [second]).at(-1)).toBe(expected)
})

test('editing a case voids the passes of those that continue it', () => {
  const next = { id: 'b', continues: 'a' }
  expect(
    resultsOf(
      [passed, next],
      [
        { id: 'a', digest: 'new' },
        { ...next, chosen: false },
      ],
    ),
  ).toEqual(['a pass: pass', 'b not run: not run'])
})

test('an agreed retest replaces a failure, and both attempts stay', () => {
  const folders = [recordPlanRun([failed]), recordPlanRun([passed], { day: 2 })]
  expect(resultsIn(folders, [{ run: 'day-2', replaces: 'day-1', reason: 'New cable' }]).cases).toMatchObject([
    { result: 'pass', attempts: [{ result: 'fail', replaced: { by: 'R2', reason: 'New cable' } }, { result: 'pass' }] },
  ])
})

test('no case of an incomplete run passes', () => {
  expect(resultsIn([withoutLines(recordPlanRun([passed]), /"type":"end"/)]).cases[0]?.result).toBe('inconclusive')
})

test('a step says what was expected and observed, and who attested it', () => {
  const [one] = resultsIn([recordPlanRun([{ id: 'a', steps: ['fault', 'pass', 'attested'] }])]).cases
  expect(one?.attested).toBe(true)
  expect(one?.steps).toMatchObject([
    {
      expected: ['b is the master', 'An outage of at most 30 s'],
      observed: ['Confirmed: power off a', 'Healed: power off a', 'Outage: 4.31 s'],
    },
    { expected: ['b is the master', 'replication master'], observed: [judgedLine], evidence: [{ judgedLines: [40] }] },
    { attested: { by: 'A. Rossi', note: 'Both green' } },
  ])
})

test('a requirement is verified only if every case that covers it passed', () => {
  const folder = recordPlanRun([
    { id: 'a', covers: ['X', 'Y'] },
    { id: 'b', covers: ['Y'], chosen: false },
  ])
  expect(resultsIn([folder]).requirements.map(({ id, outcome }) => [id, outcome])).toEqual([
    ['REQ-1', undefined],
    ['X', 'pass'],
    ['Y', undefined],
  ])
})

test("a fault's step shows each limit with its outage, and Haywire's waits in brief", () => {
  const { planned, scenario } = resultsIn([recordPlanRun([{ id: '1', steps: ['fault'] }])]).cases[0].attempts[0]
  const reads = { id: 'f1', fault: 'power-off', errorMs: 0, affects: 'reads', ms: 4000 } as const
  const writes = { ...reads, affects: 'writes', ms: 9000, boundMs: 45_000, limitName: 'writeGapMs' } as const
  scenario.limits = [{ name: 'outageMs', limit: 20_000, source: 'the test plan' }]
  scenario.outages = [{ ...writes, title: '', breakdown: '', sightings: [reads, writes] }]
  for (const { steps } of scenario.stages)
    for (const title of ['a serves', 'b follows', 'c follows'])
      steps.push({ ...steps[0], planStep: undefined, title, outcome: 'pass' })
  const [{ expected, observed }] = stepResultsOf(planned, scenario)
  expect([...expected.slice(1), ...observed.slice(2)]).toEqual([
    'Writes resume within 45 s',
    'An outage of at most 20 s',
    'Outage of writes: 9.00 s',
    'Outage: 4.00 s',
    'Passed: a serves',
    '2 routine checks passed too',
  ])
})

test("a fault that must not move the primary expects no outage, whatever the plan's limit", () => {
  const { planned, scenario } = resultsIn([recordPlanRun([{ id: '1', steps: ['fault'] }])]).cases[0].attempts[0]
  for (const { steps } of scenario.stages)
    steps.push({ ...steps[0], planStep: undefined, check: 'service-stays', outcome: 'pass' })
  expect(stepResultsOf(planned, scenario)[0].expected.slice(1)).toEqual(['No outage'])
})

test('a step says from when its outage counts, and where the primary is', () => {
  const { planned, scenario } = resultsIn([recordPlanRun([{ id: '1', steps: ['fault'] }])]).cases[0].attempts[0]
  scenario.outages[0].countedFrom = 'quorum was back'
  const found = { title: 'find the primary', observed: 'b (after 9 ms)', outcome: 'pass' } as const
  for (const { steps } of scenario.stages) steps.push({ ...steps[0], planStep: undefined, ...found })
  expect(stepResultsOf(planned, scenario)[0].observed.slice(2)).toEqual([
    'Outage: 4.31 s, counted from when quorum was back',
    'The primary is b',
  ])
})

test('an interruption is no failed attempt, and no attempt at all at the cases that it did not reach', () => {
  const first = recordPlanRun([
    { id: 'a', ending: 'interrupted' },
    { id: 'b', ending: 'interrupted', steps: ['unreached'] },
  ])
  const { cases } = resultsIn([first, recordPlanRun([passed, { id: 'b' }], { day: 2 })])
  expect(cases.map(({ attempts }) => attempts.length)).toEqual([2, 1])
  expect(caseFindings(cases)).toEqual([])
  expect(countingRuns(cases).map(({ label }) => label)).toEqual(['R2', 'R2'])
})
