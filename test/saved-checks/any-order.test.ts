// A saved check outlives changes to the table of readings: each page is found whichever was read before it.
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { readAll, type ReadingFound } from '../../app/scenario/readings.ts'
import { replayCheck } from '../../app/targets/saved-check/replay.ts'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { untilEnd } from '../until-end.ts'

test.for(globSync('*-simulator.json', { cwd: import.meta.dirname }))('%s', { timeout: 120_000 }, async file => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => stderr.mockRestore())
  const together: ReadingFound[] = []
  const alone: ReadingFound[] = []
  await replayCheck(join(import.meta.dirname, file), undefined, async target => {
    together.push(...(await read(target)))
  })
  for (const name of new Set(together.map(({ reading }) => reading)))
    await replayCheck(join(import.meta.dirname, file), undefined, async target => {
      alone.push(...(await read(target, name)))
    })
  expect(told(alone)).toEqual(told(together))
})

function read(target: Target, only?: string): Promise<ReadingFound[]> {
  const parts = { access: accessTo(target), browser: new KeptBrowser(), signal: untilEnd() }
  return readAll(target, { ...parts, only: ({ name }) => only === undefined || name === only })
}

function told(readings: ReadingFound[]): string[] {
  return readings.map(({ reading, node, told, differs }) => `${reading} ${node}: ${differs ?? told}`).toSorted()
}
