// People see only plain ids, also for a run of an earlier release, and programs still get the stored ones.
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { glossary } from '../../app/run/glossary.ts'
import { plainIdsOf } from '../../harness/history/stored-ids.ts'
import { annexVolumes } from '../../reports/acceptance/annex.ts'
import { acceptanceReportOf, renderAcceptanceReport } from '../../reports/acceptance/index.ts'
import { html } from '../../reports/html/markup.ts'
import { writeReports } from '../../reports/index.ts'
import { jsonText, plainRunName, withPlainIds } from '../../reports/plain-ids.ts'
import { endText } from '../../reports/terminal/end-text.ts'
import { repeatSummary } from '../../reports/trends/summary.ts'
import { unpackRecording } from '../../scripts/pictures/recording.ts'
import { replayed } from './dashboard/dashboard.ts'
import { rewrite } from './verdict/runs.ts'

const parent = mkdtempSync(join(tmpdir(), 'haywire-ids-'))
afterAll(() => rmSync(parent, { recursive: true }))

const oldIds = [...['scenario', 'check', 'tolerance'].flatMap(kind => Object.keys(plainIdsOf(kind))), 'less-processor']
const oldIdsIn = (text: string) => text.match(new RegExp(`.{0,40}(?:${oldIds.join('|')}).{0,20}`, 'g')) ?? []
const visible = (page: string) => page.replaceAll(/<script[^]*?<\/script>| (?:id|href|data-[\w-]+)="[^"]*"/g, '')

describe.each(['failover', 'data-loss'])('the recorded run %s', name => {
  const folder = unpackRecording(name, parent)
  const read = (file: string) => readFileSync(join(folder, file), 'utf8')
  let run
  beforeAll(async () => {
    rewrite(folder, text => text.replaceAll(/(?<="fault":")[\w-]+|\bpower-off(?= on )/g, 'less-processor'))
    run = (await writeReports(folder, { glossary: glossary(), allureReport: false })).run
  }, 60_000)

  test.each([
    ['the console', () => endText('RUN', run)],
    ['report.html', () => visible(read('report.html'))],
    ['summary.md', () => read('summary.md')],
    ['the summary of several runs', () => repeatSummary([run, run])],
    [
      'the dashboard',
      async () => {
        const { verdicts, end } = (await replayed(folder, glossary())).at(Infinity)
        const shown = [...verdicts.values()].map(({ displayId, title, why }) => [displayId, title, why])
        return JSON.stringify([shown, end.scenarios])
      },
    ],
    ...['en', 'fr'].map(language => [
      `the acceptance report (${language})`,
      async () => {
        const asked = { details: {}, language, paper: 'a4', haywire: '0.1.0' }
        const report = await acceptanceReportOf(new Map([['run', folder]]), asked, glossary())
        const annex = [...annexVolumes(report)].map(volume => volume.page())
        return visible([renderAcceptanceReport(report, asked).html, ...annex].join(''))
      },
    ]),
  ])('has no old id in %s', async (_, render) => {
    const text = await render()
    expect(text.length).toBeGreaterThan(100)
    expect(oldIdsIn(text)).toEqual([])
  })

  test('keeps the stored ids for programs', () => {
    const allure = globSync('allure-results/*-result.json', { cwd: folder }).map(file => JSON.parse(read(file)))
    expect({
      scenarios: JSON.parse(jsonText(run)).scenarios.map(({ id, displayId }) => ({ id, displayId })),
      junit: read('junit.xml')
        .match(/(?<=<testcase .*)\bname="[a-z-]+"|package="[^"]*"/g)
        .toSorted(),
      allure: allure.map(({ fullName, historyId }) => `${fullName} ${historyId}`).toSorted(),
      metrics: [...new Set(read('metrics.prom').match(/\b(?:scenario|fault)="[^"]*"/g))],
    }).toMatchSnapshot()
  })
})

test.each([
  ['3 s after less-processor on n1', '3 s after throttle-cpu on n1'],
  ['proven (configured on a, mapped on b)', 'proven (import-config on a, map-address on b)'],
  ['any/blips: blips #2', 'any/link-flaps: flap-links #2'],
  ['named-checks-hold-during-faults failed.', 'gui-and-cli-checks-during-faults failed.'],
  ['run any/blips --without views-agree', 'run any/link-flaps --without consistent-status'],
])('%s is shown as %s', (stored, shown) => {
  expect(withPlainIds(stored)).toBe(shown)
})

test.each([
  'the address is not configured on n1',
  'report runs/1-any-blips/report.html',
  'run /home/me/any/blips.ts views-agree-7-1.ts --target views-agree',
  'run mine.ts --without no-acknowledged-record-lost',
])('%s stays as it is', text => {
  expect(withPlainIds(text)).toBe(text)
})

test('links and evidence stay as they are', () => {
  const id = 'views-agree'
  expect(String(html`<a href="#${id}">${id}</a><pre>${id}</pre>${id}`)).toBe(
    '<a href="#views-agree">consistent-status</a><pre>views-agree</pre>consistent-status',
  )
})

test('a job is named after the plain id', () => {
  expect(['any-blips-7', 'any-blips-twice'].map(plainRunName)).toEqual(['any-link-flaps-7', 'any-blips-twice'])
})
