// `haywire acceptance-report`: turns runs into a document that a customer can sign, as PDF, HTML and Word.
import { createPrivateKey, type KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, relative, resolve, sep } from 'node:path'
import { Command, Option } from 'commander'
import { HistoryError } from '../../harness/history/history.ts'
import { acceptanceReportOf, type AcceptanceOptions } from '../../reports/acceptance/index.ts'
import { exampleDetails } from '../../reports/acceptance/details.ts'
import { grouped } from '../../reports/acceptance/digest.ts'
import { languages, type Language } from '../../reports/language/language.ts'
import { earlierRuns } from '../../reports/test-plan/earlier-runs.ts'
import { acceptedSystems, requirementsOf } from '../catalogue/coverage.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { haywireVersion } from '../project.ts'
import { glossary } from '../run/glossary.ts'
import { readDetails, readLogo, unknownNodes } from './acceptance-report/details-file.ts'
import { Printer } from './acceptance-report/print.ts'
import { runsAt } from './acceptance-report/runs-at.ts'
import { writeReportFiles } from './acceptance-report/write.ts'
import { examples } from './help.ts'
import { haywireCommand } from '../../harness/host/installation.ts'

interface Options {
  details?: string
  language: Language
  paper: 'a4' | 'letter'
  out?: string
  key?: string
  example?: true
  json?: true
}

export function acceptanceReportCommand(): Command {
  return new Command('acceptance-report')
    .argument('[runs...]', 'run folders, their names under runs/, or a folder of runs (default: the latest run)')
    .option('--details <file>', 'YAML file with the project, customer, signers and open issues')
    .option('--example', 'print a commented example of the --details file')
    .addOption(new Option('--language <language>', 'language of the report').choices(languages).default('en'))
    .addOption(new Option('--paper <size>', 'paper size of the PDF').choices(['a4', 'letter']).default('a4'))
    .option('--out <folder>', 'output folder, new or empty (default: next to the first run)')
    .option(
      '--key <file>',
      'sign with this Ed25519 key; create one with: openssl genpkey -algorithm ed25519 -out key.pem',
    )
    .option('--json', 'print the verdict and the file paths as JSON')
    .addHelpText(
      'after',
      examples('acceptance-report --example > details.yaml', 'acceptance-report latest --details details.yaml'),
    )
    .addHelpText('after', '\nExit codes: 0 report written (with any verdict), 2 run not found or invalid details.')
    .action(async (runs: string[], options: Options) => {
      if (options.example) process.stdout.write(exampleDetails)
      else await writeAcceptanceReport(runs.length > 0 ? runs : ['latest'], options)
    })
}

async function writeAcceptanceReport(asked: string[], options: Options): Promise<void> {
  const details = options.details === undefined ? {} : readDetails(options.details)
  const logo = options.details && details.logo ? readLogo(options.details, details.logo) : undefined
  const key = options.key === undefined ? undefined : privateKey(options.key)
  const named = asked.flatMap(runsAt)
  const folders = byPath([...named, ...(await readable(async () => named.flatMap(earlierRuns)))])
  const out = newFolder(options.out ?? unused(`${[...folders.values()][0]}-book`), [...folders.values()])
  const about: AcceptanceOptions = {
    details,
    logo,
    language: options.language,
    paper: options.paper,
    haywire: haywireVersion(),
    key,
    documents: acceptedSystems().map(requirementsOf),
  }
  const report = await readable(() => acceptanceReportOf(folders, about, glossary()))
  await using printer = new Printer()
  const { decision, reasons, seal, files } = await writeReportFiles(out, report, about, printer)
  for (const warning of [...unknownNodes(report), ...printer.warnings]) process.stderr.write(`haywire: ${warning}\n`)
  const summary = {
    verdict: report.verdict.decision,
    twin: report.verdict.twin,
    ...(report.runs.some(run => run.report.target.simulator) && { simulator: true }),
    reasons,
    document: report.document,
    seal,
  }
  const signed = options.key === undefined ? '' : ' --public-key KEY'
  process.stdout.write(
    options.json
      ? `${JSON.stringify({ ...summary, ...files }, null, 2)}\n`
      : [
          [decision, ...reasons].join('\n  '),
          `to sign ${files.pdf ?? files.html}`,
          `html    ${files.html}`,
          `word    ${files.docx}`,
          `excel   ${files.xlsx}`,
          ...files.annex.map(({ html, pdf }) => `annex   ${pdf ?? html}`),
          `digest  ${grouped(seal)}`,
          `check   ${haywireCommand()} verify ${relative(process.cwd(), out) || '.'}${signed}\n`,
        ].join('\n'),
  )
}

/** Names each run by its path below the runs' common parent folder. */
function byPath(folders: string[]): Map<string, string> {
  let root = dirname(folders[0] ?? '.')
  while (folders.some(folder => /^\.\.(\/|$)/.test(relative(root, folder)))) root = dirname(root)
  return new Map(folders.map(folder => [relative(root, folder) || basename(folder), folder]))
}

/** Never overwrites a report, which may have been signed, and never writes among the evidence that it lists. */
function newFolder(path: string, runs: string[]): string {
  const out = resolve(path)
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new ExitError(
      exitCodes.usage,
      `--out ${path} is not empty, and Haywire never overwrites a report. Choose a new folder.`,
    )
  if (runs.some(run => `${out}${sep}`.startsWith(`${run}${sep}`)))
    throw new ExitError(
      exitCodes.usage,
      `--out ${path} is inside a run folder, whose files are evidence. Choose a folder outside it.`,
    )
  try {
    mkdirSync(out, { recursive: true })
  } catch (cause) {
    throw new ExitError(
      exitCodes.usage,
      `cannot create ${out}: ${(cause as Error).message}. Choose another folder with --out.`,
      { cause },
    )
  }
  return out
}

function unused(path: string, number = 1): string {
  const candidate = number === 1 ? path : `${path}-${number}`
  return existsSync(candidate) ? unused(path, number + 1) : candidate
}

function privateKey(path: string): KeyObject {
  const make = 'Create one with: openssl genpkey -algorithm ed25519 -out key.pem'
  let key: KeyObject
  try {
    key = createPrivateKey(readFileSync(path))
  } catch (cause) {
    throw new ExitError(
      exitCodes.usage,
      `${path} is not an unencrypted PEM private key (ssh-keygen writes a different format). ${make}`,
      {
        cause,
      },
    )
  }
  if (key.asymmetricKeyType !== 'ed25519')
    throw new ExitError(exitCodes.usage, `${path} has the key type ${key.asymmetricKeyType}, not Ed25519. ${make}`)
  return key
}

/** Reports a damaged run folder as a usage error. */
async function readable<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof HistoryError || error instanceof SyntaxError || error instanceof RangeError)
      throw new ExitError(exitCodes.usage, error.message, { cause: error })
    throw error
  }
}
