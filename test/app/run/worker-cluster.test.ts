// A worker reuses its twin while the runs need the same one and leave it healthy.
import { expect, test } from 'vitest'
import { ExitError, exitCodes } from '../../../app/exit.ts'
import { WorkerCluster } from '../../../app/run/worker-cluster.ts'
import type { OpenTarget } from '../../../app/targets/open-target.ts'
import { untilEnd } from '../../until-end.ts'

function worker(): { cluster: WorkerCluster; done: string[]; target(name: string, more?: object): OpenTarget } {
  const done: string[] = []
  const cluster = new WorkerCluster({ defects: [], say: text => void done.push(text), signal: untilEnd() })
  const target = (name: string, more: object = {}): OpenTarget =>
    ({
      name,
      up: async ({ wanted }: { wanted: string[] }) => {
        done.push(`${name} comes up with ${wanted.join()}`)
        return { target: { name }, down: async () => void done.push(`${name} is removed`) }
      },
      ...more,
    }) as never
  return { cluster, done, target }
}

test('the twin is kept until a different one is needed, or its health is in doubt', async () => {
  const { cluster, done, target } = worker()
  const [usual, other] = [target('usual'), target('other')]
  await cluster.for({ target: usual, wanted: ['sip'] })
  await cluster.for({ target: usual, wanted: ['sip'] })
  expect(done).toEqual(['usual comes up with sip'])
  cluster.inDoubt = true
  await cluster.for({ target: usual, wanted: ['sip'] })
  await cluster.for({ target: other, wanted: [] })
  await cluster.remove()
  await cluster.remove()
  expect(done.slice(1)).toEqual([
    'usual is removed',
    'usual comes up with sip',
    'usual is removed',
    'other comes up with ',
    'other is removed',
  ])
})

test('a real cluster is never replaced', async () => {
  const { cluster, done, target } = worker()
  const real = target('real', { real: {} })
  await cluster.for({ target: real, wanted: [] })
  cluster.inDoubt = true
  await cluster.for({ target: real, wanted: [] })
  expect(done).toEqual(['real comes up with '])
})

test('a failed removal is reported, and does not end the run', async () => {
  const { cluster, done, target } = worker()
  const down = (): Promise<void> => Promise.reject(new ExitError(exitCodes.unhealed, 'the engine ended'))
  await cluster.for({ target: target('x', { up: async () => ({ target: {}, down }) }), wanted: [] })
  await cluster.remove()
  expect([cluster.trouble, done]).toEqual([exitCodes.unhealed, ['haywire: the engine ended']])
})
