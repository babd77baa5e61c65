// `npm run qualify [-- STAGE...]`: runs everything that Haywire ships, and writes the results to the support page.
// The same command continues after Ctrl-C or the end of its `--budget`.
import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { $ } from 'zx/core'
import { exitCodes } from '../app/exit.ts'
import { messageOf } from '../harness/text/error-text.ts'
import { milliseconds } from '../harness/time/duration.ts'
import { continueStage, resultOf, type Session } from './qualify/results.ts'
import { furtherStages, releaseStages, type Stage } from './qualify/stages.ts'
import { withResults } from './qualify/table.ts'
import { interrupted, script, type Ending } from './stages.ts'
import { setUpOnce } from './steps.ts'
import { sum } from './summary.ts'

const page = 'docs/support.md'
const allStages = [...releaseStages, ...furtherStages]
const usage = `npm run qualify -- [STAGE...] [--budget TIME] [--out DIR] [--list]
The stages are: ${allStages.map(({ name }) => name).join(', ')}`

if (process.argv.includes('--list')) process.stdout.write(`${JSON.stringify(allStages.map(({ name }) => name))}\n`)
else await script(qualify)

async function qualify(): Promise<Ending> {
  const asked = readArguments()
  if ('mistake' in asked) return { code: exitCodes.usage, next: `${asked.mistake}\n${usage}` }
  const { stages, out, budgetMs } = asked
  const session: Session = {
    out,
    commit: await commitOfCode(),
    minutesLeft: () => (budgetMs - performance.now()) / 60_000,
    setUp: setUpOnce,
    interrupted,
  }
  for (const stage of stages) {
    await continueStage(stage, session)
    writeFileSync(
      page,
      withResults(readFileSync(page, 'utf8'), releaseStages, each => resultOf(each, out)),
    )
  }
  return endingOf(stages, out)
}

function readArguments(): { stages: Stage[]; out: string; budgetMs: number } | { mistake: string } {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { budget: { type: 'string' }, out: { type: 'string', default: 'runs/qualify' } },
    })
    const stages = positionals.map(name => {
      const stage = allStages.find(each => each.name === name)
      if (!stage) throw new Error(`there is no stage ${name}`)
      return stage
    })
    const budgetMs = values.budget === undefined ? Infinity : milliseconds(values.budget)
    return { stages: stages.length > 0 ? stages : releaseStages, out: values.out, budgetMs }
  } catch (error) {
    return { mistake: messageOf(error) }
  }
}

/** The commit that is checked out, with a `+` if a tracked file but the support page differs from it. */
async function commitOfCode(): Promise<string> {
  const commit = await $`git rev-parse --short=8 HEAD`.quiet().text()
  const changes = await $`git status --porcelain --untracked-files=no -- ${`:!${page}`}`.quiet().text()
  return `${commit.trim()}${changes === '' ? '' : '+'}`
}

function endingOf(stages: Stage[], out: string): Ending {
  const results = stages.map(stage => ({ name: stage.name, ...resultOf(stage, out) }))
  const failed = results.flatMap(({ name, failed }) => failed.map(item => `  ${name}: ${item}`))
  const left = results.filter(({ left }) => left.length > 0).map(({ name, left }) => `  ${name}: ${left.join(', ')}`)
  const lines = [
    ...(failed.length > 0 ? [`Failed, with their runs in ${out}:`, ...failed] : []),
    ...(left.length > 0 ? ['Left, because they did not fit the budget or could not start here:', ...left] : []),
  ]
  return {
    code: failed.length > 0 ? exitCodes.failed : left.length > 0 ? exitCodes.inconclusive : exitCodes.pass,
    counts: sum(...results.map(({ counts }) => counts)),
    ...(lines.length > 0 && { next: lines.join('\n') }),
  }
}
