// What users wrote for a release, and what it stored, keeps working. record.ts made the fixtures.
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { buildProgram } from '../../app/cli/program.ts'
import { projectRoot } from '../../app/project.ts'
import { healingOf } from '../../app/run/healing.ts'
import { healRun } from '../../harness/leases/heal.ts'
import { leftOpen } from '../../harness/leases/journal.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { untilEnd } from '../until-end.ts'
import { unpack } from './archive.ts'
import { makeAdvisedEdits } from './since.ts'
import { casesOf, listedBy, missing, resultsOf, targetAt, usagesOf } from './observe.ts'

let today

describe.each(['9ea6d4a4', '2dec18ef'])('%s', release => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-released-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  unpack(`${release}/fixtures.tar.gz`, folder)
  const { plans, results, usages, listed } = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'))

  test('every cluster opens with the presets of the release', async () => {
    const clusters = globSync(join(folder, 'clusters/*'))
    expect(clusters.length).toBeGreaterThan(10)
    for (const path of clusters) expect(await targetAt(projectRoot, path)).toMatchObject({ system: 'described' })
  })

  test.for(plans)('$file has the same cases, with the same faults', async ({ file, target, cases }) => {
    expect(Object.values(cases).flat()).not.toEqual([])
    const open = () => casesOf(projectRoot, join(folder, file), join(folder, target))
    const edited = refusal => (makeAdvisedEdits(join(folder, file), refusal.message), open())
    expect(await open().catch(edited)).toMatchObject(cases)
  })

  test('every command, flag and id is there', async () => {
    expect(missing(usages, usagesOf(await buildProgram()))).toEqual([])
    for (const [kind, ids] of Object.entries((today ??= listedBy(projectRoot))))
      expect.soft(missing(listed[kind], ids), kind).toEqual([])
  })

  test('the run of a test plan keeps its verdicts and JUnit names', () => {
    expect(resultsOf(projectRoot, join(folder, 'run'))).toEqual(results)
  })

  test('a fault that a crashed run left in its journal is healed', async () => {
    const crashed = join(folder, 'crashed')
    const context = JSON.parse(readFileSync(join(crashed, 'context.json'), 'utf8').replaceAll('FOLDER', crashed))
    for (const made of [context.runDir, dirname(context.journalPath)]) mkdirSync(made, { recursive: true })
    renameSync(join(crashed, 'journal.jsonl'), context.journalPath)
    writeFileSync(join(crashed, 'marked-a'), '')
    const healing = healingOf(context, accessTo(context.target), 'heal')

    expect(await healRun(healing, untilEnd())).toMatchObject({ left: [] })
    expect(existsSync(join(crashed, 'marked-a'))).toBe(false)
    expect(leftOpen(healing.journal.read())).toEqual([])
  })
})
