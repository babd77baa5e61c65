// `haywire import`: writes a test plan from the test cases in an Excel, Word or CSV file.
import { existsSync, mkdirSync } from 'node:fs'
import { basename, dirname, parse } from 'node:path'
import { Command, InvalidArgumentError } from 'commander'
import { haywireCommand } from '../../harness/host/installation.ts'
import { writeWhole } from '../../harness/host/write-whole.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { count, sayFirst } from '../../reports/say.ts'
import { isPlanFile } from '../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { howToName, type NamedColumn } from '../import/columns.ts'
import { fields } from '../import/headings.ts'
import { importPlan, type Imported, type ImportOptions } from '../import/import-plan.ts'
import { planText } from '../import/plan-text.ts'
import { NotImportable } from '../import/table.ts'
import { commandLine } from '../run/rerun-command.ts'
import { examples } from './help.ts'

export function importCommand(): Command {
  return new Command('import')
    .argument('<document>', 'an .xlsx, .docx or CSV file of up to 20 MiB (50 MiB unpacked)')
    .option('--out <file>', "the new plan (default: the document's name with .yaml, in this folder)")
    .option(
      '--column <field=column>',
      `a heading, a letter or "none" for one of: ${fields.join(', ')}; repeatable`,
      addColumn,
    )
    .option(
      '--table <name>',
      'only this sheet, or the Word table with this number; repeatable',
      (name, earlier?: string[]) => [...(earlier ?? []), name],
    )
    .option(
      '--encoding <name>',
      'the encoding of a CSV file, such as gbk or windows-1252 (default: detected)',
      knownEncoding,
    )
    .addHelpText('after', examples('import cases.xlsx', 'import cases.docx --column title=Purpose --out plan.yaml'))
    .action(importDocument)
}

async function importDocument(path: string, options: ImportOptions & { out?: string }): Promise<void> {
  const { out = `${parse(path).name}.yaml` } = options
  if (!isPlanFile(out)) throw new ExitError(exitCodes.usage, '--out must be a file whose name ends with .yaml')
  try {
    const imported = await importPlan(path, options)
    writeNew(out, planText(imported.plan, commentsOn(imported, path)))
    process.stdout.write(`${summaryOf(imported, out).join('\n')}\n`)
  } catch (cause) {
    if (!(cause instanceof NotImportable)) throw cause
    throw new ExitError(exitCodes.usage, `${path} cannot be imported: ${cause.message}`, { cause })
  }
}

function commentsOn({ notes }: Imported, path: string): string[] {
  return [
    `Imported from ${basename(path)}. To automate a step, see docs/guides/import.md.`,
    'With `byHand`, a person may disturb the cluster, so only the steps decide a case.',
    ...notes.flatMap(({ what, where }) => [where.length > 0 ? `${what}:` : what, ...where.map(one => `- ${one}`)]),
  ]
}

function summaryOf({ plan: { cases }, columns, rows, notes }: Imported, out: string): string[] {
  const steps = cases.flatMap(one => one.steps ?? [])
  return [
    `Wrote ${out}: ${count(cases.length, 'case')} with ${count(steps.length, 'manual step')}`,
    `Columns: ${columns.join(', ')}`,
    `Rows: ${rows.inCases} in cases, ${count(rows.headings, 'heading')}, ${rows.leftOut} left out`,
    ...(notes.length > 0 ? ['Compare with the document (the top of the plan has the full list):'] : []),
    ...notes.map(({ what, where }) => `- ${what}${where.length > 0 ? `: ${sayFirst(where, 6)}` : ''}`),
    `Next: ${haywireCommand()} run ${commandLine([out])} --target TARGET`,
  ]
}

function writeNew(path: string, text: string): void {
  const refusal = (why: string, cause?: unknown): ExitError =>
    new ExitError(exitCodes.usage, `${path} ${why}. Name another file with --out`, { cause })
  if (existsSync(path)) throw refusal('already exists')
  try {
    mkdirSync(dirname(path), { recursive: true })
    writeWhole(path, text)
  } catch (cause) {
    throw refusal(`cannot be written: ${messageOf(cause)}`, cause)
  }
}

function addColumn(typed: string, earlier: NamedColumn[] = []): NamedColumn[] {
  const [, name = '', column = ''] = /^\s*(\w+)\s*[=＝]\s*(\S.*?)\s*$/s.exec(typed) ?? []
  const field = fields.find(one => one === name.toLowerCase())
  if (!field) throw new InvalidArgumentError(`Write ${howToName}.`)
  return [...earlier, { field, column }]
}

function knownEncoding(name: string): string {
  try {
    return new TextDecoder(name).encoding
  } catch {
    throw new InvalidArgumentError('Use a name such as utf-8, utf-16le, gbk, big5 or windows-1252.')
  }
}
