// The stages leave out no planted defect, and the support page has a row for each.
import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, test } from 'vitest'
import { loadNamed } from '../../../app/catalogue/catalogue.ts'
import { readDefect } from '../../../app/catalogue/defect.ts'
import { displayIds } from '../../../harness/history/stored-ids.ts'
import { generic } from '../../../harness/systems/generic/system.ts'
import { defectsForTheOtherChecks, publishedFailures } from '../../../scripts/qualify/failures.ts'
import { failing } from '../../../scripts/qualify/items.ts'
import { furtherStages, releaseStages } from '../../../scripts/qualify/stages.ts'
import { withResults } from '../../../scripts/qualify/table.ts'

const stages = [...releaseStages, ...furtherStages]
const defects = globSync('{clusters,containers}/*/defects/*/defect.json')
  .map(file => readDefect(file.replace('/defect.json', '')))
  .filter(({ scenarios }) => scenarios)
const page = readFileSync('docs/support.md', 'utf8')

test('no two items share a folder', () => {
  const folders = stages.flatMap(stage => stage.items.map(item => `${stage.name}/${item.name}`))
  expect(folders).toEqual([...new Set(folders)])
})

test('a release fails each check that has a planted defect', () => {
  const failed = [...publishedFailures, ...defectsForTheOtherChecks()].flatMap(({ checks }) => checks)
  expect(new Set(failed)).toEqual(new Set(defects.flatMap(({ breaks = [] }) => displayIds('check', breaks))))
})

test("all of a cluster defect's checks judge the first of its scenarios, which is the one that runs", async () => {
  const several = defects.filter(({ system, scenarios = [] }) => system === generic.name && scenarios.length > 1)
  expect(several).not.toEqual([])
  for (const { name, scenarios = [], breaks = [] } of several) {
    const [first] = await loadNamed(scenarios, generic.name)
    expect(displayIds('check', first.promises), name).toEqual(expect.arrayContaining(displayIds('check', breaks)))
  }
})

test.for(['load-high-enough', 'commands-can-fail'])('no planted defect waits for %s, which never fails', check => {
  const naming = defects.filter(({ breaks = [] }) => displayIds('check', breaks).includes(check))
  expect(naming.map(({ name }) => name)).toEqual([])
})

test('a release runs each of those defects once', () => {
  const items = releaseStages.filter(({ name }) => name.endsWith('-defects')).flatMap(({ items }) => items)
  const chosen = defectsForTheOtherChecks().map(failing)
  expect(items.map(({ name }) => name).toSorted()).toEqual(chosen.map(({ name }) => name).toSorted())
})

test('every planted defect that names a scenario runs each night', () => {
  const planted = stages.flatMap(({ items }) => items.map(({ name, twin }) => `${twin} ${name.split('.').at(-1)}`))
  const missing = defects.filter(({ dir }) => {
    const [owner, , name] = dir.split('/').slice(-3)
    return !planted.includes(`${owner} ${name}`) && !planted.includes(`${owner}-twin ${name}`)
  })
  expect(missing.map(({ dir }) => basename(dir))).toEqual([])
})

test('the table has the current stages, and keeps the figures of those that did not finish', () => {
  expect(withResults(page, releaseStages, () => ({ left: ['suite'] }))).toBe(page)
})

test('a finished stage replaces its row', () => {
  const result = { counts: { passed: 26, failed: 1, skipped: 14 }, expected: 2, ms: 4_980_000 }
  const written = withResults(page, releaseStages, ({ name }) => ({ ...result, left: name === 'etcd' ? [] : ['x'] }))
  expect(written.split('\n').filter(line => !page.includes(line))).toEqual([
    expect.stringMatching(/^\| `etcd` \|.*\| 24 \| 1, and 2 as expected \| 14 \| 83 min \|$/),
  ])
})
