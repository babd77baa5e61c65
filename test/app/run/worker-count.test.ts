// How many workers a run has: no more than the machine has memory for, and one on a real cluster.
import { expect, test } from 'vitest'
import { workersFor } from '../../../app/run/worker-count.ts'

const wanted = {
  scenarios: 20,
  target: 'x-twin',
  twin: { uses: { processors: 2, memoryMiB: 1500 } },
  forOne: [],
}

test.each([
  ['auto', { processors: 8, freeMiB: 16_000 }, '4 workers'],
  ['auto', { processors: 1, freeMiB: 16_000 }, 'one worker'],
  ['auto', { processors: 64, freeMiB: 4000 }, '2 workers: not enough memory for more'],
  [6, { processors: 2, freeMiB: 16_000 }, '6 workers'],
  [50, { processors: 2, freeMiB: 64_000 }, '20 workers'],
  [2, { processors: 64, freeMiB: 500 }, 'one worker: not enough memory for more'],
] as const)('%s on a machine with %o', (workers, machine, told) => {
  expect(workersFor({ ...wanted, workers }, machine).told).toBe(told)
})

test('a real cluster has one worker, and says so', () => {
  const real = { ...wanted, workers: 3, target: 'lab.yaml', twin: undefined }
  expect(workersFor(real)).toEqual({
    workers: 1,
    told: 'lab.yaml is a single cluster, so its scenarios run one at a time',
  })
  expect(workersFor({ ...real, workers: 1, forOne: ['--keep'] })).toEqual({ workers: 1 })
})

test('what only one cluster can do is refused', () => {
  expect(() => workersFor({ ...wanted, workers: 'auto', forOne: ['--keep', '--dashboard'] })).toThrow(
    '--keep, --dashboard cannot be used with --workers',
  )
})
