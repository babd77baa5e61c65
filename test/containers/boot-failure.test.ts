// The nodes of a cluster that cannot boot die one after the other, also while the failure is being explained.
import { expect, test } from 'vitest'
import { explainBootFailure } from '../../containers/boot-failure.ts'
import { DidNotForm } from '../../containers/twin.ts'
import { Engine } from '../../harness/engine/engine.ts'
import { mockEngine } from '../harness/engine/mock-engine.ts'

test('a dead node is named although the last living one dies before it can be asked', async () => {
  const socket = await mockEngine(({ path }) => {
    if (path === '/containers/json')
      return {
        json: [
          { Names: ['/lab-node-1'], State: 'exited' },
          { Names: ['/lab-node-2'], State: 'running' },
        ],
      }
    if (path.endsWith('/exec')) return { status: 409, json: { message: 'container is not running' } }
    if (path.endsWith('/logs')) return { status: 501, json: { message: 'this driver cannot be read' } }
    const State = path.includes('node-1') ? { Status: 'exited', ExitCode: 255 } : { Status: 'running' }
    return { json: { State, Config: {} } }
  })
  expect(await explainBootFailure(new Engine(socket), 'lab', new DidNotForm('did not boot'))).toMatchObject({
    message: 'did not boot\nnode-1 exited with code 255',
  })
})
