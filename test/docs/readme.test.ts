// The README's first target file can run the faults that the README lists below it.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { blocksOf, parsePage } from './pages.ts'
import { planOf } from './target-files.ts'

const readme = parsePage('README.md', readFileSync('README.md', 'utf8'))

const scenarioOf = {
  'power loss': 'any/primary-power-loss',
  'network partitions': 'any/primary-partitioned',
  'link flaps': 'any/link-flaps',
  'DNS failures': 'any/dns-failure',
  'CPU throttling': 'any/noisy-neighbour',
  'memory pressure': 'any/noisy-neighbour',
  'killed processes': 'any/primary-services-killed',
  'hung processes': 'any/primary-services-hung',
  'graceful stops': 'any/primary-graceful-stop',
}

test('these are the faults that the README lists', () => {
  const [, listed] = /With this file, [^:]*:\s([^.]*)\./.exec(readme.text) ?? []
  expect(listed?.replaceAll('\n', ' ').split(/, | and /)).toEqual(Object.keys(scenarioOf))
})

test.for(Object.entries(scenarioOf))('the first target file can inject %s', async ([, scenario]) => {
  const plan = await planOf(blocksOf(readme, ['yaml'])[0]!, scenario)
  expect(plan.filter(line => line.startsWith('skipped:'))).toEqual([])
  expect(plan).toContainEqual(expect.stringMatching(/^fault +on web-/))
})
