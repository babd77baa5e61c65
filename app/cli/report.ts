// `haywire report`: regenerates a run's reports from its folder, or compares and summarizes several runs.
import { basename, join } from 'node:path'
import { Command } from 'commander'
import { runsThatTell } from '../../reports/trends/chance.ts'
import { baselinesFor, type StoredRun } from '../../reports/html/baseline.ts'
import { compare, type Side } from '../../reports/trends/compare.ts'
import { verdictInOneLine } from '../../reports/terminal/end-text.ts'
import { isRunFolder, writeReports } from '../../reports/index.ts'
import { oneLine, plain } from '../../reports/redact.ts'
import { repeatSummary } from '../../reports/trends/summary.ts'
import { compareText, buildVerdictOf } from '../../reports/trends/worse.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { asUsage, endingIn, findRun, runFolders } from '../run/folder.ts'
import { runsDir } from '../project.ts'
import { glossary } from '../run/glossary.ts'
import { examples, strictHelp } from './help.ts'
import { parseKnown, unusedKnown } from './report/known.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { jsonText } from '../../reports/plain-ids.ts'

interface Options {
  compare?: boolean
  gate?: boolean
  strict?: boolean
  summary?: boolean
  earlier?: string
  known?: string[]
  json?: boolean
}

export function reportCommand(): Command {
  return new Command('report')
    .argument('[run]', 'run folder, or its name under runs/ (default: runs/latest)')
    .argument('[other]', 'with --compare: the run of the second build')
    .option(
      '--compare',
      'check whether the second build is worse than the first; takes two runs or two folders of runs',
    )
    .option('--gate', 'with --compare: exit 1 if the second build is worse, 4 if there is not enough data')
    .option('--summary', 'summarize all runs in a folder: verdicts, outage times and recovery times')
    .option(
      '--earlier <folder>',
      "an earlier run or a folder of runs; report.html shows each scenario's trend and what differs from its last pass",
    )
    .option(
      '--known <check=ticket>',
      'label a failure in report.html as known, as CHECK=TICKET or SCENARIO:CHECK=TICKET; it still fails (repeatable)',
      (entry: string, before?: string[]) => [...(before ?? []), entry],
    )
    .option('--strict', `exit with the run's own exit code, and ${strictHelp}`)
    .option('--json', 'print the report paths, the comparison or the summary as JSON')
    .addHelpText('after', examples('report', 'report --compare runs/build-1 runs/build-2 --gate'))
    .addHelpText(
      'after',
      '\nWith --compare, a failure or data loss that only the second build has makes it worse. ' +
        `A longer time does so only if the difference is statistically significant, which takes ${runsThatTell}.`,
    )
    .action(
      (
        run: string | undefined,
        other: string | undefined,
        { compare, gate = false, strict = false, summary, earlier, known = [], json = false }: Options,
      ) => {
        if (compare && summary) throw new ExitError(exitCodes.usage, 'use either --compare or --summary, not both')
        if (gate && !compare) throw new ExitError(exitCodes.usage, '--gate needs --compare')
        const forOneRun = Object.entries({ earlier: earlier !== undefined, strict, known: known.length > 0 })
        const [misplaced] = forOneRun.find(([, given]) => given) ?? []
        if (misplaced && (compare || summary))
          throw new ExitError(exitCodes.usage, `--${misplaced} works only with the report of a single run`)
        if (compare) return compareBuilds(run, other, { json, gate })
        if (other !== undefined)
          throw new ExitError(
            exitCodes.usage,
            summary
              ? '--summary takes one folder: haywire report --summary FOLDER'
              : `give one run, or compare two with --compare ${run} ${other}`,
          )
        return summary ? together(run, json) : report(run, { json, earlier, strict, known })
      },
    )
}

const exitCodeOf = { worse: exitCodes.failed, 'not worse': exitCodes.pass, unknown: exitCodes.inconclusive }

function compareBuilds(
  run: string | undefined,
  other: string | undefined,
  { json, gate }: { json: boolean; gate: boolean },
): void {
  if (run === undefined || other === undefined)
    throw new ExitError(exitCodes.usage, '--compare needs two runs: haywire report --compare RUN RUN')
  const [before, after] = [sideOf(run), sideOf(other)]
  const comparison = compare(before, after)
  const verdict = buildVerdictOf(comparison)
  process.stdout.write(`${json ? jsonText({ ...verdict, ...comparison }) : compareText(before, after, comparison)}\n`)
  // Without --gate the command only prints, like the report of a failed run.
  if (gate) process.exitCode = exitCodeOf[verdict.verdict]
}

function together(folder: string | undefined, json: boolean): void {
  const { runs } = sideOf(folder ?? runsDir())
  process.stdout.write(`${json ? jsonText(runs) : repeatSummary(runs)}\n`)
}

/** Accepts a path, or a name under runs/ as the report prints it. */
function folderOf(run: string): string {
  const folder = findRun(run)
  if (folder === undefined)
    throw new ExitError(
      exitCodes.usage,
      run.endsWith('latest')
        ? 'runs/latest does not exist here. Give the path of a run folder.'
        : `folder ${run} not found, here or in ${runsDir()}`,
    )
  return folder
}

/** Accepts a run folder, or a folder of runs written by `run --repeat`. */
function runsIn(path: string): StoredRun[] {
  return runFolders(folderOf(path)).map(folder => ({ folder, run: endingIn(folder) }))
}

function sideOf(path: string): Side {
  return { name: basename(folderOf(path)), runs: runsIn(path).map(({ run }) => run) }
}

async function report(run: string | undefined, { json, earlier, strict, known: entries = [] }: Options): Promise<void> {
  const known = entries.map(parseKnown)
  const folder = folderOf(run ?? join(runsDir(), 'latest'))
  if (!isRunFolder(folder))
    throw new ExitError(
      exitCodes.usage,
      `${folder} is not the folder of a finished run: history.jsonl or run.json is missing`,
    )
  const nights = earlier === undefined ? [] : runsIn(earlier)
  const { baselines, unreadable } = baselinesFor(endingIn(folder), nights, glossary())
  const written = await writeReports(folder, {
    glossary: glossary(),
    earlier: nights.map(({ run }) => run),
    baselines,
    known,
    strict,
  }).catch((error: unknown) => {
    throw asUsage(folder, error)
  })
  const { html, junit, allureResults } = written
  const allure = await written.allure
  for (const why of unreadable) process.stderr.write(`not compared with ${oneLine(why)}\n`)
  for (const { id, verdict } of earlier === undefined ? [] : written.run.scenarios)
    if (verdict === 'fail' && !baselines.has(id))
      process.stderr.write(
        `--earlier: no run there passed ${oneLine(displayId('scenario', id))}, so its logs were not compared\n`,
      )
  for (const warning of unusedKnown(known, written.run)) process.stderr.write(`${oneLine(warning)}\n`)
  process.stderr.write(
    [verdictInOneLine(written.run), ...written.run.damage.map(why => `  ${oneLine(why)}`), ''].join('\n'),
  )
  if (strict) process.exitCode = written.run.exitCode
  const allureReport = allure.generated ? allure.message : null
  if (json) process.stdout.write(`${JSON.stringify({ html, junit, allureResults, allureReport }, null, 2)}\n`)
  else
    process.stdout.write(
      `report  ${html}\njunit   ${junit}\n${allure.generated ? `allure  ${allure.message}` : plain(allure.message)}\n`,
    )
}
