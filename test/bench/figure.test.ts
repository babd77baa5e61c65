import { expect, test } from 'vitest'
import { figureTable, measured } from '../../bench/figure.ts'

const figure = {
  name: 'cut',
  samplesMs: [9, 30, 8],
  shown: 0.5,
  primitive: { name: 'nft alone', samplesMs: [4, 3, 2] },
}

test('both sides show the same quantile, and the limit applies to their ratio', () => {
  expect(measured({ ...figure, mostRatio: 4 })).toEqual({
    name: 'cut',
    samples: 3,
    shown: 0.5,
    ms: 9,
    primitive: { name: 'nft alone', ms: 3 },
    ratio: 3,
    mostRatio: 4,
    met: true,
  })
  expect(measured({ ...figure, shown: 1, mostRatio: 4 })).toMatchObject({ ms: 30, primitive: { ms: 4 }, met: false })
})

test('the table shows figure, value, baseline, ratio and limit', () => {
  const figures = [
    { ...figure, mostRatio: 4 },
    { ...figure, shown: 0.95, mostRatio: 4 },
    { name: 'start', samplesMs: [10_432], shown: 1, primitive: { name: 'its containers alone', samplesMs: [612] } },
  ]
  expect(figureTable(figures.map(measured))).toMatchInlineSnapshot(`
    "  figure              value                    primitive  ratio    at most
      cut (median of 3)    9 ms               nft alone 3 ms   3.00          4
      cut (p95 of 3)      30 ms               nft alone 4 ms   7.50  4, missed
      start              10.4 s  its containers alone 612 ms     17"
  `)
})
