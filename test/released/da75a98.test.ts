// What was written against the second release keeps working: its scenarios of all systems load, and would do to a cluster
// what they did then. Their files are as `git archive da75a98 scenarios` gave them; the plans are those of that release,
// for what its twins could be.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { printPlan } from '../app/catalogue/print-plan.ts'
import { readTargetFile } from '../../app/targets/target-file.ts'
import { inTodaysWords } from './reworded.ts'
import { importFromPackage, withoutWatch, withTodaysUndo } from './since.ts'

const here = join(import.meta.dirname, 'da75a98')
const folder = mkdtempSync(join(tmpdir(), 'haywire-released-'))
afterAll(() => rmSync(folder, { recursive: true }))
for (const archive of ['scenarios.tar.gz', 'targets.tar.gz'])
  execFileSync('tar', ['-xzf', join(here, archive), '-C', folder])
importFromPackage(folder)

/** What is done, or undone, otherwise than then, and better. */
const mended = [
  // Asked for the old password, it kept the new one.
  [/(?<=undo: ).*in the management VM, which ran on (\S+): .*/, 'in the management VM, which ran on $1'],
]

/** What of a plan is done to the cluster. What is looked at, and how that is told, may get better. */
const deedsOf = plan =>
  plan
    .filter(line => /^(?: {2}(?:fault|heal|do) | {10}undo:)/.test(line))
    .map(line => mended.reduce((told, [then, now]) => told.replace(then, now), inTodaysWords(line)))

const plans = gunzipSync(readFileSync(join(here, 'plans.txt.gz')))
  .toString()
  .split(/^== /m)
  .slice(1)
  .map(text => text.trimEnd().split('\n'))
  .map(([head, ...plan]) => [...head.split(' on '), plan])

test.each(plans)('%s on %s', async (id, target, plan) => {
  const { default: scenario } = await import(pathToFileURL(join(folder, 'scenarios', `${id}.ts`)).href)
  const lines = []
  await printPlan(readTargetFile(join(folder, 'targets', target)), [scenario], line => lines.push(...line.split('\n')))
  expect(lines.filter(line => line.startsWith('skipped'))).toEqual([])
  expect(deedsOf(withoutWatch(lines))).toEqual(deedsOf(plan.map(withTodaysUndo)))
})

test('none of them is missing', () => {
  expect(plans).toHaveLength(143)
  expect(plans.flatMap(([, , plan]) => deedsOf(plan)).length).toBeGreaterThan(1300)
})
