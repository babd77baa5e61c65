// Two builds side by side, and whether the second is worse: what broke or was lost with it alone, and what takes longer
// than chance explains.
import { chancesOf, mostChance, type Chance, type Figure } from './chance.ts'
import { madeIn, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { spreadOf, timesIn, type MeasuredTimes, type Spread, type Time } from './spread.ts'
import { sayEndings, scenariosIn } from './summary.ts'

/** One build: a run of it, or several. */
export interface Side {
  name: string
  runs: RunFile[]
}

export interface Comparison {
  scenarios: ComparedScenario[]
  reds: ComparedRed[]
  losses: ComparedLoss[]
  outages: ComparedTime[]
  /** from the heal of a fault to a whole cluster */
  convergences: ComparedTime[]
}

interface ComparedScenario {
  id: string
  before: string
  after: string
  same: boolean
  /** it passed or failed with both */
  compared: boolean
  /** nobody knows whether it is worse: it was decided before alone, or has failed at its first try */
  open: boolean
}

/** A check that failed in a scenario. */
interface ComparedRed {
  scenario: string
  check: string
  /** in how many runs */
  before: number
  after: number
  /** never seen before, or clearly more often */
  worse: boolean
}

interface ComparedLoss {
  thing: string
  /** null: nobody has read it back */
  before: Loss | null
  after: Loss | null
  worse: boolean
}

/** Of what clients made, in the runs that read it back. */
export interface Loss {
  runs: number
  acknowledged: number
  lost: number
  /** in a single run */
  least: number
  most: number
}

export interface ComparedTime {
  /** the fault, and in which scenario */
  title: string
  scenario?: string
  before: Spread | null
  after: Spread | null
  /** of the medians; null where one side measured none */
  differenceMs: number | null
  /** whether all of one side, error bars included, is above all of the other; null for fewer than 3 runs of a side */
  clear: boolean | null
  /** by more than can be neglected, and more clearly than chance does it; null where there are too few runs to tell */
  change: 'longer' | 'shorter' | 'none' | null
  /** how often equal builds differ as clearly in any time; null where there are too few runs to tell */
  chance: number | null
}

/** Fewer runs of a side do not show how far they differ among themselves. */
const enoughRuns = 3
/** What takes less than that much longer is no worse. */
const negligibleShare = 0.1
/** Consoles are asked every 5 s whether the cluster is whole. */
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
      // What fails at its first try may have failed before, too.
      const worse = other > 0 && isDecided(scenario, before.runs) && (one === 0 || isMore)
      return { scenario, check, before: one, after: other, worse }
    }),
    losses: lossesIn(before, after),
    outages: compared.slice(0, outages.length),
    convergences: compared.slice(outages.length),
  }
}

/** What a busy host spoiled tells of the host. */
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

/** Less than probes can tell, or than anybody minds. */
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

/** Every measurement of the one, at its most, is shorter than every measurement of the other, at its least. */
function below(one: Spread, other: Spread): boolean {
  return one.maxMs + one.errorMs < other.minMs - other.errorMs
}

/** Runs that share a scenario, be it by others between them, have the same number. */
function groupsOf(runs: RunFile[]): number[] {
  let groups = runs.map((_, run) => run)
  for (const id of scenariosIn(runs)) {
    const joined = new Set(groups.filter((_, run) => runs[run]?.scenarios.some(scenario => scenario.id === id)))
    const first = Math.min(...joined)
    groups = groups.map(group => (joined.has(group) ? first : group))
  }
  return groups
}

/** Every check that failed, with a 1 for each run in which it did, and a 0 for each that decided its scenario without. */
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

/** Early versions did not write down which checks failed: it may have been any. */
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
    return [{ thing, before: one, after: other, worse: (other?.lost ?? 0) > 0 && (one?.lost ?? 0) === 0 }]
  })
}
