// Networks that an engine cannot remove are reported with the fix. Everything else of Haywire's is removed, and nothing
// else is touched.
import { expect, test } from 'vitest'
import { Engine } from '../../../harness/engine/engine.ts'
import { removeFrom } from '../../../harness/engine/open.ts'
import { mockEngine } from './mock-engine.ts'

/**
 * An engine with two containers and two networks of ours; the answer to a network's removal is given, and who is on it.
 */
async function engine(
  removal: (network: string) => { status: number; message: string },
  users: Record<string, { Name: string }> = {},
): Promise<{ engine: Engine; deleted: string[] }> {
  const deleted: string[] = []
  const socket = await mockEngine(({ method, path }) => {
    const [, kind, name = ''] = /^\/(containers|networks)\/?([^/]*)/.exec(path) ?? []
    if (method !== 'DELETE')
      return {
        json: name.startsWith('networks')
          ? { Containers: users }
          : [
              { Id: `${kind}-1`, Names: ['/lab-a'], Name: 'lab-public' },
              { Id: `${kind}-2`, Names: ['/lab-b'], Name: 'lab-heartbeat' },
            ],
      }
    deleted.push(name)
    const { status, message } = kind === 'networks' ? removal(name) : { status: 200, message: '' }
    return status === 200 ? { status: 204 } : { status, json: { message } }
  })
  return { engine: new Engine(socket), deleted }
}

test('containers, then networks', async () => {
  const { engine: healthy, deleted } = await engine(() => ({ status: 200, message: '' }))
  expect(await healthy.remove({ lab: 'a' })).toEqual({
    removed: ['lab-a', 'lab-b', 'lab-public', 'lab-heartbeat'],
    kept: [],
  })
  expect(deleted).toEqual(['containers-1', 'containers-2', 'networks-1', 'networks-2'])
})

test('a network that is kept for containers that are gone keeps nothing else from being removed', async () => {
  const { engine: miscounting, deleted } = await engine(network =>
    network === 'networks-1'
      ? { status: 403, message: 'error while removing network: network lab-public id networks-1 has active endpoints' }
      : { status: 200, message: '' },
  )
  expect(await miscounting.remove({})).toEqual({ removed: ['lab-a', 'lab-b', 'lab-heartbeat'], kept: ['lab-public'] })
  expect(deleted).toEqual(['containers-1', 'containers-2', 'networks-1', 'networks-2'])
})

test('networks that another engine keeps are reported with the fix', async () => {
  const { engine: miscounting } = await engine(() => ({ status: 403, message: 'network has active endpoints' }))
  const said: string[] = []
  expect(await removeFrom(miscounting, {}, { asked: true, say: line => void said.push(line) })).toEqual([
    'lab-a',
    'lab-b',
  ])
  expect(said).toEqual([
    `the container engine at ${miscounting.socket} cannot remove lab-public and lab-heartbeat: it still counts deleted containers there (moby/moby#42119). Restart it when no twin is up, then run: haywire heal (or haywire lab down NAME for a persistent twin)`,
  ])
})

test('a network that a foreign container uses is left to the user', async () => {
  const { engine: used } = await engine(
    () => ({
      status: 403,
      message: 'error while removing network: network lab-public id networks-1 has active endpoints',
    }),
    { abc: { Name: 'somebody' } },
  )
  await expect(used.remove({})).rejects.toThrow(
    'the network lab-public is in use by somebody, which Haywire has not started: remove that first',
  )
})

test("any other refusal is the engine's own word", async () => {
  const { engine: refusing } = await engine(() => ({ status: 500, message: 'the disk is full' }))
  await expect(refusing.remove({})).rejects.toThrow('the disk is full')
})
