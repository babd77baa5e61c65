// A soak goes on until its time is up, unless a run shows that the cluster is broken or that it cannot be judged.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { chooseFor } from '../../../app/catalogue/choose.ts'
import { seriesOf } from '../../../app/cli/run/series.ts'
import type { Ending } from '../../../reports/run-file.ts'
import { temporaryFolder } from '../../reports/literal.ts'

test('a soak wants more runs until its time is up', () => {
  const out = temporaryFolder()
  let now = 5000
  const series = seriesOf({ soak: 60, repeat: 1, out }, () => now)
  now += 59.5 * 60_000
  expect([series.wantsMore(41), series.titleOf(42), series.folderOf(42)]).toEqual([
    true,
    'run 42, 1 min left',
    join(out, 'run-0042'),
  ])
  now += 30_000
  expect(series.wantsMore(42)).toBe(false)
})

test.each<[Ending[], string | undefined]>([
  [['pass', 'pass'], undefined],
  [['inconclusive', 'inconclusive', 'pass', 'inconclusive', 'inconclusive'], undefined],
  [['inconclusive', 'inconclusive', 'inconclusive'], '3 runs in a row were inconclusive'],
  [['pass', 'fail'], 'run 2 did not pass'],
  [['inconclusive', 'unfit'], 'run 2 did not pass'],
  [['unhealed'], 'run 1 did not pass'],
])('after %j, the reason to stop is: %s', (verdicts, why) => {
  const series = seriesOf({ soak: 60, repeat: 1, out: temporaryFolder() }, () => 0)
  expect(series.whyStop(verdicts.map(verdict => ({ verdict })))).toBe(
    why && `The soak stops with 60 min left, because ${why}.`,
  )
})

test('a folder that is not empty is refused', () => {
  const out = temporaryFolder()
  writeFileSync(join(out, 'summary.txt'), '')
  expect(() => seriesOf({ soak: 60, repeat: 1, out })).toThrow(`--out ${out} is not empty`)
})

test('a scenario that destroys the cluster is left out of a soak, or refused if it is named', async () => {
  const twin = { system: 'ssm', real: undefined }
  const destroying = (await chooseFor([], twin, {})).find(({ destroys }) => destroys === 'for good')?.id ?? ''
  expect((await chooseFor([], twin, { soak: 60 })).map(({ destroys }) => destroys)).not.toContain('for good')
  await expect(chooseFor([destroying], twin, { soak: 60 })).rejects.toThrow(
    `${destroying} leaves no cluster for a second run: run it without --soak`,
  )
})
