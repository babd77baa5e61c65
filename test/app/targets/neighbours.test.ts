// Without a compose file, the containers beside the nodes are still named as not checked.
import { expect, test } from 'vitest'
import { untestedAmong } from '../../../app/targets/containers/neighbours.ts'

const container = (name: string, network: string, host: number, Labels = {}) => ({
  Id: name,
  Names: [`/${name}`],
  Labels,
  NetworkSettings: { Networks: { [network]: { IPAddress: `192.0.2.${host}` } } },
})

test("an endpoint, a helper and another network's container are not named", () => {
  const running = [
    container('db', 'lab', 1),
    container('monitor', 'lab', 2),
    container('proxy', 'lab', 3),
    container('helper', 'lab', 4, { 'io.haywire.attachment': 'a' }),
    container('unrelated', 'other', 5),
  ]
  const target = {
    nodes: [{ container: { id: 'db', socket: '' } }],
    doors: { main: { url: 'tcp://lb:80' } },
    hostNames: { lb: ['192.0.2.3'] },
  }
  expect(untestedAmong(running as never, target as never)).toEqual([
    { id: 'service/monitor', why: 'neither a node nor an endpoint' },
  ])
})

test('an unlisted witness gets the addresses of its own container', () => {
  const running = [container('db', 'lab', 1), container('monitor', 'lab', 2), container('shop', 'lab', 3)]
  const target = {
    nodes: [{ container: { id: 'db', socket: '' } }],
    untested: [{ id: 'service/monitor', voterAddresses: [] }, { id: 'service/shop' }],
  }
  expect(untestedAmong(running as never, target as never)).toEqual([
    { id: 'service/monitor', voterAddresses: ['192.0.2.2'] },
    { id: 'service/shop' },
  ])
})
