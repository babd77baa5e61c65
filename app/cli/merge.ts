// `haywire merge`: combines the runs of several machines into one run with one report.
import { Command } from 'commander'
import { endText } from '../../reports/terminal/end-text.ts'
import { glossary } from '../run/glossary.ts'
import { mergeRuns } from '../run/merge.ts'
import { strictHelp } from './help.ts'
import { jsonText } from '../../reports/plain-ids.ts'

export function mergeCommand(): Command {
  return new Command('merge')
    .argument('<run...>', 'run folders, or their names under runs/')
    .option('--out <dir>', 'output folder, new or empty (default: runs/<UTC>-merged)')
    .option('--json', 'print the result as JSON, in the format of run.json')
    .option('--strict', strictHelp)
    .action(async (runs: string[], { json, ...options }: { out?: string; json?: boolean; strict?: boolean }) => {
      const { runDir, concluded } = await mergeRuns(runs, options)
      process.stdout.write(json ? `${jsonText(concluded)}\n` : `${endText(runDir, concluded, glossary())}\n`)
      process.exitCode = concluded.exitCode
    })
}
