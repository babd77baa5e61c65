// `zsha migrate` meets the fault contract, and names a node as the cluster's own configuration does.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Unreadable } from '../../../../../harness/unreadable.ts'
import type { Shell } from '../../../../../harness/access.ts'
import { addressedAs } from '../../../../../harness/systems/zstack/access/console.ts'
import { migrate, migrateKind } from '../../../../../harness/systems/zstack/faults/migrate.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'

const status = readFileSync(join(import.meta.dirname, '../parse/transcripts/healthy.txt'), 'utf8')
const node = (name: string, address: string) => ({ ...memoryTarget.nodes[0], name, addresses: { storage: address } })

class Consoles extends MemoryCluster {
  printed = status

  constructor() {
    super({
      target: { ...memoryTarget, nodes: [node('a', '192.168.255.205'), node('b', '192.168.255.221')] } as never,
    })
  }

  readonly consoles: string[] = []

  override console(name: string): Shell {
    this.consoles.push(name)
    return {
      ...super.console(name),
      run: async command => {
        this.done.push(command)
        return { code: 0, stdout: command.startsWith('zsha status') ? this.printed : '', stderr: '', tookMs: 1 }
      },
    }
  }
}

faultContract({
  title: 'in memory',
  kind: migrateKind,
  open: async () => ({ access: new Consoles(), fault: migrate('a', { to: 'b', by: 'name' }) }),
})

test('the fault belongs to the source node, whichever node runs the command', async () => {
  const access = new Consoles()
  const { node: from, parameters, title } = migrate('a', { to: 'b', by: 'name', on: 'b' })
  const { signal } = new AbortController()
  await migrateKind.inject({ ...parameters, target: 'nfs-2' }, from, { access, signal } as never)
  expect({ from, title, asked: access.consoles }).toEqual({
    from: 'a',
    title: 'zsha migrate from a to the name of b, on b',
    asked: ['b'],
  })
})

test('a node has the address and the name that zsha shows', async () => {
  const { signal } = new AbortController()
  expect(await addressedAs(new Consoles(), 'a', 'b', signal)).toMatchObject({
    address: '192.168.255.221',
    name: 'nfs-2',
  })
  await expect(addressedAs(new Consoles(), 'a', 'c', signal)).rejects.toThrow('zsha status on a does not list c')
})

test.for([
  ['is listed twice', '192.168.255.221 nfs-2\n192.168.255.221 spare'],
  ['has a name that a shell would run', '192.168.255.221 nfs-2;reboot'],
  ['is listed with a state', '192.168.255.221 nfs-2 (draining)'],
])('nothing is migrated to a node that %s', async ([, line]) => {
  const access = Object.assign(new Consoles(), { printed: status.replace('192.168.255.221 nfs-2', line) })
  const context = { access, signal: new AbortController().signal } as never
  await expect(migrateKind.prepare?.({ to: 'b', by: 'name' }, 'a', context)).rejects.toThrow(Unreadable)
})

test('if the status is unreadable, the configuration names the node', async () => {
  const access = Object.assign(new Consoles(), { printed: '>>>Nodes\n{ "Node": ["192.168.255.221 nfs-2"] }\n' })
  const { signal } = new AbortController()
  expect(await addressedAs(access, 'a', 'b', signal)).toEqual({ address: '192.168.255.221', name: 'nfs-2' })
})
