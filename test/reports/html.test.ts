// report.html opens offline anywhere; what nodes print stays text in it, and megabytes of it stay out.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import type { Outage } from '../../harness/check.ts'
import type { HistoryEvent } from '../../harness/history/history.ts'
import { Exhibits } from '../../reports/evidence.ts'
import { dataBlock, html } from '../../reports/html/markup.ts'
import { packScenario } from '../../reports/html/pack.ts'
import { timesOf, unpackColumn } from '../../reports/html/page/data.js'
import { htmlReport } from '../../reports/html/report.ts'
import { reportOf } from '../../reports/model.ts'
import { begin, ended, glossary, judged, report, run, steps, temporaryFolder, verdict } from './literal.ts'
import { synthetic, writeSynthetic } from './synthetic.ts'

const hostile = '</script><script>alert(1)</script><img src=x onerror=alert(2)>"\'\u001B[31m\u2028'

function folder(): string {
  const path = temporaryFolder()
  mkdirSync(join(path, 'evidence'))
  return path
}

test('inserted text is text', () => {
  expect(String(html`<p title="${hostile}">${[html`<b>${1}</b>`, undefined, false, null]}</p>`)).toBe(
    '<p title="&lt;/script&gt;&lt;script&gt;alert(1)&lt;/script&gt;&lt;img src=x onerror=alert(2)&gt;&quot;&#39;\u2028"><b>1</b></p>',
  )
  expect(String(dataBlock('d', [hostile]))).toBe(
    '<script type="application/json" id="d">["\\u003c/script>\\u003cscript>alert(1)\\u003c/script>\\u003cimg src=x onerror=alert(2)>\\"\'\\u001b[31m\\u2028"]</script>',
  )
})

test('hostile text everywhere: no element but our own, and a policy that lets only our own script and style act', () => {
  const path = folder()
  writeFileSync(join(path, 'evidence', 'a.txt'), hostile)
  writeFileSync(join(path, 'evidence', 'p.html'), hostile)
  const evidence = [
    { title: hostile, path: 'evidence/a.txt', contentType: 'text/plain' },
    { title: 'page', path: 'evidence/p.html', contentType: 'text/html' },
    { title: 'x', path: '../../../etc/passwd', contentType: 'text/plain' },
    { title: 'y', path: 'javascript:alert(3)', contentType: 'text/plain' },
  ]
  const events = [
    ...begin,
    ...steps('fail', hostile).map(event =>
      event.type === 'step' && event.phase === 'end' && event.outcome
        ? { ...event, title: hostile, expected: hostile, evidence }
        : event,
    ),
    ended,
    verdict(hostile, 'fail', hostile),
  ] as HistoryEvent[]
  const history: HistoryEvent[] = [
    ...events,
    { t: 50, type: 'sample', probe: 'vip-tcp', from: hostile, error: hostile },
    { t: 60, type: 'sample', probe: 'gui', from: 'harness', value: { cluster: hostile } },
  ]
  const page = htmlReport(
    reportOf(
      history,
      judged(history, run('fail', { target: hostile, again: hostile, versions: { [hostile]: hostile } })),
      glossary,
    ),
    new Exhibits(path),
  )
  expect(page.match(/<script/g)).toHaveLength(2)
  expect(page).not.toMatch(/<img|href="(javascript|\.\/\.\.|[^"]*p\.html)|root:x:0/)
  expect(page).not.toContain('\u001B')
  const [, style, script] = /style-src '([^']+)'; script-src '([^']+)'/.exec(page) ?? []
  const hash = (text: string | undefined): string =>
    `sha256-${createHash('sha256')
      .update(text ?? '')
      .digest('base64')}`
  expect([style, script]).toEqual([
    hash(/<style>([\s\S]*?)<\/style>/.exec(page)?.[1]),
    hash(/<script type="module">([\s\S]*?)<\/script>/.exec(page)?.[1]),
  ])
  expect(page).toContain("default-src 'none'")
  expect(page.match(/ (?:src|href)="[^"]*"/g)?.filter(link => !/"(#|\.\/evidence\/|data:image)/.test(link))).toEqual([])
  expect(page).not.toMatch(/ style="| on[a-z]+="/)
})

test('a transcript of megabytes is cut, says so, and links to the full file', () => {
  const path = folder()
  writeFileSync(join(path, 'evidence', 'long log.txt'), `begin ${'x'.repeat(5_000_000)} end`)
  const log = { title: 'log', path: 'evidence/long log.txt', contentType: 'text/plain', isJudgedWhole: true } as const
  const exhibit = new Exhibits(path).read(log)
  expect(exhibit).toMatchObject({ kind: 'text', leftOutBytes: 4_980_010 })
  const events = [
    ...begin,
    ...steps('pass').map(event => (event.type === 'step' && event.outcome ? { ...event, evidence: [log] } : event)),
    ended,
  ]
  const page = htmlReport(report(events, 'pass'), new Exhibits(path))
  expect(page.length).toBeLessThan(120_000)
  expect(page).toContain('5.0 MB omitted; full transcript: <a href="./evidence/long%20log.txt">')
})

test('planted defects, disabled checks and scenarios that were not run are listed, as text', () => {
  const path = folder()
  const events = [...begin, ...steps('fail'), ended]
  const page = htmlReport(
    report(events, 'fail', {
      planted: [{ name: 'gives-up-too-late', what: `It keeps ${hostile}.` }],
      without: ['views-agree'],
      leftOut: [
        { id: 'ssm/blips', why: 'which --short leaves out' },
        { id: 'ssm/products', why: 'which --short leaves out' },
      ],
    }),
    new Exhibits(path),
  )
  expect(page).toContain('<b>Planted defect: <span class="mono">gives-up-too-late</span>.</b> It keeps &lt;/script&gt;')
  expect(page).toContain('<b>Checks disabled with --without:</b> <span class="mono">consistent-status</span>.')
  expect(page).toContain('<li>ssm/link-flaps, ssm/products: which --short leaves out</li>')
  expect(htmlReport(report(events, 'fail'), new Exhibits(path))).not.toMatch(
    /Planted defect|Checks disabled|<dt>Not run/,
  )
})

test('the report of a run with reruns links to the other parts', () => {
  const path = folder()
  const events = [...begin, ...steps('pass'), ended]
  const made = (takes?: Record<string, string>): string =>
    htmlReport(report(events, 'inconclusive'), new Exhibits(path), {
      concluded: {
        scenarios: [
          { id: 'ssm/power-loss', verdict: 'pass', covers: [] },
          { id: 'ssm/two', title: 'two & two', verdict: 'fail', covers: [] },
        ],
        outages: [{ scenario: 'ssm/two', fault: 'cut', ms: 1200, errorMs: 20 }],
        ...(takes ? { takes } : {}),
      },
    })
  const page = made({ 'ssm/power-loss': '.', 'ssm/two': 'retakes/1' })
  expect(page).toContain('This verdict covers all parts of the run.')
  expect(page).toContain('<td><a href="retakes/1/report.html#ssm/two">two &amp; two</a> <small>ssm/two</small>')
  expect(page).toMatch(/<small>ssm\/two<[^]*?>1.20 s ± 20 ms</)
  expect(page).not.toMatch(/<a [^>]*><span class="mono">ssm\/power-loss/)
  expect(made({ 'ssm/power-loss': 'retakes/1' })).toContain(
    'count instead: <a href="retakes/1/report.html"><span class="mono">ssm/power-loss<',
  )
  expect(made()).not.toContain('all parts')
})

test("evidence outside of the run's folder is not read", () => {
  const path = folder()
  symlinkSync('/etc/passwd', join(path, 'evidence', 'link.txt'))
  const read = (file: string): unknown => new Exhibits(path).read({ title: 'x', path: file, contentType: 'text/plain' })
  for (const file of ['evidence/link.txt', '/etc/passwd', '../x', 'evidence', 'missing'])
    expect(read(file)).toEqual({
      title: 'x',
      path: file,
      bytes: 0,
      kind: 'file',
      linked: false,
      why: 'this file is missing',
    })
})

test('every sample of the VIP is in the timeline, at full resolution', () => {
  const { events, run: file } = synthetic('pass')
  const measured = judged(events, file, { ...glossary, measure: () => ({ outages: file.outages as Outage[] }) })
  const whole = reportOf(events, measured, glossary)
  const source = { run: whole, exhibits: new Exhibits(folder()) }
  const [data] = whole.scenarios.map(scenario => packScenario(scenario, source)?.timeline)
  assert(data)
  const samples = events.filter(event => event.type === 'sample' && event.probe === 'vip-tcp')
  const packed = data.rows.flatMap(({ label, strip }) =>
    strip
      ? {
          label,
          t: timesOf(strip).t.length,
          took: timesOf(strip).took.length,
          code: unpackColumn(strip.code).length,
          failed: unpackColumn(strip.code).filter(byte => byte > 0).length,
        }
      : [],
  )
  const of = (from: string): number => samples.filter(event => event.type === 'sample' && event.from === from).length
  const failed = (from: string): number =>
    samples.filter(event => event.type === 'sample' && event.from === from && event.error !== undefined).length
  expect(packed).toEqual(
    ['harness', 'client'].map(from => ({
      label: from === 'client' ? 'VIP by TCP from the client' : 'VIP by TCP',
      t: of(from),
      took: of(from),
      code: of(from),
      failed: failed(from),
    })),
  )
  expect(of('harness')).toBe(12_000)
  expect(data.rows.map(({ label, thin }) => `${thin ? '  ' : ''}${label}`).slice(2)).toEqual([
    'VIP by HTTPS',
    'VIP by HTTPS from the client',
    'primary-node',
    '  by SQL',
    'secondary-node',
    '  by SQL',
    'HA status in the GUI',
  ])
  // An outage stands at the door that saw it: the client's, then the harness's.
  expect(data.outages.map(({ row }) => data.rows[row]?.label)).toEqual(['VIP by TCP from the client', 'VIP by TCP'])
})

test('a quarter of an hour makes a page that can be mailed', () => {
  const path = folder()
  const made = synthetic('fail', { scenarios: 7 })
  writeSynthetic(path, made)
  const page = htmlReport(reportOf(made.events, judged(made.events, made.run), glossary), new Exhibits(path))
  expect(page.length).toBeLessThan(10_000_000)
})

test('each observation of a wait has its own line in the table of checks', () => {
  const why = 'observed not within 30s: the VIP\n  0 ms – 9 s: nobody serves\n  9 s – 30 s: a serves'
  const history = [...begin, ended, verdict('gui-as-documented', 'fail', why)]
  const page = htmlReport(reportOf(history, judged(history, run('fail')), glossary), new Exhibits(folder()))
  expect(page).toContain(`<td class="told">${why}</td>`)
  expect(page).toMatch(/\.told \{\s*white-space: pre-line;/)
})
