// Generated defects never pass, noise keeps the pass, and missing evidence never fails. HAYWIRE_MUTATION_RUNS is the
// number of cases for each kind; `node test/mutations/judge.ts NAME` judges one case again.
import { describe, expect, test } from 'vitest'
import { baselines, casesOf, kinds, mistakesIn } from './generated/cases.ts'
import { generousLimits, withLimits } from './generated/settings.ts'
import { judged, numRuns } from './recording.ts'

/** The model cluster also varies a defect's node, phase and length, and the nightly tier judges all of these cases. */
const casesOfEachKind = process.env.HAYWIRE_MUTATION_RUNS ? numRuns : 1

const all = Array.from(kinds, ([name, mutations]) => ({ name, mutations, expected: mutations[0]!.expected }))

test.each(baselines)('$name passes', ({ history }) => {
  expect(judged(history)).toEqual({ verdict: 'pass', notPassed: [] })
})

// The time grows with the number of cases.
describe('a recording', { timeout: 0 }, () => {
  test.each(all)('$expected with $name', ({ mutations }) => {
    const mistakes = casesOf(mutations).take(casesOfEachKind).map(mistakesIn).toArray()
    expect(mistakes.length, 'cases that fit a recording').toBeGreaterThan(0)
    expect(mistakes.flat()).toEqual([])
  })

  // Accepting the writes that a failover loses is what `limits.dataLoss` is for.
  const defects = all.filter(({ name, expected }) => expected === 'fails' && name !== 'write: lost in the failover')

  test.each(Object.entries(generousLimits))('still fails if only %s is set', (limit, value) => {
    const cases = casesOf(
      defects.flatMap(({ mutations }) => mutations),
      /no limits$/,
    ).take(2 * numRuns)
    const mistakes = cases.flatMap(one => mistakesIn({ ...one, history: withLimits(one.history, { [limit]: value }) }))
    expect(mistakes.toArray()).toEqual([])
  })
})
