// The acceptance report accepts only what passed, says so on its first page, and escapes text from nodes and people.
import { globSync, mkdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { acceptanceRows, acceptedSystems, requirementsOf } from '../../../app/catalogue/coverage.ts'
import { readDetails } from '../../../app/cli/acceptance-report/details-file.ts'
import { glossary as realGlossary } from '../../../app/run/glossary.ts'
import type { HistoryEvent, Outcome } from '../../../harness/history/history.ts'
import type { Style } from '../../../harness/presentation.ts'
import { nobodyStates } from '../../../harness/scenario/scenario.ts'
import {
  acceptanceReportOf,
  renderAcceptanceReport,
  type AcceptanceOptions,
} from '../../../reports/acceptance/index.ts'
import { annexVolumes } from '../../../reports/acceptance/annex.ts'
import { detailsSchema, exampleDetails, type Details } from '../../../reports/acceptance/details.ts'
import { phrases, severityPhrase } from '../../../reports/acceptance/phrases.ts'
import type { Glossary } from '../../../reports/glossary.ts'
import { catalogueOf } from '../../../reports/language/language.ts'
import type { Ending, RunFile } from '../../../reports/run-file.ts'
import { begin, ended, fault, glossary, run, steps, temporaryFolder, verdict } from '../literal.ts'

const remark = (text: string, severity?: 'blocking' | 'before go-live' | 'minor'): HistoryEvent => ({
  t: 1000,
  type: 'remark',
  who: 'A. Rossi',
  text,
  ...(severity && { severity }),
})

const outcomes: Partial<Record<Ending, Outcome>> = { pass: 'pass', fail: 'fail' }

/** A run's folder; `day` tells runs apart. */
function made(
  folder: string,
  ending: Ending,
  {
    day = 20,
    twin = false,
    simulator = false,
    system = 'ssm',
    events = [],
    scenario: planned = {},
    ...more
  }: {
    day?: number
    twin?: boolean
    simulator?: boolean
    system?: string
    events?: HistoryEvent[]
    scenario?: object
  } & Partial<RunFile> = {},
): string {
  const startedAt = `2026-11-${day}T14:25:08.000Z`
  const outcome = outcomes[ending] ?? 'unknown'
  const [first, scenario] = begin as [HistoryEvent & { type: 'run' }, HistoryEvent & { type: 'scenario' }]
  const history: HistoryEvent[] = [
    { ...first, clock: { ...first.clock, utc: startedAt }, target: { ...first.target, twin, simulator, system } },
    { ...scenario, covers: ['SSM-55'], ...planned },
    ...steps(outcome),
    fault(2, 'requested', 'power off a'),
    fault(3, 'proven'),
    fault(5000, 'healed'),
    fault(5001, 'proven-healed'),
    ...events,
    ended,
    verdict('one-active-at-a-time', outcome, 'as seen'),
  ]
  const scenarios = run(ending).scenarios.map(one => ({ ...one, covers: [] }))
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'history.jsonl'), history.map(event => `${JSON.stringify(event)}\n`).join(''))
  writeFileSync(join(folder, 'run.json'), JSON.stringify(run(ending, { startedAt, scenarios, ...more })))
  return folder
}

const asked = (details: Details = {}): AcceptanceOptions => ({
  details,
  language: 'en',
  paper: 'a4',
  haywire: '0.1.0',
  key: undefined,
})

async function decided(folders: string[], details: Details = {}): Promise<[string, ...string[]]> {
  const names = new Map(folders.map(folder => [folder.split('/').at(-1) ?? '', folder]))
  const { verdict } = await acceptanceReportOf(names, asked(details), glossary)
  return [verdict.decision, ...verdict.findings.map(({ kind, about }) => `${kind}: ${about}`)]
}

async function annexOf(folder: string, options = asked(), known = glossary): Promise<string> {
  const report = await acceptanceReportOf(new Map([['a', folder]]), options, known)
  return [...annexVolumes(report)].map(({ page }) => page()).join('')
}

describe('the verdict', () => {
  test.each([
    ['pass', 'accepted', []],
    ['fail', 'refused', ['broken: power loss hands over']],
    ['inconclusive', 'refused', ['not proven: power loss hands over']],
    ['interrupted', 'refused', ['not proven: power loss hands over']],
    ['unfit', 'refused', ['not proven: power loss hands over']],
    ['unhealed', 'refused', ['not healed: power loss hands over']],
  ] as const)('a run that ended with %s is %s', async (ending, decision, findings) => {
    expect(await decided([made(join(temporaryFolder(), 'a'), ending)])).toEqual([decision, ...findings])
  })

  test('a run whose only scenario was skipped is refused', async () => {
    const folder = made(join(temporaryFolder(), 'a'), 'skipped')
    writeFileSync(join(folder, 'history.jsonl'), `${JSON.stringify(begin[0])}\n`)
    expect(await decided([folder])).toEqual(['refused', 'not proven: R1', 'not tested: power loss hands over'])
  })

  test('a run with a planted defect or a disabled check is refused', async () => {
    const folder = temporaryFolder()
    const planted = made(join(folder, 'a'), 'pass', { planted: [{ name: 'stale', what: 'promotes old data' }] })
    expect(await decided([planted])).toEqual(['refused', 'planted: stale'])
    expect(await decided([made(join(folder, 'b'), 'pass', { without: ['views-agree'] })])).toEqual([
      'refused',
      'taken out: views-agree',
    ])
  })

  test('a run that was not healed is refused, whatever its scenarios say', async () => {
    expect(await decided([made(join(temporaryFolder(), 'a'), 'pass', { verdict: 'unhealed' })])).toEqual([
      'refused',
      'not healed: R1',
    ])
  })

  test('of several runs the worst counts, unless a retest replaces it', async () => {
    const folder = temporaryFolder()
    const runs = [made(join(folder, 'a'), 'fail'), made(join(folder, 'b'), 'pass', { day: 21 })]
    expect(await decided(runs)).toEqual(['refused', 'broken: power loss hands over'])
    expect(await decided(runs, { retests: [{ run: 'b', replaces: 'a', reason: 'a new power supply' }] })).toEqual([
      'accepted with reservations',
      'tested again: power loss hands over',
    ])
    // An earlier run never counts in place of a later one.
    expect(await decided(runs, { retests: [{ run: 'a', replaces: 'b', reason: '' }] })).toEqual([
      'refused',
      'broken: power loss hands over',
    ])
    await expect(decided(runs, { retests: [{ run: 'c', replaces: 'a', reason: '' }] })).rejects.toThrow(
      'retests: this report has no run c; its runs are: a, b',
    )
  })

  test.each([
    ['skipped the scenario', 'skipped', {}],
    ['ran on a twin', 'pass', { twin: true }],
    ['ran on a simulator', 'pass', { simulator: true }],
  ] as const)('a retest that %s does not replace a failure on a real cluster', async (_, ending, kind) => {
    const folder = temporaryFolder()
    const runs = [made(join(folder, 'a'), 'fail'), made(join(folder, 'b'), ending, { day: 21, ...kind })]
    // A skipped scenario leaves no event in the history.
    const history = join(folder, 'b', 'history.jsonl')
    if (ending === 'skipped') writeFileSync(history, readFileSync(history, 'utf8').replace(/\n.*/s, '\n'))
    const retests = [{ run: 'b', replaces: 'a', reason: 'a new power supply' }]
    expect((await decided(runs, { retests })).slice(0, 2)).toEqual(['refused', 'broken: power loss hands over'])
  })

  test('an attempt on an overloaded test host is listed, and does not count', async () => {
    const scenarios = run('inconclusive').scenarios.map(scenario => ({ ...scenario, spoiled: 'the host was late' }))
    const folder = made(join(temporaryFolder(), 'a'), 'inconclusive', { scenarios })
    made(join(folder, 'retakes', '2'), 'pass', { day: 21 })
    writeFileSync(
      join(folder, 'conclusion.json'),
      JSON.stringify(run('pass', { takes: { 'ssm/power-loss': 'retakes/2' } })),
    )
    const { tested, verdict } = await acceptanceReportOf(new Map([['a', folder]]), asked(), glossary)
    expect(verdict.decision).toBe('accepted')
    expect(tested.map(({ attempts }) => attempts.map(({ run, replaced }) => [run.label, replaced]))).toEqual([
      [
        ['R1', { by: 'R2' }],
        ['R2', undefined],
      ],
    ])
  })

  test('open issues come from the run and from the details; a blocking one refuses until it is closed', async () => {
    const folder = temporaryFolder()
    const minor = made(join(folder, 'a'), 'pass', { events: [remark('seen'), remark('The page is slow', 'minor')] })
    const blocking = made(join(folder, 'b'), 'pass', { events: [remark('No alarm', 'blocking')] })
    expect(await decided([minor])).toEqual(['accepted with reservations', 'reservation: The page is slow'])
    expect(await decided([blocking])).toEqual(['refused', 'reservation: No alarm'])
    // The record of the run keeps its severity.
    const said = { text: 'no  alarm', severity: 'minor' as const, owner: 'B. Chen' }
    expect(await decided([blocking], { reservations: [said] })).toEqual(['refused', 'reservation: No alarm'])
    expect(await decided([blocking], { reservations: [{ ...said, closed: 'mended' }] })).toEqual(['accepted'])
  })
})

describe('an incomplete run is refused, and named', () => {
  const history = (folder: string): string => join(folder, 'history.jsonl')

  test.each<[string, (folder: string) => void]>([
    ['a truncated history', folder => truncateSync(history(folder), 900)],
    ['an empty history', folder => truncateSync(history(folder), 0)],
    ['missing evidence', folder => rmSync(join(folder, 'status.txt'))],
    ['no run.json', folder => rmSync(join(folder, 'run.json'))],
  ])('%s, also beside a run that passed', async (_, damage) => {
    const evidence = [{ title: 'status', path: 'status.txt', contentType: 'text/plain' }]
    const events: HistoryEvent[] = [{ t: 6000, type: 'step', step: 's', phase: 'end', title: 'read', evidence }]
    const runs = [
      made(join(temporaryFolder(), 'a'), 'pass', { events }),
      made(join(temporaryFolder(), 'b'), 'pass', { day: 21 }),
    ]
    const [damaged = ''] = runs
    writeFileSync(join(damaged, 'status.txt'), 'active')
    expect(await decided(runs)).toEqual(['accepted'])
    damage(damaged)
    expect(await decided(runs)).toEqual(['refused', 'incomplete: R1 (a)', 'not proven: power loss hands over'])
    const retests = [{ run: 'b', replaces: 'a', reason: 'the laptop crashed' }]
    expect(await decided(runs, { retests })).toEqual([
      'accepted with reservations',
      'tested again: power loss hands over',
    ])
  })
})

test('a failed check of the whole run refuses, although every scenario passed', async () => {
  const events = [verdict('between', 'fail', 'two primaries', { scenario: undefined, t: 6000 })]
  expect(await decided([made(join(temporaryFolder(), 'a'), 'pass', { events })])).toEqual(['refused', 'broken: R1'])
})

test.each([
  ['left a check out', { unseen: [{ check: 'views-agree', why: 'no GUI' }] }, /^not checked: /],
  ['had no limit', { boundSources: { outageMs: nobodyStates } }, /^not checked: /],
])('a pass that %s is accepted with reservations', async (_, scenario, finding) => {
  const folder = made(join(temporaryFolder(), 'a'), 'pass', { scenario })
  expect(await decided([folder])).toEqual(['accepted with reservations', expect.stringMatching(finding)])
})

test('a failed check shows the proof that its summary leaves out', async () => {
  const proven = { short: 'NTP server differs', details: ['- 10.0.0.9', '+ 10.0.0.8'] }
  const folder = made(join(temporaryFolder(), 'a'), 'fail', { events: [verdict('same', 'fail', 'in full', proven)] })
  const report = await acceptanceReportOf(new Map([['a', folder]]), asked(), glossary)
  const { html } = renderAcceptanceReport(report, asked())
  expect(html + (await annexOf(folder))).toMatch(/<small>NTP server differs\s- 10\.0\.0\.9\s\+ 10\.0\.0\.8<\/small>/)
})

test('requirements are counted against all of the document, which is named', async () => {
  const about = { ...asked(), documents: acceptedSystems().map(requirementsOf) }
  const report = await acceptanceReportOf(
    new Map([['a', made(join(temporaryFolder(), 'a'), 'pass')]]),
    about,
    realGlossary(),
  )
  const all = acceptanceRows('ssm').length
  const { html } = renderAcceptanceReport(report, about)
  expect(html).toContain(`<dd>1 of ${all}<small>${all - 1} not run</small>`)
  expect(report.verdict).toMatchObject({
    decision: 'accepted with reservations',
    findings: [{ kind: 'requirements not run' }],
  })
  expect(html).toMatch(/Requirements not run: [^<]*SSM-16, SSM-17[^<]*(?:<[^>]*>)+No test can bring them about/)
  expect(html).toContain(
    'The requirements come from: Cisco, “SSM On-Prem 8.x High Availability Cluster” (article 217212).',
  )
  expect([...annexVolumes(report)][0]?.page()).toContain('A: account synchronization')
})

test('the first page has the version that the cluster reported, also if details.yaml names another', async () => {
  const folder = made(join(temporaryFolder(), 'a'), 'pass', { versions: { build: 'f00d' } })
  const path = join(folder, 'history.jsonl')
  const end = JSON.stringify(ended)
  writeFileSync(
    path,
    readFileSync(path, 'utf8').replace(end, JSON.stringify({ ...ended, productVersions: ['8-202006'] })),
  )
  const versionIn = async (details: Details): Promise<string[] | undefined> => {
    const report = await acceptanceReportOf(new Map([['a', folder]]), asked(details), glossary)
    const { html } = renderAcceptanceReport(report, asked(details))
    return /Product version<\/dt>(.*?)<\/dd>/.exec(html)?.[1]?.match(/(?<=>)[^<]+/g) ?? undefined
  }
  expect(await versionIn({})).toEqual(['8-202006', 'build f00d'])
  expect(await versionIn({ version: '8.2' })).toEqual(['8.2', 'the cluster reports 8-202006', 'build f00d'])
})

test('the annex starts a new volume after ten scenarios, and leaves none out', async () => {
  const report = await acceptanceReportOf(
    new Map([['a', made(join(temporaryFolder(), 'a'), 'pass')]]),
    asked(),
    glossary,
  )
  const volumes = [...annexVolumes({ ...report, tested: Array.from({ length: 21 }, () => report.tested).flat() })]
  expect(volumes.map(({ name, anchors }) => [name, anchors.filter(id => id.startsWith('scenario-')).length])).toEqual([
    ['annex', 10],
    ['annex-2', 10],
    ['annex-3', 1],
  ])
  expect(volumes[2]?.page()).toContain('id="scenario-21"')
})

test('the chart has the run’s clock, and draws a fault from its request', async () => {
  const folder = made(join(temporaryFolder(), 'a'), 'pass', {
    events: [{ t: 50, type: 'sample', probe: 'vip-tcp', from: 'harness', value: { connected: true } }],
  })
  const path = join(folder, 'history.jsonl')
  const late = (_: string, t: string): string => `{"t":${{ 0: 0, 2: 20_000, 3: 22_000 }[t] ?? Number(t) + 17_000},`
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/^\{"t":(\d+),/gm, late))
  const html = await annexOf(folder)
  const [, faultAt] = /class="fault" d="M([\d.]+) /.exec(html) ?? []
  expect(html).toContain('<td>20.0 s</td>')
  expect(html).toMatch(new RegExp(`x="${faultAt}" y="\\d+">20 s<`))
})

test('simultaneous faults share one outage', async () => {
  const events = [{ ...fault(2, 'requested', 'power off b'), id: 'f2' }]
  const shared: Glossary = {
    ...glossary,
    measure: view => ({ outages: glossary.measure(view).outages?.map(one => ({ ...one, alsoFaults: ['f2'] })) }),
  }
  const folder = made(join(temporaryFolder(), 'a'), 'pass', { events })
  expect(await annexOf(folder, asked(), shared)).toMatch(
    /2\. power off b[^]*?<td>see fault 1, injected at the same time<\/td>/,
  )
})

test('a report on a twin says so in its decision, and that it does not accept the real cluster', async () => {
  const folder = temporaryFolder()
  const page = async (folders: [string, string][]): Promise<string> =>
    renderAcceptanceReport(await acceptanceReportOf(new Map(folders), asked(), glossary), asked()).html
  const [twin, real] = [made(join(folder, 'a'), 'pass', { twin: true }), made(join(folder, 'b'), 'pass', { day: 21 })]
  expect(await page([['a', twin]])).toMatch(
    /<h2>Accepted on a twin of SSM On-Prem<[^]*This is not an acceptance of the customer/,
  )
  expect(await page([['b', real]])).not.toMatch(/twin of|not an acceptance/)
})

test('a simulator is never presented as a real cluster, alone or beside one', async () => {
  const folders = new Map([['a', made(join(temporaryFolder(), 'a'), 'pass', { simulator: true })]])
  const report = await acceptanceReportOf(folders, asked(), glossary)
  const { html, decision } = renderAcceptanceReport(report, asked())
  expect([decision, report.verdict.twin]).toEqual(['Accepted (tested on a simulator)', 'all'])
  expect(html).toMatch(/This is not an acceptance of the customer[^]*On a simulator: /)
  expect(html).not.toMatch(/twin|real cluster|containers/i)

  folders.set('b', made(join(temporaryFolder(), 'b'), 'pass', { day: 19 }))
  const mixed = renderAcceptanceReport(await acceptanceReportOf(folders, asked(), glossary), asked())
  expect(mixed.decision).toBe('Accepted, partly on a simulator')
})

test('real software in containers is not called a twin', async () => {
  const folder = made(join(temporaryFolder(), 'a'), 'pass', { twin: true, system: 'described' })
  const report = await acceptanceReportOf(new Map([['a', folder]]), asked(), glossary)
  const { html, decision } = renderAcceptanceReport(report, asked())
  expect(decision).toBe('Accepted (tested in containers)')
  expect(html).toContain('The tests ran in containers.')
  expect(html).not.toMatch(/twin/i)
})

test.each([
  ['en', 'Failed check: “No split brain”.'],
  ['it', `Controllo non superato: «${catalogueOf('it').get('check-title.one-active-at-a-time')}».`],
] as const)('a failed check is named by its short name, in the language %s', async (language, reason) => {
  const options = { ...asked(), language }
  const folders = new Map([['a', made(join(temporaryFolder(), 'a'), 'fail')]])
  const { reasons } = renderAcceptanceReport(await acceptanceReportOf(folders, options, glossary), options)
  expect(reasons[0]?.slice(0, reason.length)).toBe(reason)
})

test('what nodes and people write stays text, also in the rule for every page', async () => {
  const hostile = '</style></title><script>alert(1)</script>"}*{display:none}<!--seal-->'
  const folder = made(join(temporaryFolder(), 'a'), 'fail', { events: [remark(hostile, 'minor')], again: hostile })
  writeFileSync(join(folder, 'configuration.txt'), hostile)
  const details = {
    document: '</style>"}*{a:\\',
    project: hostile,
    people: [{ role: hostile }],
    conditions: [hostile],
  }
  const { html } = renderAcceptanceReport(
    await acceptanceReportOf(new Map([['a', folder]]), asked(details), glossary),
    asked(details),
  )
  for (const page of [html, await annexOf(folder, asked(details))])
    expect([...page.matchAll(/<(?:script|\/style|\/title|!--)/g)].map(String)).toEqual(['</title', '</style'])
  expect(html).toContain('@bottom-left{content:"\\3c /style\\3e \\22 }*{a:\\5c "}')
})

test('the example has every key, and is valid', () => {
  const all = exampleDetails.replaceAll(/^# /gm, '')
  const path = join(temporaryFolder(), 'details.yaml')
  writeFileSync(path, all)
  expect(Object.keys(readDetails(path)).toSorted()).toEqual(Object.keys(detailsSchema.shape).toSorted())
})

test('every phrase is used', () => {
  const folder = join(import.meta.dirname, '../../../reports/acceptance')
  const sources = globSync('*.ts', { cwd: folder })
    .filter(file => file !== 'phrases.ts')
    .map(file => readFileSync(join(folder, file), 'utf8'))
    .join('')
  const said = new Set<string>([...Object.values(severityPhrase), ...styles])
  expect(Object.keys(phrases.english).filter(key => !said.has(key) && !sources.includes(`'${key}'`))).toEqual([])
})

const styles: Style[] = ['active', 'standby', 'down', 'good', 'warning', 'bad']

test('a report in French translates by id, whatever the English of the run was', async () => {
  const folder = made(join(temporaryFolder(), 'a'), 'pass')
  const path = join(folder, 'history.jsonl')
  const reworded = readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .map(line => JSON.parse(line) as HistoryEvent)
    .map(event => {
      if (event.type !== 'fault' || event.phase !== 'requested') return event
      const detail = 'pull the plug of db-7'
      return { ...event, detail, messages: [{ id: 'fault.power-off', text: detail, values: { node: 'db-7' } }] }
    })
  writeFileSync(path, reworded.map(event => `${JSON.stringify(event)}\n`).join(''))
  const about: AcceptanceOptions = { ...asked(), language: 'fr' }
  const { html } = renderAcceptanceReport(await acceptanceReportOf(new Map([['a', folder]]), about, glossary), about)
  expect(await annexOf(folder, about)).toContain('1. couper l’alimentation de db-7')
  expect(html).toContain('Procès-verbal de recette')
})
