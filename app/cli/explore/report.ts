// `haywire explore report`: summarizes what `explore` runs found, and which failures are new.
import { existsSync, globSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Command } from 'commander'
import { ExitError, exitCodes } from '../../exit.ts'
import { Exploration, fileName } from '../../explore/exploration.ts'
import { summaryOf, pageOf, type Explored } from '../../explore/summary.ts'
import { collect, positiveInteger } from '../options.ts'
import { jsonText, withPlainIds } from '../../../reports/plain-ids.ts'

interface Options {
  earlier: string[]
  expected?: number
  json?: boolean
}

export function exploreReportCommand(): Command {
  return new Command('report')
    .description('summarize the failures that `explore` runs found, and show which are new')
    .argument('<folder...>', 'output folders of `haywire explore`, or folders that contain them')
    .option(
      '--earlier <folder>',
      'earlier `explore` results; failures found there count as known (repeatable)',
      collect,
      [],
    )
    .option(
      '--expected <n>',
      'expected number of `explore` runs; if some are missing, the result cannot be a pass',
      positiveInteger,
    )
    .option('--json', 'print the summary as JSON')
    .addHelpText(
      'after',
      '\nExit codes: 0 no new failure, 1 new failure, 2 usage error, 4 results missing or inconclusive.',
    )
    .action((folders: string[], { earlier, expected = 0, json }: Options) => {
      const explored = folders.flatMap(folder => {
        const there = explorationsIn(folder)
        if (there.length > 0) return there
        throw new ExitError(exitCodes.usage, `no ${fileName} found in ${folder}`)
      })
      const summary = summaryOf(explored, earlier.flatMap(explorationsIn), expected)
      process.stdout.write(json ? `${jsonText(summary)}\n` : withPlainIds(pageOf(summary)))
      process.exitCode = summary.found.some(({ isNew }) => isNew)
        ? exitCodes.failed
        : summary.unseen.length === 0
          ? exitCodes.pass
          : exitCodes.inconclusive
    })
}

/** Searches the folder recursively. */
function explorationsIn(folder: string): Explored[] {
  if (!existsSync(folder)) throw new ExitError(exitCodes.usage, `folder ${folder} does not exist`)
  return globSync(`**/${fileName}`, { cwd: folder }).map(file => {
    const inside = join(folder, dirname(file))
    return { folder: inside, record: new Exploration(inside, 0) }
  })
}
