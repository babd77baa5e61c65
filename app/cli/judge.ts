// `haywire judge`: runs the checks again on a recorded history, without a cluster.
import { existsSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Command } from 'commander'
import { customChecksIn } from '../../harness/check.ts'
import { framesOf } from '../../harness/history/frames.ts'
import { HistoryError } from '../../harness/history/history.ts'
import { headline } from '../../reports/terminal/end-text.ts'
import { scopeLines } from '../../reports/terminal/scope-lines.ts'
import { plain } from '../../reports/redact.ts'
import { hasResult } from '../../reports/run-file.ts'
import { readRecord, type FileRecord } from '../../reports/verdict/open-run.ts'
import { sayReasons } from '../../reports/verdict/reasons.ts'
import type { CheckVerdict } from '../../reports/verdict/recorded.ts'
import type { RunVerdict } from '../../reports/verdict/verdict.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { findRun } from '../run/folder.ts'
import { rejudge, rejudgeSuite } from '../run/rejudge.ts'
import { strictHelp } from './help.ts'
import { knownChecks, systemIn } from '../../harness/systems/checks.ts'
import { systems } from '../../harness/systems/index.ts'
import { displayIds, storedId } from '../../harness/history/stored-ids.ts'
import { jsonText, withPlainIds } from '../../reports/plain-ids.ts'
import { expectedLines } from '../../reports/verdict/qualified.ts'
import { showedWrongResult } from '../../reports/verdict/conclusion.ts'
import { runAt } from '../../reports/test-plan/earlier-runs.ts'

export function judgeCommand(): Command {
  return new Command('judge')
    .argument('<history>', 'a run folder, its name under runs/, or a history.jsonl (optionally gzipped)')
    .option(
      '--check <name>',
      "run this check instead of the scenarios' own checks (repeatable)",
      (name: string, names: string[]) => [...names, name],
      [],
    )
    .option('--strict', strictHelp)
    .option('--json', 'has no effect: the output is always JSON')
    .addHelpText(
      'after',
      '\nPrints [{scenario, check, verdict, why, at, displayId}].\nExit codes: ' +
        '0 pass, 1 a check failed, 2 history not found, 4 inconclusive (such as an unknown verdict or an incomplete ' +
        'history).',
    )
    .action((asked: string, { check: typed, strict }: { check: string[]; strict?: boolean }) => {
      const path = historyOf(asked)
      const record = read(path, { withFolder: path !== asked && hasResult(dirname(path)) })
      const views = framesOf(record.history.outline)
      const custom = [...new Set(views.flatMap(customChecksIn).map(({ name }) => name))]
      const known = [...knownChecks.map(({ name }) => name), ...custom]
      const system = systemIn(views[0] ?? { run: undefined })
      const names = typed.map(name => (known.includes(name) ? name : storedId('check', name, system)))
      const unknownNames = names.filter(name => !known.includes(name))
      if (unknownNames.length > 0) {
        throw new ExitError(
          exitCodes.usage,
          `unknown check ${unknownNames.map(name => JSON.stringify(name)).join(', ')}; available checks:\n` +
            `${displayIds('check', known)
              .map(name => `  ${name}`)
              .join('\n')}`,
        )
      }
      const unknownSystem = views.map(systemIn).find(system => !Object.hasOwn(systems, system))
      if (unknownSystem !== undefined)
        throw new ExitError(
          exitCodes.usage,
          `${path}: unknown system ${JSON.stringify(unknownSystem)}. ` +
            `This version supports ${displayIds('system', Object.keys(systems)).join(', ')}.`,
        )
      const judging = { only: names.length > 0 ? names : undefined, strict }
      const isSuite = record.stored && runAt(dirname(path))?.run.suite
      const { rejudged, run } = isSuite ? rejudgeSuite(dirname(path), judging) : rejudge(record, judging)
      process.stdout.write(`${jsonText([...rejudged, ...run.damage.map(asVerdict)])}\n`)
      const repeated = custom.filter(name => rejudged.some(({ check }) => check === name))
      if (repeated.length > 0)
        process.stderr.write(`Custom checks are not run again and keep their verdicts: ${plain(repeated.join(', '))}\n`)
      if (rejudged.length === 0 && run.damage.length === 0 && views.every(({ run }) => !run?.plan))
        throw new ExitError(
          exitCodes.inconclusive,
          `${path}: no check applies to this history. Choose one with --check.`,
        )
      if (run.verdict !== 'pass')
        throw new ExitError(showedWrongResult(run) ? exitCodes.failed : exitCodes.inconclusive, summaryOf(run))
      process.stderr.write(`${summaryOf(run)}\n`)
    })
}

/** Damage is listed among the verdicts, so that the JSON alone shows why the exit code is not 0. */
function asVerdict(why: string): CheckVerdict {
  return { check: 'history-is-complete', verdict: 'unknown', why, at: [] }
}

function summaryOf(run: RunVerdict): string {
  const reasons = run.reasons.map(reason => plain(sayReasons([reason])))
  return [
    headline(run),
    ...[...reasons, ...expectedLines(run.scope), ...scopeLines(run.scope)].map(line => `  ${withPlainIds(line)}`),
  ].join('\n')
}

/** Accepts a history file or a run folder. */
function historyOf(asked: string): string {
  // Keep an existing path as typed, for the messages.
  const found = existsSync(asked) ? asked : (findRun(asked) ?? asked)
  if (!statSync(found, { throwIfNoEntry: false })?.isDirectory()) return found
  const history = ['history.jsonl', 'history.jsonl.gz'].map(name => join(found, name)).find(path => existsSync(path))
  if (history === undefined)
    throw new ExitError(exitCodes.usage, `${found} is not a run folder: it has no history.jsonl`)
  return history
}

function read(path: string, { withFolder }: { withFolder: boolean }): FileRecord {
  let record: FileRecord
  try {
    record = readRecord(path, withFolder ? dirname(path) : undefined)
  } catch (cause) {
    const message =
      cause instanceof HistoryError || cause instanceof SyntaxError
        ? cause.message
        : `cannot read ${path}: ${(cause as Error).message}`
    throw new ExitError(exitCodes.usage, message, { cause })
  }
  if (record.history.length === 0) throw new ExitError(exitCodes.usage, `${path}: no events; it is not a run's history`)
  return record
}
