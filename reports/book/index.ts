// Puts a book together: what the runs and the people say, its pages, and the record that proves both.
import type { KeyObject } from 'node:crypto'
import type { Glossary } from '../model.ts'
import type { Language } from '../language/language.ts'
import { Translator } from '../language/translator.ts'
import { wordsOf, type Book, type Paper, type SourceDocument } from './book.ts'
import type { Details } from './details.ts'
import { filesIn, listed, sha256 } from './evidence-list.ts'
import { findingLine } from './findings.ts'
import { decisionWords } from './front.ts'
import { anchorsIn, bookPage } from './page.ts'
import { readRuns, testedIn } from './runs.ts'
import { fingerprint, sealOf, signedBy, withSeal, type Record, type Sealed } from './seal.ts'
import { reservationsIn, verdictOf } from './verdict.ts'

export interface Asked {
  details: Details
  language: Language
  paper: Paper
  haywire: string
  key: KeyObject | undefined
  /** of every system; the requirements are counted against those of the tested systems */
  documents?: SourceDocument[]
}

/** `folders`: of the runs, by the paths that the book calls them by. Throws RangeError where one cannot be listed. */
export async function bookOf(
  folders: Map<string, string>,
  { details, language, paper, haywire, key, documents = [] }: Asked,
  glossary: Glossary,
): Promise<Book> {
  const runs = readRuns(folders, glossary)
  requireRuns(
    details,
    runs.map(({ path }) => path),
  )
  const tested = testedIn(runs, details.retests)
  const reservations = reservationsIn(runs, details)
  const translator = new Translator(language, glossary)
  for (const { path, history, report } of runs) {
    translator.learn(path, history)
    translator.learnScenarios(report.scenarios)
  }
  const evidence: Book['evidence'] = []
  for (const [path, folder] of folders) {
    const { files, others } = filesIn(folder)
    if (others[0] !== undefined)
      throw new RangeError(
        `${path}/${others[0]} is a link or a device, not a file: evidence has to be in the run's own folder`,
      )
    evidence.push({ path, files: await Promise.all(files.map(file => listed(folder, file))) })
  }
  return {
    document: details.document ?? `HW-${runs[0]?.report.run ?? ''}`.slice(0, 60),
    paper,
    language,
    words: wordsOf(translator),
    madeAt: new Date().toISOString(),
    haywire,
    details,
    runs,
    tested,
    documents: documents.filter(({ system }) => runs.some(({ report }) => report.target.system === system)),
    reservations,
    verdict: verdictOf(tested, runs, reservations),
    evidence,
    fingerprint: key && fingerprint(key),
  }
}

function requireRuns({ retests = [] }: Details, paths: string[]): void {
  const strange = retests.flatMap(({ run, replaces }) => [run, replaces]).find(name => !paths.includes(name))
  if (strange !== undefined)
    throw new RangeError(`retests: there is no run ${strange} in this book; there are: ${paths.join(', ')}`)
}

export function writtenBook(
  book: Book,
  { key }: Asked,
): {
  html: string
  /** the same for a printer, with the pages of the contents */
  paper: (pages?: ReadonlyMap<string, number>) => string
  anchors: string[]
  decision: string
  /** why it is not simply accepted, one line each */
  reasons: string[]
  sealed: (pdf: Buffer | undefined) => { seal: string; content: string }
} {
  const { words } = book
  const page = bookPage(book, words)
  const record: Record = {
    format: 1,
    document: book.document,
    madeAt: book.madeAt,
    haywire: book.haywire,
    decision: book.verdict.decision,
    twin: book.verdict.twin,
    runs: book.evidence,
    text: sha256(page),
  }
  const seal = sealOf(record)
  return {
    html: withSeal(page, seal),
    paper: pages => withSeal(bookPage(book, words, pages), seal),
    anchors: anchorsIn(book),
    decision: decisionWords(book, words),
    reasons: book.verdict.findings.map(finding => findingLine(finding, words)),
    sealed: pdf => {
      const made: Sealed = { record, pdf: pdf ? sha256(pdf) : null }
      return {
        seal,
        content: `${JSON.stringify({ ...made, ...(key && { signature: signedBy(key, made) }) }, null, 2)}\n`,
      }
    },
  }
}
