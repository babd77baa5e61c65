// Equal builds are hardly ever taken for unequal ones, however many figures are compared; a clear difference is seen.
import { expect, test } from 'vitest'
import { canTell, chancesOf, mostChance, type Figure } from '../../../reports/trends/chance.ts'

const sides = (before: number, after: number) => [...Array(before).fill(false), ...Array(after).fill(true)]
const one = (length: number) => Array(length).fill(0)

test('small samples cannot reach significance', () => {
  const enough = [
    [4, 4],
    [3, 4],
    [9, 2],
    [8, 2],
    [49, 1],
    [5, 0],
  ] as const
  expect(enough.map(([before, after]) => canTell(before, after))).toEqual([true, false, true, false, true, false])
})

test('the p-value is smallest if the actual assignment is the most extreme permutation', () => {
  const slower = { values: [40, 42, 41, 43, 60, 61, 62, 63], negligible: 1 }
  const same = { values: [40, 42, 41, 43, 41, 42, 40, 43], negligible: 1 }
  const chances = chancesOf([slower, same], sides(4, 4), one(8))
  expect(chances[0]).toEqual({ more: 1 / 70, less: 1 })
  expect(chances[1]?.more).toBeGreaterThan(0.3)
})

test('runs of other scenarios are not permuted with these, and a figure with too few runs has no p-value', () => {
  const values = [1, 1, 1, 1, undefined, undefined, 9, 9, 9, 9, undefined, undefined]
  const rare = values.map(value => (value === undefined ? 5 : undefined))
  const groups = values.map(value => (value === undefined ? 1 : 0))
  const figures = [
    { values, negligible: 0.1 },
    { values: rare, negligible: 0.1 },
  ]
  expect(chancesOf(figures, sides(6, 6), groups)).toEqual([{ more: 1 / 70, less: 1 }, undefined])
})

test('noise: equal builds of 5 runs, with one figure and with 30', () => {
  const random = randomNumbers(1)
  const alarms = (figures: number, times: number): number =>
    Array.from({ length: times }, () => {
      // Nights are busy or not, and now and then something takes long.
      const nights = Array.from({ length: 10 }, () => 1 + 0.3 * random())
      const noisy = (): Figure => ({
        values: nights.map(night => 4000 * night * (1 + 0.2 * random()) * (random() < 0.04 ? 5 : 1)),
        negligible: 400,
      })
      return chancesOf(Array.from({ length: figures }, noisy), sides(5, 5), one(10))
    }).filter(chances => chances.some(chance => chance !== undefined && chance.more <= mostChance)).length
  expect(alarms(1, 1000) / 1000).toBeLessThan(1.5 * mostChance)
  expect(alarms(30, 300) / 300).toBeLessThan(1.5 * mostChance)
})

test('sampled permutations give the same answer each time', () => {
  const random = randomNumbers(2)
  const values = Array.from({ length: 40 }, (_, run) => (run < 20 ? 40 : 50) + 10 * random())
  const chances = () => chancesOf([{ values, negligible: 1 }], sides(20, 20), one(40))
  expect(chances()[0]?.more).toBeLessThan(0.001)
  expect(chances()).toEqual(chances())
})

/** Mulberry32 */
function randomNumbers(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}
