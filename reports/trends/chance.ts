// Whether a difference between the runs of two builds is more than chance. If the builds were equal, each run could as well
// have been one of the other build: a difference counts where few of all those ways to deal the runs show one as clear,
// in whichever figure. So a hundred figures alarm no more often than one. (Westfall and Young, Resampling-Based Multiple
// Testing, 1993: the single-step maxT test.)

export interface Figure {
  /** of each run; undefined where the run did not measure it */
  values: (number | undefined)[]
  /** a difference that does not matter */
  negligible: number
}

/** How often equal builds differ as clearly in any figure: with more of it after, and with less. */
export interface Chance {
  more: number
  less: number
}

/** Equal builds are taken for unequal ones no more often than that. */
export const mostChance = 1 / 50
/** So many are needed for it. */
export const runsThatTell = '4 runs of each build, or 2 of one and 9 of the other'

/** More ways to deal the runs are not all tried, but so many of them. */
const mostDeals = 5000

/** Whether two groups of so many runs can differ so clearly that equal ones hardly ever do. */
export function canTell(before: number, after: number): boolean {
  return 1 / waysToChoose(after, before + after) <= mostChance
}

/**
 * Of each figure; undefined where too few runs have it. `isAfter`: by run, whether it is one of the second build;
 * `groups`: by run, too; only runs of the same group can stand for each other.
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
 * By the runs that are dealt to the second build: Student's t, with what is negligible added to the standard error, so that
 * a small difference between runs that happen to agree is no clear one (Tusher, Tibshirani and Chu, PNAS 98, 2001).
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
 * All ways to deal the runs, each as those of the second build, with as many on each side as there are; where they are very
 * many, how it was and some others by chance.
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

/** So many of each group, in all ways. */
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

/** The same each time, so that the same runs always compare alike: a linear congruential generator. */
function randomNumbers(): () => number {
  let state = 1
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
}
