// Assembles an acceptance report from runs and details.yaml: its data, its pages, and the record that verifies them.
import type { KeyObject } from 'node:crypto'
import type { Glossary } from '../model.ts'
import type { Language } from '../language/language.ts'
import { Translator } from '../language/translator.ts'
import { oneLine } from '../redact.ts'
import { planIn } from '../test-plan/attempts.ts'
import { planResultsOf } from '../test-plan/results.ts'
import { wordsOf, type AcceptanceReport, type Paper, type SourceDocument } from './report.ts'
import type { Details } from './details.ts'
import { filesIn, listedFile, sha256, type Listed } from './evidence-list.ts'
import { findingLine } from './findings.ts'
import { blocksHtml } from './blocks-html.ts'
import { decisionWords } from './cover.ts'
import type { Picture } from './picture.ts'
import { htmlPage } from './page.ts'
import { signedPages } from './signed-pages.ts'
import { readRuns, testedIn, type AcceptanceRun } from './runs.ts'
import { fingerprint, digestOfRecord, signedBy, withDigest, type Record, type Sealed } from './digest.ts'
import { openIssuesIn, acceptanceDecisionOf } from './decision.ts'
import { withPlainIds } from '../plain-ids.ts'

export interface AcceptanceOptions {
  details: Details
  logo?: Picture
  language: Language
  paper: Paper
  haywire: string
  key: KeyObject | undefined
  /** of every system; those of the tested systems are named as the source of the requirements */
  documents?: SourceDocument[]
}

/** `folders`: the runs' folders, by their names in the report. Throws RangeError if one cannot be listed. */
export async function acceptanceReportOf(
  folders: Map<string, string>,
  { details, logo, language, paper, haywire, key, documents = [] }: AcceptanceOptions,
  glossary: Glossary,
): Promise<AcceptanceReport> {
  const runs = readRuns(folders, glossary)
  requireRuns(
    details,
    runs.map(({ path }) => path),
  )
  requireOnePlan(runs)
  const plan = planResultsOf(runs, details.retests)
  const tested = testedIn(runs, details.retests)
  const reservations = openIssuesIn(runs, details)
  const translator = new Translator(language, glossary)
  for (const { path, history, report } of runs) {
    translator.learn(path, history.outline)
    translator.learnScenarios(report.scenarios)
  }
  const evidence: AcceptanceReport['evidence'] = []
  for (const [path, folder] of folders) {
    const { files, others } = filesIn(folder)
    if (others[0] !== undefined)
      throw new RangeError(
        `${path}/${others[0]} is a link or a device. Evidence must be a regular file in the run's folder`,
      )
    evidence.push({ path, files: await Promise.all(files.map(file => listedFile(folder, file))) })
  }
  return {
    document: details.document ?? `HW-${runs[0]?.report.run ?? ''}`.slice(0, 60),
    paper,
    language,
    words: wordsOf(translator),
    madeAt: new Date().toISOString(),
    haywire,
    details,
    logo,
    runs,
    tested,
    plan,
    documents: plan ? [] : documents.filter(({ system }) => runs.some(({ report }) => report.target.system === system)),
    reservations,
    verdict: acceptanceDecisionOf(tested, runs, reservations, plan),
    evidence,
    fingerprint: key && fingerprint(key),
  }
}

function requireRuns({ retests = [] }: Details, paths: string[]): void {
  const strange = retests.flatMap(({ run, replaces }) => [run, replaces]).find(name => !paths.includes(name))
  if (strange !== undefined)
    throw new RangeError(`retests: this report has no run ${strange}; its runs are: ${paths.join(', ')}`)
}

/** Cases are matched by their ids, which two plans may share. An edited plan keeps its title or one of its cases. */
function requireOnePlan(runs: AcceptanceRun[]): void {
  const [last, ...earlier] = runs.flatMap(run => planIn(run) ?? []).toReversed()
  const digests = new Set(last?.cases.map(({ digest }) => digest))
  const other = earlier.find(({ title, cases }) => title !== last?.title && !cases.some(one => digests.has(one.digest)))
  if (other)
    throw new RangeError(
      oneLine(`these runs follow two test plans, "${other.title}" and "${last?.title}". Write a report for each`),
    )
}

/** The pages to sign. `annex`: the files of the annex, which the digest covers. */
export function renderAcceptanceReport(
  report: AcceptanceReport,
  { key }: AcceptanceOptions,
  annex: Listed[] = [],
): {
  html: string
  decision: string
  /** why it is not accepted outright, one line each */
  reasons: string[]
  sealed: (pdf: Buffer | undefined) => { seal: string; content: string }
} {
  const { words } = report
  const decision = decisionWords(report)
  const page = htmlPage(report, { title: decision, body: blocksHtml(signedPages(report)) })
  const record: Record = {
    format: 1,
    document: report.document,
    madeAt: report.madeAt,
    haywire: report.haywire,
    decision: report.verdict.decision,
    twin: report.verdict.twin,
    runs: report.evidence,
    text: sha256(page),
    annex,
    signer: report.fingerprint,
  }
  const seal = digestOfRecord(record)
  return {
    html: withDigest(page, seal),
    decision,
    reasons: report.verdict.findings.map(finding => withPlainIds(findingLine(finding, words))),
    sealed: pdf => {
      const made: Sealed = { record, pdf: pdf ? sha256(pdf) : null }
      return {
        seal,
        content: `${JSON.stringify({ ...made, ...(key && { signature: signedBy(key, made) }) }, null, 2)}\n`,
      }
    },
  }
}
