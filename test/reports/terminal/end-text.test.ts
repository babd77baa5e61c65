// The last lines of a run lead with the real cause, and a pass says what it left out.
import { expect, test } from 'vitest'
import type { Outage } from '../../../harness/check.ts'
import { conclude } from '../../../harness/checks/analysis/findings.ts'
import type { HistoryEvent, ScenarioEvent } from '../../../harness/history/history.ts'
import { nobodyStates } from '../../../harness/scenario/scenario.ts'
import { presentation } from '../../../harness/systems/ssm/presentation.ts'
import { caveatsOf } from '../../../app/run/caveats.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { Exhibits } from '../../../reports/evidence.ts'
import { htmlReport } from '../../../reports/html/report.ts'
import { reportOf, type Glossary } from '../../../reports/model.ts'
import type { ScenarioEnd } from '../../../reports/run-file.ts'
import { begin, ended, fault, glossary, judged, run, temporaryFolder, verdict } from '../literal.ts'
import { systems } from '../../../harness/systems/index.ts'

const [runEvent, scenarioBegin] = begin as [HistoryEvent, ScenarioEvent]
const healed = [
  fault(2, 'requested', 'power off a'),
  fault(3, 'proven'),
  fault(50, 'healed'),
  fault(51, 'proven-healed'),
]
const endedBy = (error: string, t = 9000): HistoryEvent => ({ ...ended, t, error }) as HistoryEvent
const cutShort = (check: string): HistoryEvent => verdict(check, 'unknown', 'ended early', { undecided: 'ended early' })
const overloaded = 'the host was overloaded'

/** The lines between the scenario's title and the path of the report. */
function printed(
  events: HistoryEvent[],
  end: Pick<ScenarioEnd, 'verdict' | 'why' | 'spoiled'>,
  known = glossary,
): string[] {
  const stored = run(end.verdict, { scenarios: [{ id: 'ssm/power-loss', covers: [], ...end }] })
  const [, headline = '', , ...lines] = endText('RUN', judged(events, stored, known)).split('\n')
  return [headline, ...lines.filter(line => line.startsWith(' ')).map(line => line.slice(2))]
}

const outage = 'outage: 4.31 s ± 14 ms after power-off on a (limit 30 s)'

test('a fault that never took effect comes before the overloaded host', () => {
  const events = [
    ...begin,
    fault(2, 'requested', 'kill etcd'),
    endedBy('PID 1 cannot be killed'),
    cutShort('views-agree'),
  ]
  expect(printed(events, { verdict: 'inconclusive', spoiled: overloaded })).toEqual([
    'INCONCLUSIVE: 1 check inconclusive',
    'the fault "kill etcd" never took effect',
    '1 check inconclusive because the scenario ended early: PID 1 cannot be killed',
    overloaded,
    outage,
  ])
})

test('a failure is followed by the lines that prove it, and by the other findings', () => {
  const { why, ...rest } = conclude({
    broken: [
      { why: 'long', short: 'register 1 is stale', details: ['set "v1"', 'get returned no value'], at: [] },
      { why: 'long', short: 'licence: -"2026" +"2027"', at: [] },
    ],
    missing: [],
    seen: () => expect.unreachable(),
  })
  const events = [...begin, verdict('unnamed', 'fail', why, rest), ended]
  expect(printed(events, { verdict: 'fail' }).slice(2, 6)).toEqual([
    '  register 1 is stale; and 1 more',
    '  set "v1"',
    '  get returned no value',
    '  licence: -"2026" +"2027"',
  ])
})

test('a node that stays silent after its fault was healed comes before the overloaded host', () => {
  const samples = [10, 20, 30, 40].flatMap((seconds): HistoryEvent[] => [
    {
      t: seconds * 1000,
      type: 'sample',
      probe: 'word',
      node: 'a',
      ...(seconds > 10 ? { error: 'timeout' } : { value: {} }),
    },
    {
      t: seconds * 1000,
      type: 'sample',
      probe: 'word',
      node: 'b',
      ...(seconds < 40 ? { value: {} } : { error: 'reset' }),
    },
  ])
  const events = [...begin, ...healed, ...samples, endedBy('not healthy within 30s', 45_000), cutShort('views-agree')]
  expect(printed(events, { verdict: 'inconclusive', spoiled: overloaded }).slice(1, -1)).toEqual([
    'a has not answered since 20 s and may be off or fenced: timeout',
    '1 check inconclusive because the scenario ended early: not healthy within 30s',
    overloaded,
  ])
})

test('failed checks are shown beside an incomplete heal, and stay text', () => {
  const failed = ['a', 'b', 'c', 'd', 'e'].map(check => verdict(check, 'fail', 'two\n\u001B[2Jfor 3 s'))
  const why = 'what the workload made is left\n  by hand: delete hw-*'
  expect(printed([...begin, ...healed, ended, ...failed], { verdict: 'unhealed', why })).toEqual([
    'NOT HEALED: 5 checks failed',
    '✗ A (a)',
    '  two … for 3 s',
    'also failed: B (b), C (c), D (d), …',
    ...why.split('\n'),
    'Run `haywire heal` to try again.',
    outage,
  ])
})

test('a failure says how many checks it left inconclusive, and why', () => {
  const others = Array.from({ length: 12 }, (_, index) => cutShort(`check-${index}`))
  const events = [
    ...begin,
    ...healed,
    endedBy('nobody took over'),
    verdict('service-is-held', 'fail', 'nobody'),
    ...others,
  ]
  expect(printed(events, { verdict: 'fail' })).toEqual([
    'FAILED: 1 check failed, 12 inconclusive',
    '✗ Service is held (primary-takes-over)',
    '  nobody',
    '12 checks inconclusive because the scenario ended early: nobody took over',
    outage,
  ])
})

test('a pass names what was not checked, also an outage without a limit, and counts no check twice', () => {
  const unseen = ['cluster-converges', 'no-acknowledged-record-lost'].map(check => ({ check, why: 'no command' }))
  const events: HistoryEvent[] = [
    runEvent,
    { ...scenarioBegin, unseen, boundSources: { outageMs: nobodyStates } },
    ...healed,
    { t: 60, type: 'step', step: '#1', phase: 'end', title: 'the page', check: 'views-agree', unwatched: 'no page' },
    ended,
    verdict('cluster-converges', 'pass', 'its one assertion held: healthy'),
    verdict('views-agree', 'pass', 'they agree'),
    verdict('outage-shorter-than-bound', 'pass', 'the longest outage was 540 s'),
  ]
  const long: Glossary = {
    ...glossary,
    systems,
    measure: view => ({ outages: glossary.measure(view).outages?.map(one => ({ ...one, ms: 540_000 })) }),
    caveats: caveatsOf,
  }
  expect(printed(events, { verdict: 'pass' }, long)).toEqual([
    'PASSED: 1 check passed, 4 not checked (data loss, outage, recovery, …)',
    'outage: 540.0 s ± 14 ms after power-off on a',
  ])
  const [scenario] = reportOf(events, judged(events, run('pass'), long), long).scenarios
  expect(scenario?.checks.map(({ name }) => name)).toEqual(['views-agree'])
})

test.for([
  [{}, 'PASSED: 1 check passed, 1 not checked (durability)'],
  [{ dataDirectories: ['/data'] }, 'PASSED: 1 check passed (no data loss)'],
  [{ twin: false, power: 'ipmi' }, 'PASSED: 1 check passed (no data loss)'],
  [{ notApplicable: { durability: 'It is a cache' } }, 'PASSED: 1 check passed (no data loss)'],
])('with %j, a power loss ends with "%s"', ([keys, headline]) => {
  const started = { ...runEvent, target: { ...runEvent.target, ...keys } }
  const events = [started, scenarioBegin, ...healed, ended, verdict('no-acknowledged-record-lost', 'pass', 'none')]
  expect(printed(events, { verdict: 'pass' }, { ...glossary, systems })[0]).toBe(headline)
})

test('a note names the pattern of the ignored firewall rules', () => {
  const target = { ...runEvent.target, ignoreFirewallRules: 'f2b-|KUBE-' }
  expect(scenariosOf([{ ...runEvent, target }, scenarioBegin, ended]).flatMap(caveatsOf)).toEqual([
    'changes to firewall rules that match `f2b-|KUBE-` were ignored (`ignoreFirewallRules`)',
  ])
})

test('tolerances that were applied are in run.json and in the report, but not on the console', () => {
  const tolerance = { name: 'lost-packet', allows: 'one request without an answer', reason: 'Networks lose packets.' }
  const checks = [
    { name: 'no-gap', statement: '', bounds: [], tolerances: [tolerance, { ...tolerance, name: 'unused' }] },
  ]
  const known = { ...glossary, systems: { ssm: { ...presentation, checks } } }
  const events = [...begin, ended, verdict('no-gap', 'pass', 'none', { tolerances: ['lost-packet'] })]
  const result = judged(events, run('pass'), known)
  expect(result.scope.tolerances).toEqual([{ ...tolerance, check: 'no-gap' }])
  expect(printed(events, { verdict: 'pass' }, known)).toEqual(['PASSED: 1 check passed'])
  expect(htmlReport(reportOf(events, result, known), new Exhibits(temporaryFolder()))).toContain(
    'lost-packet</span>: applied in no-gap. Allows: one request without an answer. Networks lose packets.',
  )
})

test('simultaneous faults share one line, with reads, writes and kept connections where they differ', () => {
  const common = {
    fault: 'isolate',
    node: 'a',
    id: 'f1',
    alsoFaults: ['f2', 'f3'],
    errorMs: 50,
    from: 0,
    to: 1,
    seenBy: '',
  }
  const measuring = (writesMs: number): Glossary => {
    const writes: Outage = { ...common, affects: 'writes', ms: writesMs, limitName: 'writeStallMs' }
    const reads: Outage = { ...common, affects: 'reads', ms: 3800 }
    const kept: Outage = { ...writes, affects: 'kept connections' }
    return {
      ...glossary,
      measure: () => ({ outages: [writes], sightings: [{ ...common, ms: 32_000 }, reads, writes, kept] }),
    }
  }
  const limits = { outageMs: 10_000, writeStallMs: 20_000 }
  const events = [runEvent, { ...scenarioBegin, bounds: limits }, ended, verdict('views-agree', 'pass', '')]
  expect(printed(events, { verdict: 'pass' }, measuring(16_000)).slice(1)).toEqual([
    'outage: 16.00 s ± 50 ms after a partition involving a (limit 20 s for writes); ' +
      'reads 3.80 s, writes 16.00 s, kept connections 16.00 s',
  ])
  expect(printed(events, { verdict: 'pass' }, measuring(3850))[1]).toMatch(/\(limit 20 s for writes\)$/)
})

test('of several scenarios, each that did not pass has its reasons', () => {
  const skipped = { id: 'ssm/cut', verdict: 'skipped' as const, covers: [], why: 'the target has no nft' }
  const stored = run('fail', { scenarios: [...run('fail').scenarios, skipped] })
  const events = [...begin, ended, verdict('one-active-at-a-time', 'fail', 'two for 3 s')]
  expect(endText('RUN', judged(events, stored)).split('\n')).toEqual([
    '',
    'FAILED: 1 check failed; 1 scenario skipped',
    '  0 of 2 scenarios passed',
    '  FAILED  power loss hands over',
    '    ✗ No split brain (no-split-brain)',
    '      two for 3 s',
    '  SKIPPED  ssm/cut',
    '    the target has no nft',
    'run     RUN',
    'rerun   npx haywire run ssm/power-loss --target lab',
  ])
})

test('a pass has at most 8 lines, and a failure at most 15 that begin with the cause', () => {
  const many = Array.from({ length: 20 }, (_, index) => `item-${index}`)
  const wordy = { ...glossary, caveats: () => many.map(item => `${item} is weak (add \`expect\`)`) }
  const started = [runEvent, { ...scenarioBegin, unseen: many.map(check => ({ check, why: check })) }, ...healed]
  const summary = (ending, events) => endText('RUN', judged([...started, ...events], run(ending), wordy)).split('\n')
  const pass = summary('pass', [ended, verdict('views-agree', 'pass', '')])
  expect(pass).toHaveLength(8)
  expect(pass.at(-2)).toBe('  note: item-2 is weak; and 17 more notes, in the report')
  const checks = [...many, 'no-acknowledged-account-lost', 'one-active-at-a-time']
  const failed = checks.map(check => verdict(check, 'fail', 'wrong', { short: 'wrong', details: many }))
  const failure = summary('fail', [endedBy(many.join('\n')), ...failed])
  expect(failure).toHaveLength(15)
  expect(failure[3]).toBe('  ✗ No split brain (no-split-brain)')
})

test("a pass names the facts that the target file's own rules read", () => {
  const own = { ...runEvent, target: { ...runEvent.target, ownReadings: ['ha-status.role'] } }
  const events = [own, scenarioBegin, ended, verdict('views-agree', 'pass', 'they agree')]
  expect(printed(events, { verdict: 'pass' }, { ...glossary, caveats: caveatsOf })).toContain(
    'note: the target file changes how Haywire reads the product: ha-status.role',
  )
})
