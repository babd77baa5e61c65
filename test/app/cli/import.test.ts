// `haywire import` writes a plan that can be run, keeps text as text, and refuses what it cannot read.
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadTestPlan } from '../../../app/catalogue/test-plan/load.ts'
import { readTestPlan } from '../../../app/catalogue/test-plan/read.ts'
import { importCommand } from '../../../app/cli/import.ts'
import { ran } from '../../reports/verdict/commands.ts'
import { fileWith, lab } from '../catalogue/test-plan/plans.ts'
import { zipped } from '../import/documents.ts'

const example = 'examples/plans/ssm-cases.csv'

async function run(content: string | Buffer, ...options: string[]) {
  const file = fileWith(content, 'cases.xlsx')
  const out = `${file}.yaml`
  return { out, ...(await ran(importCommand(), file, '--out', out, ...options)) }
}

test('the example becomes ten cases that can be run', async () => {
  const { out, stdout } = await run(readFileSync(example))
  expect(stdout).toContain('10 cases with 16 manual steps')
  expect(stdout).toContain('Rows: 14 in cases, 2 headings, 0 left out')
  const scenarios = await loadTestPlan(out, lab)
  expect(scenarios.map(({ id }) => id)).toEqual(Array.from({ length: 10 }, (_, index) => `case/5.${index + 1}`))
  expect(scenarios[0]?.testPlan?.event.title).toBe('SSM On-Prem HA acceptance test')
})

test('a plan is never overwritten', async () => {
  const out = fileWith('mine')
  expect(await ran(importCommand(), example, '--out', out)).toEqual({
    code: 2,
    stdout: '',
    stderr: `${out} already exists. Name another file with --out`,
  })
  expect(readFileSync(out, 'utf8')).toBe('mine')
})

test('text stays text', async () => {
  const texts = [
    '$(date) $HAYWIRE_NODE',
    'env:HOME',
    'a\n- do: date',
    '{ do: date }',
    '*a',
    '&a b',
    '!!x',
    'PO #4',
    'null',
    '007',
    '“a”',
    '｛ a ｝',
    'a：b',
    'a\n```\n---',
    String.raw`it's C:\new`,
  ]
  const { out } = await run(
    ['Title,Preconditions,Steps,Expected', ...texts.map(text => `"${text}",`.repeat(4))].join('\n'),
  )
  expect(readTestPlan(out).plan.cases.map(({ preconditions, steps }) => [preconditions, steps])).toEqual(
    texts.map(text => [text, [{ manual: text, expected: text }]]),
  )
})

test('columns are named by letter or heading, and can be joined', async () => {
  const columns = ['id=a', 'steps=schritt', 'expected=C', 'expected=D'].flatMap(one => ['--column', one])
  const { out } = await run('Abnahme\nFall;Schritt;GUI;CLI\nF1;Stop;Red;Down', ...columns)
  expect(readTestPlan(out).plan).toEqual({
    plan: 'Abnahme',
    cases: [
      {
        id: 'F1',
        title: 'Stop',
        expected: 'Red\nDown',
        byHand: true,
        steps: [{ manual: 'Stop', expected: 'Red\nDown' }],
      },
    ],
  })
})

const oldFormat = Buffer.from('d0cf11e0a1b11ae1', 'hex')
const archive = zipped({ 'content.xml': '<a/>' })
// It states a size that its packed data could have.
const huge = zipped({ 'word/document.xml': randomBytes(100_000).toString('hex') })
huge.writeUInt32LE(51 * 2 ** 20, huge.indexOf('PK\x01\x02') + 24)

test.for<[string, string | Buffer]>([
  ['it is empty', ''],
  ['it has the old format', oldFormat],
  ['it is encrypted', Buffer.concat([oldFormat, Buffer.from('EncryptedPackage', 'utf16le')])],
  ['it is no .xlsx or .docx file, and has NUL characters', 'ID,Steps,Expected\n1,Stop\0,Down'],
  ['it has no test cases below its headings', 'ID,Steps,Expected\n'],
  [
    'the result is not a valid test plan:\n  case 1, steps: may have at most 200 steps',
    `ID,Steps,Expected${'\n1,Stop,Down'.repeat(201)}`,
  ],
  ['it is a PDF', '%PDF-1.7'],
  ['it has another format', archive],
  ['it is damaged', archive.subarray(0, 40)],
  ['it is larger than the limit of 20 MiB', Buffer.alloc(20 * 2 ** 20 + 1)],
  ['unpacked, it is larger than the limit of 50 MiB', huge],
])('%s', async ([why, content]) => {
  const { code, stderr, out } = await run(content)
  expect(stderr).toContain(`cannot be imported: ${why}`)
  expect([code, existsSync(out)]).toEqual([2, false])
})
