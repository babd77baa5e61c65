import { existsSync, globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readDefect } from '../../app/catalogue/defect.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { failuresIn } from '../../scripts/failure-table.ts'

const page = readFileSync('docs/internals/defects.md', 'utf8')
const failures = failuresIn(page)
const explored = /### Failures on default settings.*?\n### /s.exec(page)[0]

test('each row of the page can be tried', () => {
  // Two lines are the head of each of its two tables.
  expect(failures).toHaveLength(
    page
      .slice(page.indexOf('## Known failures'))
      .replace(explored, '')
      .split('\n')
      .filter(line => line.startsWith('|')).length - 4,
  )
})

test('each failure on default settings names a case of the contract and a scenario that exist', () => {
  const rows = [...explored.matchAll(/\| `([\w-]+)` \| `([\w./-]+)` \|/g)]
  expect(rows).not.toEqual([])
  for (const [, name, scenario] of rows) {
    expect(existsSync(`test/presets/contract/${name}/target.yaml`), name).toBe(true)
    expect(existsSync(scenario.endsWith('.ts') ? scenario : `scenarios/${scenario}.ts`), scenario).toBe(true)
  }
})

test("a planted defect's description matches its row", () => {
  for (const { scenario, check, defect } of failures) {
    if (defect === undefined) continue
    const { breaks, scenarios } = readDefect(defect)
    expect(breaks.map(id => displayId('check', id))).toContain(check)
    expect(scenarios.map(id => displayId('scenario', id))).toContain(scenario)
  }
})

test('every planted defect of a cluster has a row, except those that name no scenario', () => {
  const rows = failures.flatMap(({ defect }) => defect ?? [])
  expect(rows.toSorted()).toEqual(
    globSync('clusters/*/defects/*')
      .filter(folder => readDefect(folder).scenarios)
      .toSorted(),
  )
})
