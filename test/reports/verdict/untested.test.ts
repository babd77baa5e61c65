// A pass leads with what it has proven, and says where it left something out.
import { expect, test } from 'vitest'
import { sayScope } from '../../../reports/verdict/scope.ts'
import { notTestedLines } from '../../../reports/verdict/untested.ts'
import { begin, ended, fault, judged, run, verdict } from '../literal.ts'

const loss = { check: 'no-acknowledged-account-lost', title: 'No data loss', topic: 'data loss' }
const failback = { check: 'no-automatic-failback', title: 'No failback', topic: 'failback' }
const clean = { passed: 5, failed: 0, undecided: 0, notChecked: [], caveats: [], tolerances: [] }

test.each([
  [{}, '5 checks passed (no data loss, no split brain)'],
  [{ failed: 1 }, '1 check failed, 5 passed'],
  [{ undecided: 1 }, '1 check inconclusive, 5 passed'],
  [{ notChecked: [{ ...loss, why: '' }] }, '5 checks passed (no split brain), 1 not checked (data loss)'],
  [
    { tolerances: [{ name: 'accepted-data-loss' }] },
    '5 checks passed (no split brain); data was lost within the limit',
  ],
])('the headline claims only what nothing contradicts: %j', (more, headline) => {
  expect(sayScope({ ...clean, ruledOut: ['data loss', 'split brain'], ...more })).toBe(headline)
})

test('a check that is exempt during the fault rules nothing out', () => {
  const ruledOutWith = exemptions => {
    const faults = [fault(2, 'requested', 'off'), fault(3, 'proven'), fault(5, 'healed'), fault(6, 'proven-healed')]
    const withDisks = { ...begin[0], target: { ...begin[0].target, dataDirectories: ['/data'] } }
    const events = [withDisks, { ...begin[1], exemptions }, ...faults, ended, verdict(loss.check, 'pass', '')]
    return judged(events, run('pass')).scope.ruledOut
  }
  expect([[], [{ check: loss.check, during: 'fault', why: '' }]].map(ruledOutWith)).toEqual([['data loss'], undefined])
})

test('a topic is not ruled out if the target file sets one of its checks aside', () => {
  const target = { ...begin[0].target, notApplicable: { 'no-acknowledged-file-lost': 'files are a cache' } }
  const events = [{ ...begin[0], target }, begin[1], ended, verdict(loss.check, 'pass', '')]
  const { scope } = judged(events, run('pass'))
  expect([sayScope(scope), ...notTestedLines(scope, [])]).toEqual([
    '1 check passed',
    'not tested: data loss (not applicable: files are a cache)',
  ])
})

test('what was left out is named with its cases, its phase and its reason', () => {
  const places = [{ id: 'case/1', cases: ['1'] }, { id: 'case/2', cases: ['2', '3'] }, { id: 'any/reboot' }]
  const exemptions = [
    { ...failback, scenario: 'case/2', during: 'fault', why: 'roles may change' },
    { ...loss, scenario: 'case/1', during: 'scenario', why: 'no workload' },
    { ...loss, scenario: 'any/reboot', during: 'scenario', why: 'no workload' },
  ]
  const notChecked = places.map(({ id }) => ({ check: 'login', scenario: id, why: 'no login', notApplicable: true }))
  expect(notTestedLines({ ...clean, exemptions, notChecked }, places)).toEqual([
    'not tested in case 1 and any/reboot: data loss (no workload)',
    'not tested in cases 2, 3 during the faults: failback (roles may change)',
    'not tested: login (no login)',
  ])
})
