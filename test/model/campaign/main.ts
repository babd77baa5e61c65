// The command line of `npm run model`. It exits 1 if any verdict is wrong.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { Command, InvalidArgumentError } from 'commander'
import type { Case } from '../case.ts'
import { caseOf } from '../truth/cases.ts'
import { Tally, type Examined } from './tally.ts'

interface Options {
  runs: number
  from: number
  jobs: number
  verbose?: true
  seed?: number
  case?: string
  shrink?: true
}

/** A run makes much short-lived garbage, and each process should keep to one core. */
const execArgv = ['--min-semi-space-size=32', '--single-threaded-gc']

const options = new Command('npm run model --')
  .description("Compares Haywire's verdicts on model clusters with the truth.")
  .option('--runs <number>', 'how many seeds to run', atLeast(1), 100)
  .option('--from <seed>', 'the first seed', atLeast(0), 1)
  .option('--jobs <number>', 'how many processes share the seeds', atLeast(1), 1)
  .option('--verbose', 'also print each inconclusive run')
  .option('--seed <seed>', 'show only this run in detail, and keep its folder', atLeast(0))
  .option('--case <json>', 'the same for a case that was printed')
  .option('--shrink', 'with --seed: find the simplest case that still gets a wrong verdict')
  .parse()
  .opts<Options>()

process.exitCode = (await perform(options)) ? 0 : 1

async function perform({ seed, case: json, shrink, ...rest }: Options): Promise<boolean> {
  if (seed === undefined && json === undefined) return campaign(rest)
  const { showRun } = await import('./show-run.ts')
  return showRun(seed === undefined ? (JSON.parse(json ?? '') as Case) : await caseOf(seed), shrink && seed)
}

async function campaign({ runs, from, jobs, verbose }: Options): Promise<boolean> {
  const tally = new Tally()
  const work = async (job: number): Promise<void> => {
    const worker = fork(join(import.meta.dirname, 'worker.ts'), [from + job, from + runs, jobs].map(String), {
      execArgv,
    })
    worker.on('message', (examined: Examined) => {
      const { seed, scenarios, outcome, why } = examined
      tally.add(examined)
      if (outcome === 'wrong' || (verbose && outcome === 'inconclusive'))
        console.log(`seed ${seed}, ${scenarios.join(' ')}: ${outcome}: ${why.replaceAll('\n', ' ')}`)
      if (tally.seeds % 100 === 0) console.error(`${tally.seeds} of ${runs}, ${tally.wrong} wrong`)
    })
    await once(worker, 'close')
  }
  await Promise.all(Array.from({ length: jobs }, (_, job) => work(job)))
  console.log(tally.lines().join('\n'))
  if (tally.seeds < runs) console.log(`A process ended early, so ${runs - tally.seeds} seeds did not run.`)
  return tally.wrong === 0 && tally.seeds === runs
}

function atLeast(least: number): (text: string) => number {
  return text => {
    if (/^\d+$/.test(text) && Number(text) >= least) return Number(text)
    throw new InvalidArgumentError(`It must be a whole number from ${least}.`)
  }
}
