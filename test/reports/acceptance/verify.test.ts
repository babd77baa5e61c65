// Verifying an acceptance report confirms that it and its evidence are unchanged, or names the file that changed.
import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { appendFileSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { historyLine, type HistoryEvent } from '../../../harness/history/history.ts'
import {
  acceptanceReportOf,
  renderAcceptanceReport,
  type AcceptanceOptions,
} from '../../../reports/acceptance/index.ts'
import { sealedSchema, signedBy } from '../../../reports/acceptance/digest.ts'
import { sha256 } from '../../../reports/acceptance/evidence-list.ts'
import { verifyAcceptanceReport } from '../../../reports/acceptance/verify.ts'
import { begin, ended, glossary, run, steps, temporaryFolder } from '../literal.ts'

const pdf = Buffer.from('%PDF')

/** `runs/r1` and `runs/book`. */
async function made(key?: KeyObject): Promise<{ runs: string; book: string; seal: string }> {
  const runs = temporaryFolder()
  const [folder, book] = [join(runs, 'r1'), join(runs, 'book')]
  mkdirSync(join(folder, 'evidence'), { recursive: true })
  mkdirSync(book)
  writeFileSync(
    join(folder, 'history.jsonl'),
    [...begin, ...steps('pass'), ended].map(event => `${JSON.stringify(event)}\n`).join(''),
  )
  writeFileSync(join(folder, 'run.json'), JSON.stringify(run('pass')))
  writeFileSync(join(folder, 'evidence', 'a.txt'), 'active')
  const asked: AcceptanceOptions = { details: {}, language: 'en', paper: 'a4', haywire: '0.1.0', key }
  const { html, sealed } = renderAcceptanceReport(
    await acceptanceReportOf(new Map([['r1', folder]]), asked, glossary),
    asked,
  )
  const { seal, content } = sealed(pdf)
  writeFileSync(join(book, 'book.html'), html)
  writeFileSync(join(book, 'book.pdf'), pdf)
  writeFileSync(join(book, 'book.json'), content)
  return { runs, book, seal }
}

const edit = (path: string, change: (text: string) => string): void =>
  writeFileSync(path, change(readFileSync(path, 'utf8')))
const problems = async (report: string, runs: string, expected = {}): Promise<string[]> =>
  (await verifyAcceptanceReport(report, [runs], expected)).problems.map(({ path, what }) => `${path} ${what}`)

test('an unchanged report verifies, also after its Allure reports were regenerated', async () => {
  const { runs, book, seal } = await made()
  mkdirSync(join(runs, 'r1', 'allure-results'))
  writeFileSync(join(runs, 'r1', 'allure-results', 'x.json'), '{}')
  expect(await verifyAcceptanceReport(book, [runs], { seal })).toEqual({
    document: 'HW-r1',
    decision: 'refused',
    seal,
    signedBy: null,
    keyKnown: false,
    problems: [],
    notLookedAt: [],
    laterRemarks: [],
    files: 3,
    notCovered: [
      'the digest does not cover the PDF, which was only compared with book.json. Read book.html, or pass --public-key',
    ],
  })
})

test('the file that is named is the one that is checked', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  const { runs, book } = await made(privateKey)
  const file = join(book, 'book-final.pdf')
  writeFileSync(file, '%PDF of something else')
  expect(await problems(book, runs, { key: publicKey, file })).toEqual([
    'book-final.pdf is neither the PDF nor the HTML of this book',
  ])
  expect((await verifyAcceptanceReport(book, [runs], { key: publicKey })).notCovered).toEqual([
    'other files in the folder are not part of the report: book-final.pdf',
  ])
  renameSync(join(book, 'book.pdf'), file)
  expect(await verifyAcceptanceReport(book, [runs], { key: publicKey, file })).toMatchObject({
    problems: [],
    notCovered: [],
  })
})

test('a later comment does not invalidate the report; any other added line does', async () => {
  const { runs, book, seal } = await made()
  const history = join(runs, 'r1', 'history.jsonl')
  const remark: HistoryEvent = { t: 3, type: 'remark', who: 'A. Rossi', text: 'The fan is loud', severity: 'minor' }
  appendFileSync(history, historyLine(remark) + historyLine(remark))
  expect(await verifyAcceptanceReport(book, [runs], { seal })).toMatchObject({
    problems: [],
    laterRemarks: [{ path: 'r1/history.jsonl', remarks: 2 }],
  })
  const withRemarks = readFileSync(history, 'utf8')
  for (const other of [historyLine(ended), '{"t":1,"type":"strange"}\n', 'no line', '\n\n']) {
    writeFileSync(history, withRemarks + other)
    expect(await problems(book, runs), other).toEqual(['r1/history.jsonl differs'])
  }
  edit(history, () => withRemarks.replace('"t":4', '"t":5'))
  expect(await problems(book, runs)).toEqual(['r1/history.jsonl differs'])
})

test('evidence that differs, is missing, was added, or is a link', async () => {
  const { runs, book } = await made()
  const at = (path: string): string => join(runs, 'r1', path)
  writeFileSync(at('evidence/a.txt'), 'actixe')
  writeFileSync(at('evidence/b.txt'), '')
  renameSync(at('run.json'), join(runs, 'elsewhere.json'))
  symlinkSync(join(runs, 'elsewhere.json'), at('run.json'))
  rmSync(at('history.jsonl'))
  expect(await problems(book, runs)).toEqual([
    'r1/evidence/a.txt differs',
    'r1/history.jsonl is missing',
    'r1/run.json is no file of its own',
    'r1/evidence/b.txt was added',
  ])
})

test('a changed word in the report, another PDF, and a removed digest', async () => {
  const { runs, book } = await made()
  writeFileSync(join(book, 'book.pdf'), 'other')
  edit(join(book, 'book.html'), html => html.replace('Accepted', 'accepted'))
  expect(await problems(book, runs)).toEqual(['book.html differs', 'book.pdf differs'])
  const other = await made()
  edit(join(other.book, 'book.html'), html => html.replace(/(?:[0-9a-f]{8} ){7}[0-9a-f]{8}/, '<!--seal-->'))
  expect(await problems(other.book, other.runs)).toEqual(['book.html differs'])
})

test('a regenerated report has a different digest than the signed paper, and no valid signature', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519')
  const first = await made(privateKey)
  expect(await problems(first.book, first.runs, { key: publicKey, seal: first.seal })).toEqual([])
  const forged = await made(generateKeyPairSync('ed25519').privateKey)
  expect(await problems(forged.book, forged.runs)).toEqual([])
  expect(await problems(forged.book, forged.runs, { key: publicKey, seal: first.seal })).toEqual([
    'book.json does not fit the seal',
    'book.json is not signed by that key',
  ])
  const unsigned = await made()
  expect(await problems(unsigned.book, unsigned.runs, { key: publicKey })).toEqual([
    'book.json is not signed by that key',
  ])
})

test.each([
  ['removed', undefined],
  ['replaced', generateKeyPairSync('ed25519').privateKey],
])('the digest of a signed report reveals another PDF, also if the signature was %s', async (_, otherKey) => {
  const { runs, book, seal } = await made(generateKeyPairSync('ed25519').privateKey)
  expect(await verifyAcceptanceReport(book, [runs], { seal })).toMatchObject({ problems: [], notCovered: [] })
  writeFileSync(join(book, 'book.pdf'), 'other')
  edit(join(book, 'book.json'), text => {
    const forged = { record: sealedSchema.parse(JSON.parse(text)).record, pdf: sha256('other') }
    return JSON.stringify({ ...forged, signature: otherKey && signedBy(otherKey, forged) })
  })
  expect(await problems(book, runs, { seal })).toEqual(['book.json lacks its original signature'])
})

test('the signature of another record is invalid', async () => {
  const { privateKey } = generateKeyPairSync('ed25519')
  const { runs, book } = await made(privateKey)
  edit(join(book, 'book.json'), text => {
    const sealed = sealedSchema.parse(JSON.parse(text))
    return JSON.stringify({ ...sealed, signature: signedBy(privateKey, { ...sealed, pdf: null }) })
  })
  expect(await problems(book, runs)).toEqual(['book.json is not signed by that key'])
})

test.each(['../r1', '/etc', 'r1/../../etc', 'r1//a', ''])('a path that leads elsewhere is refused: %j', async path => {
  const { runs, book } = await made()
  edit(join(book, 'book.json'), text => text.replace('"path": "r1"', `"path": ${JSON.stringify(path)}`))
  await expect(verifyAcceptanceReport(book, [runs])).rejects.toThrow(
    /book\.json is not the record of an acceptance report: record\.runs\.0\.path/,
  )
})

test('a run whose folder is not there, or only a link to elsewhere, is not verified', async () => {
  const { runs, book } = await made()
  renameSync(join(runs, 'r1'), join(runs, 'moved'))
  symlinkSync(join(runs, 'moved'), join(runs, 'r1'))
  expect((await verifyAcceptanceReport(book, [runs])).notLookedAt).toEqual(['r1'])
})
