// The owner of an address is identified by its MAC address.
import { expect, test } from 'vitest'
import { ownerOf } from '../../../harness/host/neighbours.ts'

const head = 'IP address       HW type     Flags       HW address            Mask     Device\n'
const entry = (address: string, card: string, flags = '0x2') =>
  `${address}       0x1         ${flags}         ${card}     *        br-1\n`
const nodes = { '10.1.0.5': 'primary-node', '10.1.0.10': 'secondary-node' }
const [first, second] = ['02:42:0a:01:00:05', '02:42:0a:01:00:0a']

test('the node whose card answers for the address has it; one without power keeps its own', () => {
  const both = head + entry('10.1.0.5', first) + entry('10.1.0.10', second)
  expect(ownerOf('10.1.0.12', nodes, both)).toBeUndefined()
  expect(ownerOf('10.1.0.12', nodes, both + entry('10.1.0.12', second))).toBe('secondary-node')
  const dead = head + entry('10.1.0.5', '00:00:00:00:00:00', '0x0') + entry('10.1.0.12', first)
  expect(ownerOf('10.1.0.12', nodes, dead)).toBe('primary-node')
})

test('a router is not a node', () => {
  expect(ownerOf('10.1.0.12', nodes, head + entry('10.1.0.12', '02:42:0a:01:00:01'))).toBeUndefined()
  expect(ownerOf('10.1.0.12', nodes, '')).toBeUndefined()
})
