// The kinds of item that a stage consists of: a whole suite, a run that must fail, and a script.
import { join } from 'node:path'
import { exitCodes } from '../../app/exit.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { countedEnding, type RunFile, type ScenarioEnd } from '../../reports/run-file.ts'
import { isLeft } from '../../reports/verdict/left.ts'
import { say, shown } from '../stages.ts'
import { haywire } from '../steps.ts'
import { checksFailedIn, countOne, countsPrinted, parse, type Counts } from '../summary.ts'

export interface Item {
  /** unique in its stage, and the name of its folder */
  name: string
  /** it starts only if this much of the budget is left */
  minutes: number
  /** the twin or cluster folder to set up first */
  twin?: string
  /** it continues from what an interrupted part left in its folder */
  resumes?: true
  /** Returns the item with just these scenarios, if it need not pass in one run. */
  only?(scenarios: string[]): Item
  /** Resolves with nothing if the item could not begin here. */
  run(asked: Asked): Promise<ItemResult | undefined>
}

export interface Asked {
  /** for Haywire's run folder */
  out: string
  budgetMinutes?: number | undefined
  /** the result of its earlier parts */
  earlier?: ItemResult | undefined
}

export interface ItemResult {
  counts: Counts
  /** how many of the passes are expected failures */
  expected?: number
  /** the scenarios that did not pass */
  wrong?: string[]
  /** the budget ended before it did */
  unfinished?: true
}

/** Haywire reruns only what an overloaded host made inconclusive. */
const options = ['--rerun', '4', '--json']

/** The nightly trends name the commit. Elsewhere, a new build would outdate the passes of a resumed suite. */
const build = process.env.GITHUB_SHA === undefined ? [] : ['--build', process.env.GITHUB_SHA.slice(0, 8)]

/** Scenarios or a test plan that must pass. */
export function passing(name: string, twin: string, words: string[]): Item {
  return { name, minutes: 10, twin, run: ({ out }) => runToPass(twin, words, ['--out', out]) }
}

/** Scenarios that must pass, in one run that Haywire resumes when the budget ends it. */
export function suite(name: string, twin: string, words: string[]): Item {
  return {
    name,
    minutes: 20,
    twin,
    resumes: true,
    run({ out, budgetMinutes, earlier }) {
      const budget = budgetMinutes === undefined ? [] : ['--budget', `${budgetMinutes}min`]
      return runToPass(twin, words, ['--resume', '--out', out, ...budget, ...build], earlier)
    },
  }
}

async function runToPass(
  twin: string,
  words: string[],
  how: string[],
  earlier?: ItemResult,
): Promise<ItemResult | undefined> {
  const { stdout, exitCode } = await shown(`${words[0]} on ${twin}`, {
    stdout: 'pipe',
  })`${haywire} run ${words} --target ${twin} ${how} ${options}`
  const run = parse(stdout) as RunFile | undefined
  if (run) return suiteResult(run, exitCode, earlier)
  // If the same command has run before, it is the budget that Haywire refuses.
  return earlier && exitCode === exitCodes.usage ? undefined : { counts: countOne(false) }
}

/** A resume repeats an inconclusive scenario, but its later pass does not undo the first result. */
export function suiteResult(
  { scenarios, left = [] }: Pick<RunFile, 'scenarios' | 'left'>,
  exitCode: number | null,
  earlier?: ItemResult,
): ItemResult {
  // A plan's `left` also has the cases that were not selected.
  const isCutShort = left.length > 0 && scenarios.some(isLeft)
  const goesOn = isCutShort && !scenarios.some(({ verdict }) => ['unhealed', 'unfit'].includes(verdict))
  const isPending = ({ verdict, unfinished, spoiled }: ScenarioEnd): boolean =>
    goesOn && (unfinished === true || verdict === 'interrupted' || spoiled !== undefined)
  const isRight = (one: ScenarioEnd): boolean => ['pass', 'skipped'].includes(countedEnding(one))
  const wrong = new Set([
    ...(earlier?.wrong ?? []),
    ...scenarios.filter(one => !isPending(one) && !isRight(one)).map(({ id }) => displayId('scenario', id)),
  ])
  const right = scenarios.filter(one => isRight(one) && !wrong.has(displayId('scenario', one.id)))
  const skipped = right.filter(({ verdict }) => verdict === 'skipped').length
  const unexplained = !goesOn && exitCode !== exitCodes.pass ? 1 : 0
  return {
    counts: { passed: right.length - skipped, failed: wrong.size || unexplained, skipped },
    expected: right.filter(({ verdict }) => verdict === 'fail').length,
    wrong: [...wrong],
    ...(goesOn && { unfinished: true }),
  }
}

export interface Failure {
  twin: string
  scenario: string
  /** the folder of the planted defect, if the cluster needs one to fail */
  defect?: string | undefined
  /** each of these must fail */
  checks: string[]
}

export function failing({ twin, scenario, defect, checks }: Failure): Item {
  const planted = defect === undefined ? [] : ['--defect', defect]
  return {
    name: [twin, scenario, defect ?? 'fails'].map(lastWord).join('.'),
    minutes: 5,
    twin,
    async run({ out }) {
      const { stdout } = await shown([scenario, 'on', twin, ...planted].join(' '), {
        stdout: 'pipe',
      })`${haywire} run ${scenario} --target ${twin} ${planted} --out ${out} ${options}`
      const missed = checks.filter(check => !checksFailedIn(stdout).includes(displayId('check', check)))
      if (missed.length > 0) say(`expected to fail: ${missed.join(', ')}`)
      return { counts: countOne(missed.length === 0) }
    },
  }
}

/** A product's planted defect, by `haywire test-checks`. */
export function checkTest(twin: string, defect: string): Item {
  return {
    name: lastWord(defect),
    minutes: 10,
    twin,
    async run({ out }) {
      const { ok } = await shown(defect, {
        stdout: 'pipe',
      })`${haywire} test-checks --defect ${defect} --skip-clean --out ${out} ${options}`
      return { counts: countOne(ok) }
    },
  }
}

/** A failure's scenario without the defect. */
export function control({ twin, scenario }: Failure): Item {
  return passing([twin, scenario].map(lastWord).join('.'), twin, [scenario])
}

/** A file in `scripts/`. It counts as one, unless it prints its own counts. */
export function scriptItem(words: string[], minutes: number, flags: string[] = []): Item {
  const [file = '', ...rest] = words
  return {
    name: words.join('.'),
    minutes,
    async run() {
      const { stdout, exitCode } = await shown(words.join(' '), {
        stdout: 'pipe',
      })`node ${join('scripts', `${file}.ts`)} ${rest} ${flags}`
      process.stderr.write(stdout)
      return exitCode === exitCodes.unfit ? undefined : { counts: countsPrinted(stdout, exitCode) }
    },
  }
}

function lastWord(path: string): string {
  return path.split('/').at(-1) ?? path
}
