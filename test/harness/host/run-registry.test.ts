// The list of runs that may need healing loses none.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { healOne } from '../../../app/cli/heal.ts'
import { registeredRuns, registerRun, unregisterRun, type RegisteredRun } from '../../../harness/host/run-registry.ts'

const runIn = (project: string): RegisteredRun => ({
  run: 'tonight',
  target: 'lab',
  contextPath: `/${project}/runs/tonight/context.json`,
  journalPath: `/${project}/runs/tonight/journal.jsonl`,
  harness: { pid: 1, startTime: '0' },
})

function ownState(): string {
  const state = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  vi.stubEnv('XDG_STATE_HOME', state)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(state, { recursive: true })
  })
  return state
}

test('runs of the same name in several projects stay apart, also from one of an earlier release', () => {
  const state = ownState()
  const [earlier, first, second] = [runIn('a'), runIn('b'), runIn('c')]
  mkdirSync(join(state, 'haywire/runs'), { recursive: true })
  const suffix = Buffer.from(earlier.contextPath).toString('base64url').slice(-24)
  writeFileSync(join(state, `haywire/runs/tonight-${suffix}.json`), JSON.stringify(earlier))
  registerRun(first)
  registerRun(second)
  expect(registeredRuns()).toHaveLength(3)
  unregisterRun(earlier)
  unregisterRun(first)
  expect(registeredRuns()).toEqual([second])
})

test('a run whose folder was reported missing is listed again when that is back', async () => {
  const contextPath = join(ownState(), 'context.json')
  const run = { ...runIn('a'), contextPath }
  registerRun(run)
  expect((await healOne(run, () => undefined)).left).toEqual([expect.stringContaining('Put it back')])
  expect(registeredRuns()).toEqual([])
  writeFileSync(contextPath, '')
  expect(registeredRuns()).toMatchObject([run])
})
