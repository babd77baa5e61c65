// The pages of a large cluster share one browser with the probes, so they take turns.
import { expect, onTestFinished, test, vi } from 'vitest'
import { readAll } from '../../../app/scenario/readings.ts'
import { note } from '../../../harness/scenario/steps/notes.ts'
import { systems } from '../../../harness/systems/index.ts'
import { aborted } from '../../../harness/time/deadline.ts'
import { memoryTarget } from '../../memory-cluster.ts'

/** Reads one page on each node, in simulated time. Each page takes the given seconds. */
async function readPages(seconds: number[]) {
  const { readings } = systems.ssm
  onTestFinished(() => void (systems.ssm.readings = readings))
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const began: number[] = []
  const start = Date.now()
  systems.ssm.readings = () =>
    seconds.map((length, index) => ({
      name: 'page',
      called: 'the page',
      source: 'the guide',
      node: `node-${index}`,
      inBrowser: true,
      async read({ signal }) {
        began.push((Date.now() - start) / 1000)
        await Promise.race([new Promise(done => setTimeout(done, length * 1000)), aborted(signal)])
        return { told: 'read' }
      },
    }))
  const options = { signal: new AbortController().signal, only: ({ name }) => name === 'page' }
  const reading = readAll(memoryTarget, options as never)
  await vi.runAllTimersAsync()
  return { began, told: (await reading).map(({ told, differs }) => differs ?? told) }
}

test('two pages load at a time', async () => {
  expect((await readPages([3, 3, 3, 3, 3, 3])).began).toEqual([0, 0, 3, 3, 6, 6])
})

test('a page that hangs times out, but does not use up the time of another node’s page', async () => {
  expect(await readPages([600, 600, 55])).toEqual({
    began: [0, 0, 10],
    told: ['no answer within 60 s', 'no answer within 60 s', 'read'],
  })
})

test("the output of a reading that differs is shown without the target's secrets", async () => {
  const { readings } = systems.ssm
  onTestFinished(() => void ((systems.ssm.readings = readings), vi.unstubAllEnvs()))
  vi.stubEnv('LAB_LOGIN', 'planted-4711')
  const read = async () => {
    note('page', { title: 'page', text: () => 'Bind as admin / planted-4711' })
    return { told: '', differs: 'it has no tabs' }
  }
  systems.ssm.readings = () => [{ name: 'page', called: 'the page', source: 'the guide', read }]
  const options = { signal: new AbortController().signal, only: ({ name }) => name === 'page', keepsOutput: true }
  const found = await readAll({ ...memoryTarget, gui: { password: 'env:LAB_LOGIN' } } as never, options as never)
  expect(found.map(({ shown }) => shown)).toEqual(['Bind as admin / …'])
})
