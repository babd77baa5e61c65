// Compares two builds: new failures, new data loss, and times that are significantly longer.
import { chancesOf, mostChance, type Chance, type Figure } from './chance.ts'
import { madeIn, countedEnding, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { losesTooMuch } from '../verdict/figures.ts'
import { spreadOf, timesIn, type MeasuredTimes, type Spread, type Time } from './spread.ts'
import { sayEndings, scenariosIn } from './summary.ts'
import type { ExpectedResult } from '../verdict/scope.ts'

/** One build, with one or more runs. */
export interface Side {
  name: string
  runs: RunFile[]
}

export interface Comparison {
  scenarios: ComparedScenario[]
  reds: ComparedRed[]
  losses: ComparedLoss[]
  outages: ComparedTime[]
  /** recovery times, from the heal of a fault until the cluster is healthy */
  convergences: ComparedTime[]
}

interface ComparedScenario {
  id: string
  before: string
  after: string
  same: boolean
  /** it passed or failed on both builds */
  compared: boolean
  /** it cannot be compared: only the first build has a result, or it is new and did not pass */
  open: boolean
}

/** A check that failed in a scenario. */
interface ComparedRed {
  scenario: string
  check: string
  /** the number of runs in which it failed */
  before: number
  after: number
  /** it never failed before, or fails significantly more often */
  worse: boolean
}

interface ComparedLoss {
  thing: string
  /** null if the writes were not read back */
  before: Loss | null
  after: Loss | null
  worse: boolean
}

/** Lost writes, in the runs that read them back. */
export interface Loss {
  runs: number
  acknowledged: number
  lost: number
  /** the fewest and the most lost in a single run */
  least: number
  most: number
}

export interface ComparedTime {
  /** the fault, and in which scenario */
  title: string
  scenario?: string
  before: Spread | null
  after: Spread | null
  /** between the medians; null if one build has no measurement */
  differenceMs: number | null
  /** whether the ranges, with error bars, do not overlap; null if a build has fewer than 3 runs */
  clear: boolean | null
  /** a change counts if it is both significant and more than negligible; null if there are too few runs */
  change: 'longer' | 'shorter' | 'none' | null
  /** the adjusted p-value; null if there are too few runs */
  chance: number | null
}

/** Fewer runs of a build do not show its variance. */
const enoughRuns = 3
/** A time that grows by less than this share is not worse. */
const negligibleShare = 0.1
/** Health is polled every 5 s. */
const recoveryErrorMs = 5000

export function compare(before: Side, after: Side): Comparison {
  const runs = [...before.runs, ...after.runs]
  const isAfter = runs.map((_, run) => run >= before.runs.length)
  const outages = timesOf(runs, ({ outages }) => outages)
  const convergences = timesOf(runs, ({ convergences = [] }) =>
    convergences.map(convergence => ({ ...convergence, errorMs: recoveryErrorMs })),
  )
  const times = [...outages, ...convergences]
  const reds = redsIn(runs)
  const figures = [...times.map(time => figureOf(time, runs)), ...reds.map(({ figure }) => figure)]
  const chances = chancesOf(figures, isAfter, groupsOf(runs))
  const compared = times.map((time, index) => comparedTime(time, isAfter, chances[index]))
  return {
    scenarios: scenariosIn(runs).map(id => {
      const [one, other] = [sayEndings(id, before.runs), sayEndings(id, after.runs)]
      const [was, is] = [isDecided(id, before.runs), isDecided(id, after.runs)]
      return {
        id,
        before: one,
        after: other,
        same: one === other || (allPassed(id, before.runs) && allPassed(id, after.runs)),
        compared: was && is,
        open: was ? !is : is && !allPassed(id, after.runs),
      }
    }),
    reds: reds.map(({ scenario, check, figure: { values } }, index) => {
      const [one = 0, other = 0] = [false, true].map(
        side => values.filter((value, run) => value === 1 && isAfter[run] === side).length,
      )
      const isMore = (chances[times.length + index]?.more ?? 1) <= mostChance
      const isOld = isExpectedIn(runs, scenario, entry => entry.check === check)
      // A scenario without an earlier result may have failed before, too.
      const worse = other > 0 && isDecided(scenario, before.runs) && ((one === 0 && !isOld) || isMore)
      return { scenario, check, before: one, after: other, worse }
    }),
    losses: lossesIn(before, after),
    outages: compared.slice(0, outages.length),
    convergences: compared.slice(outages.length),
  }
}

/** Ignores times that were measured while the test host was overloaded. */
function timesOf<T extends MeasuredTimes>(runs: RunFile[], measured: (run: RunFile) => T[]): [Time, ...Time[]][] {
  const counting = runs.map(run => {
    const spoiled = new Set(run.scenarios.flatMap(({ id, spoiled }) => (spoiled === undefined ? [] : [id])))
    return measured(run).map(time =>
      time.scenario !== undefined && spoiled.has(time.scenario) ? { ...time, ms: null } : time,
    )
  })
  return [...timesIn(counting).values()]
}

function figureOf(times: [Time, ...Time[]], runs: RunFile[]): Figure {
  const values = runs.map((_, run) => times.find(time => time.run === run)?.ms)
  return { values, negligible: negligibleIn(times) }
}

/** A difference below the measurement error, or too small to matter. */
function negligibleIn(times: [Time, ...Time[]]): number {
  const { medianMs, errorMs } = spreadOf(times)
  return Math.max(1, errorMs, negligibleShare * medianMs)
}

function comparedTime(times: [Time, ...Time[]], isAfter: boolean[], chance: Chance | undefined): ComparedTime {
  const [one = null, other = null] = [false, true].map(side => {
    const [first, ...others] = times.filter(({ run }) => isAfter[run] === side)
    return first && spreadOf([first, ...others])
  })
  const differenceMs = one && other && other.medianMs - one.medianMs
  const [{ title, scenario }] = times
  return {
    title,
    ...(scenario === undefined ? {} : { scenario }),
    before: one,
    after: other,
    differenceMs,
    clear: one && other && Math.min(one.runs, other.runs) >= enoughRuns ? below(one, other) || below(other, one) : null,
    change: chance ? changeOf(differenceMs ?? 0, negligibleIn(times), chance) : null,
    chance: chance ? Math.min(chance.more, chance.less) : null,
  }
}

function changeOf(differenceMs: number, negligibleMs: number, { more, less }: Chance): 'longer' | 'shorter' | 'none' {
  if (differenceMs > negligibleMs && more <= mostChance) return 'longer'
  return differenceMs < -negligibleMs && less <= mostChance ? 'shorter' : 'none'
}

/** Whether every time of `one` is shorter than every time of `other`, including error bars. */
function below(one: Spread, other: Spread): boolean {
  return one.maxMs + one.errorMs < other.minMs - other.errorMs
}

/** Gives the same number to runs that share a scenario, directly or through other runs. */
function groupsOf(runs: RunFile[]): number[] {
  let groups = runs.map((_, run) => run)
  for (const id of scenariosIn(runs)) {
    const joined = new Set(groups.filter((_, run) => runs[run]?.scenarios.some(scenario => scenario.id === id)))
    const first = Math.min(...joined)
    groups = groups.map(group => (joined.has(group) ? first : group))
  }
  return groups
}

/** Every check that failed, with 1 for each run in which it failed, and 0 for each conclusive run without that. */
function redsIn(runs: RunFile[]): { scenario: string; check: string; figure: Figure }[] {
  const seen = new Map(
    runs
      .flatMap(({ scenarios }) => scenarios)
      .flatMap(ended => brokenIn(ended).map(check => [`${ended.id} ${check}`, { scenario: ended.id, check }] as const)),
  )
  return [...seen.values()].map(({ scenario, check }) => ({
    scenario,
    check,
    figure: {
      values: runs.map(run => {
        const ended = run.scenarios.find(({ id }) => id === scenario)
        if (!ended) return undefined
        const broken = brokenIn(ended)
        return broken.includes(check) || broken.includes(unnamed)
          ? 1
          : ended.verdict === 'pass' || ended.verdict === 'fail'
            ? 0
            : undefined
      }),
      negligible: negligibleShare,
    },
  }))
}

/** A weakness that both builds list is not new, even if it is intermittent and the first build did not show it. */
function isExpectedIn(runs: RunFile[], scenario: string, isMeant: (entry: ExpectedResult) => boolean): boolean {
  return runs
    .flatMap(({ scenarios }) =>
      scenarios.filter(({ id, verdict }) => id === scenario && ['pass', 'fail'].includes(verdict)),
    )
    .every(one => countedEnding(one) !== 'fail' && one.scope?.expectedFailures?.some(isMeant))
}

/** Early versions did not record which checks failed, so it may have been any. */
const unnamed = 'a check'

function brokenIn({ verdict, failures = [] }: ScenarioEnd): string[] {
  const failed = failures.filter(failure => failure.verdict === 'fail').map(({ check }) => check)
  if (verdict === 'unhealed') return [...failed, 'a fault could not be undone']
  return verdict === 'fail' && failed.length === 0 ? [unnamed] : failed
}

function allPassed(id: string, runs: RunFile[]): boolean {
  const ended = runs.flatMap(({ scenarios }) => scenarios.filter(scenario => scenario.id === id))
  return ended.length > 0 && ended.every(({ verdict }) => verdict === 'pass')
}

function isDecided(id: string, runs: RunFile[]): boolean {
  return runs.some(({ scenarios }) =>
    scenarios.some(scenario => scenario.id === id && (scenario.verdict === 'pass' || scenario.verdict === 'fail')),
  )
}

function lossesIn(before: Side, after: Side): ComparedLoss[] {
  const tallies = [before, after].map(({ runs }) => Map.groupBy(runs.flatMap(madeIn), ({ thing }) => thing))
  return [...new Set(tallies.flatMap(things => [...things.keys()]))].flatMap(thing => {
    const [one = null, other = null] = tallies.map(things => {
      const readBack = (things.get(thing) ?? []).flatMap(({ lost, acknowledged }) =>
        lost === null ? [] : [{ lost: lost.length, acknowledged }],
      )
      if (readBack.length === 0) return null
      const lost = readBack.map(tally => tally.lost)
      return {
        runs: readBack.length,
        acknowledged: readBack.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
        lost: lost.reduce((sum, number) => sum + number, 0),
        least: Math.min(...lost),
        most: Math.max(...lost),
      }
    })
    if (!one && !other) return []
    const [lostBefore, loses] = tallies.map(things => things.get(thing)?.some(losesTooMuch))
    const losing = after.runs.flatMap(({ scenarios }) => scenarios).filter(({ made }) => made?.some(losesTooMuch))
    const isOld =
      losing.length > 0 &&
      losing.every(({ id }) => isExpectedIn([...before.runs, ...after.runs], id, ({ topic }) => topic === 'data loss'))
    return [{ thing, before: one, after: other, worse: loses === true && lostBefore !== true && !isOld }]
  })
}
