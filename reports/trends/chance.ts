// Tests whether the runs of two builds differ significantly, with a permutation test that is corrected for the number
// of figures compared (Westfall and Young, Resampling-Based Multiple Testing, 1993: the single-step maxT test).

export interface Figure {
  /** one for each run; undefined if the run did not measure it */
  values: (number | undefined)[]
  /** a difference that does not matter */
  negligible: number
}

/** The adjusted one-sided p-values for an increase and for a decrease. */
export interface Chance {
  more: number
  less: number
}

/** The significance level. */
export const mostChance = 1 / 50
/** The sample sizes that can reach that level. */
export const runsThatTell = '4 runs of each build, or 2 of one and 9 of the other'

/** With more permutations than this, a random sample of this size is used. */
const mostDeals = 5000

/** Whether groups of these sizes can reach the significance level at all. */
export function canTell(before: number, after: number): boolean {
  return 1 / waysToChoose(after, before + after) <= mostChance
}

/**
 * The p-values of each figure, or undefined if too few runs measured it. `isAfter` says for each run whether it is of
 * the second build. Runs are only permuted with others that have the same number in `groups`.
 */
export function chancesOf(figures: Figure[], isAfter: boolean[], groups: number[]): (Chance | undefined)[] {
  const after = [...isAfter.keys()].filter(run => isAfter[run])
  const told = figures.flatMap((figure, index) => {
    const runs = [...figure.values.keys()].filter(run => figure.values[run] !== undefined)
    const tells = canTell(runs.filter(run => !isAfter[run]).length, runs.filter(run => isAfter[run]).length)
    return tells ? [{ index, clarity: clarityOf(figure), more: 0, less: 0 }] : []
  })
  const observed = told.map(({ clarity }) => clarity(after))
  let deals = 0
  for (const deal of told.length === 0 ? [] : dealsOf(isAfter, groups)) {
    deals += 1
    const clarities = told.map(({ clarity }) => clarity(deal))
    // Sums of the same numbers in another order differ in their last digits.
    const [most, least] = [Math.max(...clarities) + 1e-9, Math.min(...clarities) - 1e-9]
    told.forEach((figure, at) => {
      const own = observed[at] ?? 0
      if (most >= own) figure.more += 1
      if (least <= own) figure.less += 1
    })
  }
  const chances = new Map(told.map(({ index, more, less }) => [index, { more: more / deals, less: less / deals }]))
  return figures.map((_, index) => chances.get(index))
}

/**
 * The test statistic, as a function of the runs assigned to the second build: Student's t, with the negligible
 * difference added to the standard error. This keeps a tiny difference between very consistent runs from being
 * significant (Tusher, Tibshirani and Chu, PNAS 98, 2001).
 */
function clarityOf({ values, negligible }: Figure): (after: number[]) => number {
  const known = values.filter(value => value !== undefined)
  const mean = known.reduce((sum, value) => sum + value, 0) / known.length
  const squares = known.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  return after => {
    let count = 0
    let sum = 0
    for (const run of after) {
      const value = values[run]
      if (value === undefined) continue
      count += 1
      sum += value - mean
    }
    const others = known.length - count
    if (count === 0 || others === 0) return 0
    const within = Math.max(0, squares - sum ** 2 / count - sum ** 2 / others)
    const error = Math.sqrt((within / (known.length - 2)) * (1 / count + 1 / others))
    return (sum / count + sum / others) / (error + negligible)
  }
}

/**
 * Every permutation, as the list of runs assigned to the second build. If there are too many, yields the actual
 * assignment and a random sample.
 */
function* dealsOf(isAfter: boolean[], groups: number[]): Generator<number[]> {
  const members = [...Map.groupBy(groups.keys(), run => groups[run]).values()]
  const sizes = members.map(runs => runs.filter(run => isAfter[run]).length)
  const ways = members.reduce((product, runs, group) => product * waysToChoose(sizes[group] ?? 0, runs.length), 1)
  if (ways <= mostDeals) {
    yield* chosenFrom(members, sizes)
    return
  }
  const random = randomNumbers()
  yield members.flatMap(runs => runs.filter(run => isAfter[run]))
  for (let deal = 1; deal < mostDeals; deal += 1)
    yield members.flatMap((runs, group) =>
      runs
        .map(run => ({ run, place: random() }))
        .sort((a, b) => a.place - b.place)
        .slice(0, sizes[group])
        .map(({ run }) => run),
    )
}

/** Every way to choose the given number of runs from each group. */
function* chosenFrom([runs, ...others]: number[][], [size = 0, ...sizes]: number[]): Generator<number[]> {
  if (!runs) yield []
  else if (size === 0) yield* chosenFrom(others, sizes)
  else {
    const [first, ...rest] = runs
    if (first === undefined) return
    for (const more of chosenFrom([rest, ...others], [size - 1, ...sizes])) yield [first, ...more]
    yield* chosenFrom([rest, ...others], [size, ...sizes])
  }
}

function waysToChoose(some: number, all: number): number {
  let ways = 1
  for (let n = 1; n <= Math.min(some, all - some); n += 1) ways = (ways * (all - n + 1)) / n
  return ways
}

/** A linear congruential generator with a fixed seed, so that the same runs always give the same result. */
function randomNumbers(): () => number {
  let state = 1
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
}
