// A twin's node is paused before it loses its network, without which a request to its shared storage never ends.
import { expect, test } from 'vitest'
import { engine } from '../../../../harness/access/power/engine.ts'
import { untilEnd } from '../../../until-end.ts'
import { mockEngine } from '../../engine/mock-engine.ts'

/** Freezes a node while the engine refuses one request, and returns the requests that change something. */
async function frozen({ refused = '', muteExitCode = 0 } = {}) {
  const done = []
  const socket = await mockEngine(({ method, path }) => {
    if (method !== 'GET') done.push(`${method} ${path}`)
    if (path === refused) return { status: 500, json: { message: 'refused' } }
    return { json: { Id: path === '/containers/create' ? 'helper' : 'a', Config: {}, ExitCode: muteExitCode } }
  })
  const { freezer } = engine.open({ socket, containers: { one: 'node' } }, 'one')
  const error = await freezer.freeze(untilEnd()).catch(String)
  return { done, error }
}

const [create, start, pause, mute, remove] = [
  'POST /containers/create',
  'POST /containers/helper/start',
  'POST /containers/node/pause',
  'POST /containers/helper/exec',
  'DELETE /containers/helper',
]

test('a helper drops the packets of the paused node, and is then removed', async () => {
  expect(await frozen()).toEqual({ done: [create, start, pause, mute, 'POST /exec/a/start', remove], error: undefined })
})

test.for([
  ['the helper does not start', '/containers/helper/start', [create, start, remove]],
  ['the node cannot be paused', '/containers/node/pause', [create, start, pause, remove]],
])('nothing is left if %s', async ([, refused, done]) => {
  expect(await frozen({ refused })).toEqual({ done, error: expect.stringContaining('refused') })
})

test('a node that still answers is not reported as frozen', async () => {
  const { done, error } = await frozen({ muteExitCode: 1 })
  expect(error).toContain('node cannot be frozen, because its packets cannot be dropped')
  expect(done.at(-1)).toBe(remove)
})
