// What `target new` learns about the cluster from `zsha status` on one node.
import { expect, test } from 'vitest'
import { introduction, setup } from '../../../../harness/systems/zstack/setup.ts'

const status = `>>>MN-VM Running On
10.0.1.11 : running

>>>Last MN-VM Start Record
2026-12-20 11:54:45 [10.0.1.11] Domain ZStack Management Node VM started

>>>ZStack HA Services Running On
10.0.1.11 nfs-1
10.0.1.12 nfs-2

>>>Consul Members
Node       Address         Status  Type    Build  Protocol  DC
10.0.1.11  10.0.1.11:8301  alive   server  1.8.7  2         dc1

>>>Management Node IP
10.0.0.20

>>>Public Network IP
10.0.0.20

>>>Checking Host I/O
done.
`
const known = { name: 'nfs-1', role: 'runs the management VM', own: { 'managementVm.address': '10.0.0.20' } }

test.each([
  ['the network on which people log in', '10.0.1.11', 'management'],
  ['the storage network', '10.0.0.11', 'storage'],
])('the other nodes are known by their addresses on %s', (_what, management, network) => {
  expect(introduction(status, { management, all: [management, '10.0.1.11'] })).toEqual({
    ...known,
    others: [{ name: 'nfs-2', addresses: { [network]: '10.0.1.12' } }],
  })
})

function introduced(printed: string, more = {}) {
  const target = { nodes: [{ name: 'a', addresses: { management: '10.0.1.11' } }], ...more }
  const run = async (command: string) => ({ code: 0, stdout: command === 'zsha status' ? printed : '', stderr: '' })
  return setup.introduce({ target, console: () => ({ run }) } as never, 'a', new AbortController().signal)
}

test('a console with other words is still that of ZStack, and the target file can give the role', async () => {
  const other = status.replace(': running', ': active')
  const readings = { 'zsha-status.vm-node': { extract: '(\\S+) : active' } }
  expect(await introduced(other)).toEqual({ role: 'zsha status answers', others: [] })
  expect(await introduced(other, { readings })).toEqual({ role: known.role, others: [] })
  expect(await introduced(other, { words: { running: 'active' } })).toMatchObject(known)
  await expect(introduced('Welcome\n')).rejects.toMatchObject({ fact: 'zsha-status.vm-node' })
})
