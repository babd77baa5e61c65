// Verifies that an acceptance report and its evidence are unchanged. The input is untrusted, so only regular files
// below the folders of the report and of its runs are read.
import { createPublicKey, type KeyObject } from 'node:crypto'
import { createReadStream, existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, join, sep } from 'node:path'
import { text as textIn } from 'node:stream/consumers'
import { parseHistory } from '../../harness/history/history.ts'
import { sayFirst } from '../say.ts'
import { filesIn, listedFile, sha256, type Listed } from './evidence-list.ts'
import { fingerprint, isSignedBy, sealedSchema, digestOfRecord, withoutDigest, type Sealed } from './digest.ts'
import { filesBeforeResume } from '../before-resume.ts'

export interface Verified {
  document: string
  /** the verdict in book.json, to compare with the one on the pages */
  decision: string
  seal: string
  /** the fingerprint of the key in the report, in hexadecimal */
  signedBy: string | null
  /** whether the user supplied the key, as opposed to trusting the one in the report */
  keyKnown: boolean
  problems: Problem[]
  /** runs whose folders were not found, so their files were not verified */
  notLookedAt: string[]
  /** for each history, the number of comments added after the report was written */
  laterRemarks: { path: string; remarks: number }[]
  files: number
  /** what this verification does not cover, one sentence each */
  notCovered: string[]
}

export interface Problem {
  path: string
  what:
    | 'differs'
    | 'is missing'
    | 'was added'
    | 'is no file of its own'
    | 'does not fit the seal'
    | 'is not signed by that key'
    | 'lacks its original signature'
    | 'is neither the PDF nor the HTML of this book'
}

/** The values of `what` are part of the JSON output and never change. People read these instead. */
const problemWords: Partial<Record<Problem['what'], string>> = {
  'is no file of its own': 'is not a regular file',
  'does not fit the seal': 'does not match the digest',
  'is neither the PDF nor the HTML of this book': 'is neither the PDF nor the HTML of this report',
}

export function sayProblem({ path, what }: Problem): string {
  return `${path} ${problemWords[what] ?? what}`
}

/** Throws SyntaxError if book.json is not valid. */
export function readSealed(folder: string): Sealed {
  const path = join(folder, 'book.json')
  const read = sealedSchema.safeParse(JSON.parse(readFileSync(path, 'utf8')))
  if (read.success) return read.data
  const [issue] = read.error.issues
  throw new SyntaxError(
    `${path} is not the record of an acceptance report: ${issue?.path.join('.')}: ${issue?.message}`,
  )
}

/** What the user knows from a trusted source. */
interface Expected {
  /** the signer's public key */
  key?: KeyObject
  /** the digest on the signed paper */
  seal?: string
  /** the path of a file that should be this report, under any name */
  file?: string
}

export async function verifyAcceptanceReport(
  folder: string,
  runsFolders: string[],
  expected: Expected = {},
): Promise<Verified> {
  const sealed = readSealed(folder)
  const { record, signature } = sealed
  const seal = digestOfRecord(record)
  const problems: Problem[] = [
    ...reportProblems(folder, sealed, expected.file),
    ...(expected.seal !== undefined && expected.seal !== seal
      ? [{ path: 'book.json', what: 'does not fit the seal' as const }]
      : []),
  ]
  const own = signature && keyIn(signature.publicKey)
  const key = expected.key ?? own
  const signedBy = own ? fingerprint(own) : null
  if ((signature || expected.key) && !(key && isSignedBy(key, sealed)))
    problems.push({ path: 'book.json', what: 'is not signed by that key' })
  else if (record.signer !== undefined && record.signer !== signedBy)
    problems.push({ path: 'book.json', what: 'lacks its original signature' })
  const notLookedAt: string[] = []
  const laterRemarks: Verified['laterRemarks'] = []
  const resumed: string[] = []
  for (const run of record.runs) {
    const at = runsFolders.map(runs => folderIn(runs, run.path)).find(found => found !== undefined)
    if (at === undefined) {
      notLookedAt.push(run.path)
      continue
    }
    const found = await inspect(at, run)
    problems.push(...found.problems)
    laterRemarks.push(...found.laterRemarks)
    if (found.isResumed) resumed.push(`${run.path} was resumed after this report, which lacks its later attempts`)
  }
  return {
    document: record.document,
    decision: record.decision,
    seal,
    signedBy,
    keyKnown: expected.key !== undefined,
    problems,
    notLookedAt,
    laterRemarks,
    files: record.runs.reduce((sum, { files }) => sum + files.length, 0),
    notCovered: [...resumed, ...notCovered(folder, sealed, expected)],
  }
}

function keyIn(pem: string): KeyObject | undefined {
  try {
    return createPublicKey(pem)
  } catch {
    return undefined
  }
}

function reportFiles({ record: { annex = [] } }: Sealed): string[] {
  return ['book.html', 'book.pdf', 'book.json', ...annex.map(({ path }) => path)]
}

function reportProblems(folder: string, sealed: Sealed, file: string | undefined): Problem[] {
  const problems = [...textProblems(folder, sealed), ...pdfProblems(folder, sealed), ...annexProblems(folder, sealed)]
  if (file === undefined || reportFiles(sealed).includes(basename(file))) return problems
  const content = statSync(file).isFile() ? readFileSync(file) : undefined
  const copyOf = content && (sha256(content) === sealed.pdf ? 'book.pdf' : isText(content, sealed) && 'book.html')
  if (!copyOf) return [{ path: basename(file), what: 'is neither the PDF nor the HTML of this book' }, ...problems]
  // It may have been renamed rather than copied.
  return problems.filter(({ path, what }) => path !== copyOf || what !== 'is missing')
}

const editableCopies = ['book.docx', 'results.xlsx']

function notCovered(folder: string, sealed: Sealed, { key, seal, file }: Expected): string[] {
  const { pdf, record } = sealed
  const covered = [
    ...reportFiles(sealed),
    ...editableCopies,
    basename(file ?? ''),
    ...record.runs.map(({ path }) => path.split('/')[0]),
  ]
  const others = readdirSync(folder).filter(name => !covered.includes(name))
  const isSignerKnown = key !== undefined || (seal !== undefined && record.signer !== undefined)
  return [
    ...(pdf !== null && !isSignerKnown
      ? [
          'the digest does not cover the PDF, which was only compared with book.json. Read book.html, or pass --public-key',
        ]
      : []),
    ...editableCopies
      .filter(name => existsSync(join(folder, name)))
      .map(name => `${name} is a copy for editing, and was not checked`),
    ...(others.length > 0 ? [`other files in the folder are not part of the report: ${sayFirst(others)}`] : []),
  ]
}

function textProblems(folder: string, sealed: Sealed): Problem[] {
  const page = ownFile(folder, 'book.html')
  if (typeof page === 'string') return [{ path: 'book.html', what: page }]
  return isText(page, sealed) ? [] : [{ path: 'book.html', what: 'differs' }]
}

function isText(page: Buffer, { record }: Sealed): boolean {
  const text = withoutDigest(page.toString('utf8'), digestOfRecord(record))
  return text !== undefined && sha256(text) === record.text
}

function pdfProblems(folder: string, { pdf }: Sealed): Problem[] {
  if (pdf !== null) return fileProblems(folder, 'book.pdf', pdf)
  return ownFile(folder, 'book.pdf') === 'is missing' ? [] : [{ path: 'book.pdf', what: 'was added' }]
}

function annexProblems(folder: string, { record: { annex = [] } }: Sealed): Problem[] {
  return annex.flatMap(({ path, sha256 }) => fileProblems(folder, path, sha256))
}

function fileProblems(folder: string, path: string, hash: string): Problem[] {
  const file = ownFile(folder, path)
  if (typeof file === 'string') return [{ path, what: file }]
  return sha256(file) === hash ? [] : [{ path, what: 'differs' }]
}

function ownFile(folder: string, name: string): Buffer | 'is missing' | 'is no file of its own' {
  const stat = lstatSync(join(folder, name), { throwIfNoEntry: false })
  if (stat === undefined) return 'is missing'
  return stat.isFile() ? readFileSync(join(folder, name)) : 'is no file of its own'
}

/** The run's folder, unless a symbolic link leads outside `runs`. */
function folderIn(runs: string, path: string): string | undefined {
  const at = join(runs, path)
  if (!existsSync(at) || !lstatSync(at).isDirectory()) return undefined
  return realpathSync(at).startsWith(realpathSync(runs) + sep) ? at : undefined
}

async function inspect(
  folder: string,
  run: { path: string; files: Listed[] },
): Promise<Pick<Verified, 'problems' | 'laterRemarks'> & { isResumed: boolean }> {
  const { files, others } = filesIn(folder)
  const known = new Set(run.files.map(({ path }) => path))
  const before = filesBeforeResume(files, [...known])
  const there = before ?? new Map(files.map(path => [path, path]))
  const problems: Problem[] = []
  const laterRemarks: Verified['laterRemarks'] = []
  const say = (path: string, what: Problem['what']): number => problems.push({ path: `${run.path}/${path}`, what })
  for (const { path, bytes, sha256: wanted } of run.files) {
    if (others.includes(path)) continue
    const today = there.get(path)
    if (today === undefined) {
      say(path, 'is missing')
      continue
    }
    const remarks = await remarksAfter(join(folder, today), bytes)
    if (remarks === undefined || (await listedFile(folder, today, bytes)).sha256 !== wanted) say(path, 'differs')
    else if (remarks > 0) laterRemarks.push({ path: `${run.path}/${path}`, remarks })
  }
  for (const path of others) say(path, 'is no file of its own')
  for (const path of there.keys()) if (!known.has(path)) say(path, 'was added')
  return { problems, laterRemarks, isResumed: before !== undefined }
}

/** The most that comments can plausibly add to a history, in bytes. */
const mostRemarks = 1_000_000

/** The number of comments after the first `bytes`. Undefined if the file is shorter, or has anything else there. */
async function remarksAfter(file: string, bytes: number): Promise<number | undefined> {
  const more = lstatSync(file).size - bytes
  if (more === 0) return 0
  if (more < 0 || more > mostRemarks || basename(file) !== 'history.jsonl') return undefined
  const lines = (await textIn(createReadStream(file, { start: bytes }))).replace(/\n$/, '').split('\n')
  try {
    return lines.every(line => parseHistory(line)[0]?.type === 'remark') ? lines.length : undefined
  } catch {
    return undefined
  }
}
