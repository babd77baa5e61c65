// Recorded passes of every kind of system stop passing with each kind of defect, at random moments, and keep passing with
// harmless changes. The seed is fixed; HAYWIRE_MUTATION_SEED and HAYWIRE_MUTATION_RUNS search further.
import { integer, noBias, sample } from 'fast-check'
import { describe, expect, test } from 'vitest'
import { systems } from '../../harness/systems/index.ts'
import { defects, onOverloadedHost } from './defects.ts'
import { harmless } from './harmless.ts'
import { judged, numRuns, recordings, seed } from './recording.ts'

const shares = await sample(noBias(integer({ min: 0, max: 1000 }).map(thousandths => thousandths / 1000)), {
  seed,
  numRuns,
})

test('there is a recording of every system, and one that fits each defect', () => {
  expect(new Set(recordings.map(({ system }) => system))).toEqual(new Set(Object.keys(systems)))
  expect(defects.filter(({ fits }) => fits && !recordings.some(fits)).map(({ name }) => name)).toEqual([])
})

describe.each(recordings)('$name', recording => {
  test('passes as it is', () => {
    expect(judged(recording.history)).toEqual({ verdict: 'pass', notPassed: [] })
  })

  const fitting = defects.filter(({ fits }) => fits?.(recording) ?? true)

  test.each(fitting.filter(({ wrong }) => !wrong))('does not pass with: $name', ({ mutate }) => {
    for (const share of shares)
      expect(judged(mutate(recording, share)).verdict, `at ${share}`).toMatch(/^(fail|inconclusive)$/)
  })

  test.each(fitting.filter(({ wrong }) => wrong))('fails, on an overloaded host too, with: $name', ({ mutate }) => {
    for (const share of shares)
      expect(judged(onOverloadedHost(mutate(recording, share))), `at ${share}`).toMatchObject({ verdict: 'fail' })
  })

  test.each(harmless)('still passes when $name', ({ mutate }) => {
    for (const share of shares)
      expect(judged(mutate(recording, share)), `at ${share}`).toEqual({ verdict: 'pass', notPassed: [] })
  })
})
