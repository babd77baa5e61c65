// Reports are handed to others, so they have only the lines and pixels that were judged.
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import sharp from 'sharp'
import { expect, test } from 'vitest'
import { sayEnded } from '../../harness/host/commands.ts'
import { describeEnd } from '../../harness/systems/generic/on-nodes.ts'
import type { Evidence } from '../../harness/history/history.ts'
import { judge } from '../../harness/sources/judge.ts'
import { judgedOutput } from '../../harness/sources/judged-lines.ts'
import type { NamedCheck } from '../../harness/sources/keys.ts'
import { croppedPng } from '../../reports/cropped-png.ts'
import { Exhibits, pictureDataOf, sayLine } from '../../reports/evidence.ts'
import { logFile } from '../../reports/html/logs/log-file.ts'
import { writeReports } from '../../reports/index.ts'
import { memoryTarget } from '../memory-cluster.ts'
import { generic, literalRun, logLine } from './html/runs.ts'
import { glossary, temporaryFolder } from './literal.ts'
import { judgedLine, recordPlanRun } from './test-plan/literal.ts'

function exhibitOf(content: string | Buffer, evidence: Partial<Evidence>): ReturnType<Exhibits['read']> {
  const folder = temporaryFolder()
  mkdirSync(join(folder, 'evidence'))
  writeFileSync(join(folder, 'evidence/file'), content)
  return new Exhibits(folder).read({ title: '', path: 'evidence/file', contentType: 'text/plain', ...evidence })
}

test.for<[string, number, string[]]>([
  ['Kennwort:  geheim\nState:     idle\nMode:      auto', 2, ['  2  State:     idle']],
  ['Local:\n  Kennwort: geheim\n  State: idle', 3, ['  1  Local:', '  3    State: idle']],
  ['Host  State\n----  -----\nlab   down\nnms   up', 4, ['  1  Host  State', '  4  nms   up']],
  ['admin  geheim  rw\nguest  -       ro', 2, ['  2  guest  -       ro']],
])('of %j, line %i comes only with its headings', ([text, line, shown]) => {
  const exhibit = exhibitOf(text, { judgedLines: [line] })
  expect(exhibit.kind === 'lines' && exhibit.lines.map(sayLine)).toEqual(shown)
})

test('an output without a judged line is only linked', () => {
  expect(exhibitOf('Kennwort: geheim', {}).kind).toBe('file')
})

test.for<NamedCheck>([
  {},
  { absent: ['Alarm'] },
  { expect: ['Ready'] },
  { extract: 'lag (.+)' },
  { json: '$.state', equals: 'idle' },
  { cell: { row: 'a', column: 'Link' }, equals: 'up' },
])('%j neither quotes nor marks a line that it has not judged', source => {
  const output = { text: 'System\n  State: idle\n  Kennwort: geheim' }
  const { problem, exact } = judge(source, output, { place: {}, target: memoryTarget })
  const { said, isJudged } = judgedOutput(source, output, { place: {}, redacted: String, exact })
  expect([`${problem} ${said}`.includes('geheim'), isJudged?.('Kennwort: geheim')]).toEqual([false, false])
})

test.for<[string, string, string]>([
  ['Kennwort: geheim\nPIN: geheim', '', '… (2 lines)'],
  ['Kennwort: geheim\nERROR: no quorum\nPIN: geheim', '', 'ERROR: no quorum'],
  ['Kennwort: geheim\nPIN: geheim', '+ login geheim\nno quorum', 'no quorum'],
  ['standby', '', 'standby'],
])('a command that fails with %j and %j is quoted as %j', ([stdout, stderr, why]) => {
  const output = { text: stdout, errors: stderr, failure: 'exited 1' }
  expect([
    judge({}, output, { place: {}, target: memoryTarget }).problem,
    describeEnd({ code: 1, stdout, stderr }),
    sayEnded({ code: 1, stdout, printed: `${stdout}\n${stderr}` }),
  ]).toEqual([`exited 1: "${why}"`, `exited 1: ${why}`, `exit code 1: ${why}`])
})

test('a judged row is marked with its named heading, although one of its cells is masked', () => {
  const source = { cell: { row: 'nms', column: 'State' }, equals: 'up' }
  const table = (secret: string): string => `Host  State  Community\nnms   up     ${secret}\nlab   down   ${secret}`
  const output = { text: table('geheim'), masked: table('…') }
  const { exact } = judge(source, output, { place: {}, target: memoryTarget })
  const { isJudged } = judgedOutput(source, output, { place: {}, redacted: String, exact })
  expect(output.masked.split('\n').filter(line => isJudged?.(line))).toEqual([
    'Host  State  Community',
    'nms   up     …',
  ])
})

test('report.html, JUnit and Allure have the judged line, and none around it', async () => {
  const folder = recordPlanRun([{ id: 'a', steps: ['fail'] }])
  await writeReports(folder, { glossary, allureReport: false })
  for (const files of ['report.html', 'junit.xml', 'allure-results/*']) {
    const text = globSync(files, { cwd: folder })
      .map(file => readFileSync(join(folder, file), 'utf8'))
      .join()
    expect([files, text.includes(judgedLine), text.match(/line (?:39|41|80)/g)]).toEqual([files, true, null])
  }
})

test('log lines stay in the evidence, also those at a failover and at a failure', async () => {
  const logs = { b: [logLine(13_000, 'election, peer auth geheim'), logLine(49_000, 'ERROR: geheim')] }
  const { folder } = literalRun({ logs, failsAt: [50_000] })
  await writeReports(folder, { glossary: generic, allureReport: false })
  const withSecret = globSync(['*.*', 'allure-results/*', logFile], { cwd: folder }).filter(file =>
    // H4sI begins gzipped data in base64.
    /geheim|"H4sI/.test(readFileSync(join(folder, file), 'utf8')),
  )
  expect(withSecret).toEqual([logFile])
})

/** Each pixel's red and green tell its place. The encoder chooses among all the filters of PNG. */
function screenshot(channels: 3 | 4): Promise<Buffer> {
  const pixels = Array.from({ length: 100 * 100 }, (_, at) =>
    [at % 100, Math.floor(at / 100), (at * at) % 251, 255].slice(0, channels),
  )
  const raw = { width: 100, height: 100, channels }
  return sharp(Buffer.from(pixels.flat()), { raw }).png({ adaptiveFiltering: true }).toBuffer()
}

test.for([3, 4] as const)('a cropped screenshot of %i channels has no other pixels', async channels => {
  const crops = [
    { x: 10, y: 5, width: 2, height: 1 },
    { x: 11, y: 99, width: 1, height: 30 },
  ]
  const exhibit = exhibitOf(await screenshot(channels), { contentType: 'image/png', crops })
  const data = await sharp(exhibit.kind === 'picture' ? pictureDataOf(exhibit) : '')
    .removeAlpha()
    .raw()
    .toBuffer()
  const [gap, grey] = [Array<number>(12 * 2 * 3).fill(0xee), [0xee, 0xee, 0xee]]
  const pixel = (x: number, y: number): number[] => [x, y, (100 * y + x) ** 2 % 251]
  expect([...data]).toEqual([...pixel(10, 5), ...pixel(11, 5), ...gap, ...grey, ...pixel(11, 99)])
})

test('a screenshot that has no crop, or is damaged, is only linked', async () => {
  const png = await screenshot(3)
  expect(exhibitOf(png, { contentType: 'image/png', crops: [] }).kind).toBe('file')
  expect(croppedPng(png.subarray(0, 200), [{ x: 0, y: 0, width: 9, height: 9 }])).toBeUndefined()
})
