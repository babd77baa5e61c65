// Any shipped scenario can be copied into a user's folder unchanged, where it has the same plain id and plan.
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import {
  catalogue,
  chooseScenarios,
  loadNamed,
  loadableName,
  type CatalogueEntry,
} from '../../../app/catalogue/catalogue.ts'
import { mistakesOn } from '../../../app/catalogue/mistakes.ts'
import { printPlan } from '../../app/catalogue/print-plan.ts'
import { projectRoot } from '../../../app/project.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'
import { targetFor } from '../../app/catalogue/target-for.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-copies-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function planOf(scenario: CatalogueEntry): Promise<string> {
  const lines: string[] = []
  await printPlan(targetFor(scenario), [scenario], line => lines.push(line))
  return lines.join('\n').replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
}

test.each((await catalogue()).map(scenario => [scenario.id, scenario.system, scenario] as const))(
  '%s on %s',
  async (id, system, shipped) => {
    const file = join(mkdtempSync(join(folder, 'own-')), basename(shipped.file))
    copyFileSync(join(projectRoot, shipped.file), file)
    const chosen = await chooseScenarios([file], system)
    // The runner loads it again by name, and must not get the shipped scenario of that id.
    const loaded = await loadNamed(chosen.map(loadableName), system)
    expect(loaded).toMatchObject([{ id: displayId('scenario', id), file }])
    expect(await mistakesOn(targetFor(shipped), loaded[0])).toEqual([])
    expect(await planOf(loaded[0])).toBe(await planOf(shipped))
  },
)
