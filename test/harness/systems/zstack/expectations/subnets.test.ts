// After a start in another subnet, only an answer at the new node's address counts.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Cluster } from '../../../../../harness/cluster.ts'
import type { Zstack } from '../../../../../harness/systems/zstack/expectations/expectations.ts'
import { expectServedFrom } from '../../../../../harness/systems/zstack/expectations/subnets.ts'
import { stepsOf } from '../../../../steps-of.ts'

const nodes = ['a', 'b', 'c'].map(name => ({ name, addresses: {} }))

test.each([
  ['takes the address for its new node', '127.0.0.2', '60s', /^pass ZST-21: 3 hosts at http:\/\/127\.0\.0\.2:/],
  ['keeps its old address', '127.0.0.1', '200ms', /^fail ZST-21: /],
])('a VM that %s', async (_, address, moved, step) => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'password')
  const answer = { inventory: { uuid: 'session' }, inventories: nodes.map(({ name }) => ({ uuid: name })) }
  const server = createServer((_request, response) => response.end(JSON.stringify(answer))).listen(0, address)
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const api = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const managementVm = { api, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' }
  const cluster = new Cluster({ nodes, managementVm } as never, undefined as never, undefined as never)
  const steps = await stepsOf(story => {
    const zstack = { cluster, story, timeouts: { moved } } as unknown as Zstack
    return expectServedFrom(zstack, cluster.node('b'), { a: '127.0.0.1', b: '127.0.0.2' }, { rows: ['ZST-21'] })
  })
  expect(steps).toEqual([expect.stringMatching(step)])
})
