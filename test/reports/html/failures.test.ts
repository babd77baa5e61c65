// report.html leads from a failed check to its moment, its proof and the phases of the failover.
import { expect, test } from 'vitest'
import { parseKnown, unusedKnown } from '../../../app/cli/report/known.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { baselinesFor } from '../../../reports/html/baseline.ts'
import { overviewSection, type ListedScenario } from '../../../reports/html/overview.ts'
import { timesOf, unpackColumn } from '../../../reports/html/page/data.js'
import { htmlReport } from '../../../reports/html/report.ts'
import type { Ending } from '../../../reports/run-file.ts'
import { generic, literalRun, logLine, packed } from './runs.ts'
import { systems } from '../../../harness/systems/index.ts'
import { topicIn } from '../../../reports/verdict/topics.ts'

test("a split brain is shown from the heal before it, with both nodes' samples as proof", () => {
  expect(packed(literalRun({ failsAt: [50_000] })).failures).toEqual([
    {
      check: 'one-active-at-a-time',
      title: 'No split brain',
      t: 50_000,
      from: 37_000,
      to: 61_000,
      proof: [
        { t: 50_000, source: 'a', observed: 'primary' },
        { t: 50_000, source: 'b', observed: 'primary' },
      ],
      leads: [],
    },
  ])
})

test('a data loss is shown at the last write that was lost, and the plot has every result and latency', () => {
  const write = (id: number, t: number, value: string, phase: 'ok' | 'info' = 'ok'): HistoryEvent[] => [
    { t: t - 20 * id, type: 'op', id, client: 'c', f: 'write', value, phase: 'invoke' },
    { t, type: 'op', id, client: 'c', f: 'write', value, phase },
  ]
  const more = [write(1, 1100, 'kept'), write(2, 6100, 'lost'), write(3, 9900, 'lost'), write(4, 12_100, 'x', 'info')]
  const lines = [5000, 45_000, 46_000].flatMap(t => [logLine(t, `rewinding to ${t}`), logLine(t, 'up')])
  const run = literalRun({ failsAt: [6100], more: more.flat(), logs: { a: lines } })
  const { failures, timeline } = packed(run)
  expect(failures).toMatchObject([
    { t: 9900, proof: [6100, 9900].map(t => ({ t, source: 'c', observed: 'write lost: acknowledged, later lost' })) },
  ])
  expect(failures[0]?.leads).toEqual([{ t: 45_000, node: 'a', keyword: 'rewinding', text: 'rewinding to 45000' }])
  // The hints follow the last check, so they are visible whichever check is open.
  expect(htmlReport(run.report, run.exhibits)).toMatch(/rewinding<\/code><\/li><\/ul><\/div><\/div>/)
  const plotted = timeline.clients.map(ops => [timesOf(ops).t, timesOf(ops).took, unpackColumn(ops.result)])
  expect(plotted.flat().map(numbers => [...numbers])).toEqual([
    [1100, 6100, 9900, 12_100],
    [20, 40, 60, 80],
    [0, 1, 1, 3],
  ])
})

test('a page that opens on a check says that it failed, since its title states the opposite', () => {
  const { report, exhibits } = literalRun({ failsAt: [50_000] })
  expect(htmlReport(report, exhibits)).toMatch(/ open>\n<summary>.*Failed:<\/span> <b>No split brain<\/b>/)
})

const served = { kind: 'first-request', from: 15_000, to: 16_000, until: 'clients were served again' }
const reported = 'b reported that it is primary'

test.each([
  [
    'a survivor logs the election',
    { logs: { b: [logLine(11_000, 'peer is silent'), logLine(13_000, 'starting an election')] } },
    [
      { kind: 'detection', from: 10_000, to: 13_000, until: 'b logged “election”' },
      { kind: 'promotion', from: 13_000, to: 15_000, until: reported },
      served,
    ],
  ],
  [
    'only routine lines and the old primary speak of it',
    { logs: { a: [logLine(10_050, 'failover')], b: [9000, 11_000].map(t => logLine(t, 'no failover needed')) } },
    [{ kind: 'takeover', from: 10_000, to: 15_000, until: reported }, served],
  ],
  [
    'clients are served before the role is sampled',
    { promotedAt: 17_000 },
    [{ kind: 'takeover', from: 10_000, to: 16_000, until: 'b served a client' }],
  ],
  ['the role moves only after the heal', { promotedAt: 45_000 }, undefined],
])('the phases of a failover if %s', (_, story, phases) => {
  expect(packed(literalRun(story)).failovers).toEqual(phases ? [{ fault: 0, node: 'b', phases }] : [])
})

test.each([
  [11_000, ['now 4.00 s slower', 'now 4.00 s faster']],
  [14_000, ['now 1.00 s faster']],
  [15_000, []],
  [45_000, ['In the passing run, this fault caused no failover.']],
])('against a passing run that promoted at %i ms, the marks are %j', (promotedAt, marks) => {
  const [good, own] = [literalRun({ promotedAt, startedAt: '2026-11-16' }), literalRun({})]
  const { baselines } = baselinesFor(own.file, [{ folder: good.folder, run: good.file }], generic)
  const page = htmlReport(own.report, own.exhibits, { baselines })
  expect([...page.matchAll(/<mark>(.*?)<\/mark>/g)].map(([, text]) => text)).toEqual(marks)
})

test('the list has failures first, by cause, and a known failure hides no new one', () => {
  const listed = (id: string, ending: Ending, ...checks: string[]): ListedScenario => ({
    id,
    title: id,
    ending,
    href: '#',
    reasons: checks.map(check => ({
      check,
      title: check,
      ...topicIn(systems.described.checks, check),
      verdict: ending === 'fail' ? 'fail' : 'unknown',
      why: '',
    })),
    outages: [],
    made: [],
    verified: '',
  })
  const [loss, split, slow] = ['no-acknowledged-record-lost', 'one-holder-at-a-time', 'outage-shorter-than-bound']
  const list = overviewSection(
    [
      listed('green', 'pass'),
      listed('unsure', 'inconclusive', slow),
      listed('old', 'fail', loss),
      listed('old-and-new', 'fail', loss, slow),
      listed('two', 'fail', slow, split),
      listed('three', 'fail', split),
      listed('broken', 'unhealed'),
    ],
    [{ check: loss, ticket: 'OPS-1' }],
  )
  const shown = [...String(list).matchAll(/scope="rowgroup">\n.*?<\/svg> (.*?) <span|<a href="#">(.*?)</g)]
  expect(shown.map(([, heading, title]) => heading ?? `  ${title}`)).toEqual([
    'Not healed',
    '  broken',
    'Failed: no-split-brain',
    '  two',
    '  three',
    'Failed: outage-within-limit',
    '  old-and-new',
    'Known failure: no-data-loss',
    '  old',
    'Inconclusive: outage-within-limit',
    '  unsure',
    'Passed',
    '  green',
  ])
})

test.each([
  ['https://tickets.example/1?a=b', '<a href="https://tickets.example/1?a=b" rel="noreferrer">'],
  ['javascript:go(<b>)', 'Known: javascript:go(&lt;b&gt;)</span>'],
])('a failure with the ticket %s is shown as known, and still fails', (ticket, label) => {
  const { report, exhibits } = literalRun({ failsAt: [50_000] })
  const page = htmlReport(report, exhibits, { known: [parseKnown(`One-Active-At-A-Time=${ticket}`)] })
  expect(page).toContain(label)
  expect(page).toContain('</svg> Failed</h1>')
  expect(page).toContain('<b>1 known failure, 0 new.</b>')
})

test('--known takes pasted quotes, refuses what has no ticket, and names an entry that labels nothing', () => {
  const known = ['“any/a: c = OPS 1”', 'any/b:c=2', 'd=3'].map(parseKnown)
  expect(known[0]).toEqual({ scenario: 'any/a', check: 'c', ticket: 'OPS 1' })
  for (const wrong of ['c', 'c=', '=OPS-1', 'any/a=OPS-1']) expect(() => parseKnown(wrong)).toThrow('CHECK=TICKET')
  const failures = [{ check: 'c', verdict: 'fail' as const, why: '' }]
  expect(unusedKnown(known, { scenarios: [{ id: 'any/a', verdict: 'fail', covers: [], failures }] })).toEqual([
    '--known: no check c failed in any/b',
    '--known: no check d failed in this run',
  ])
})
