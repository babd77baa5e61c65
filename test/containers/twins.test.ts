// The definitions of the twins are consistent.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { allTwins } from '../../containers/index.ts'
import { defectsOn } from '../../containers/twin-defects.ts'
import { addressIn } from '../../containers/twin-lab.ts'
import { describedTarget } from '../../containers/twin-up.ts'

const variants = allTwins.flatMap(twin =>
  Object.entries(twin.demonstrations).map(([name, demonstration]) => ({
    twin,
    system: twin.system,
    name,
    demonstration,
  })),
)

test.each(variants)('$system, variant $name: all addresses are distinct', ({ demonstration }) => {
  for (const { gateway = 1, hosts } of Object.values(demonstration.networks)) {
    const others = Object.entries(hosts).filter(([name]) => name !== 'gateway')
    const numbers = [gateway, ...others.map(([, host]) => host)]
    expect(new Set(numbers).size).toBe(numbers.length)
    expect(numbers.every(number => number >= 1 && number <= 254)).toBe(true)
  }
})

test.each(variants)('$system, variant $name: it can be planned before it is up', each => {
  const target = describedTarget(each.twin, each.name)
  expect(target.system).toBe(each.system)
  expect(target.twin).toBe(true)
  expect(target.nodes.map(({ name }) => name)).toEqual(each.demonstration.nodes)
})

test.each(allTwins)('$system: its image can be built', ({ folder }) => {
  expect(existsSync(join(folder, 'Dockerfile'))).toBe(true)
})

test('an address is found by who has it, on the first network unless another is named', () => {
  const networks = { public: { hosts: { a: 5, VIP: 12 } }, heartbeat: { hosts: { a: 4 } } }
  const address = addressIn({ nodes: ['a'], networks }, { public: '10.77.0.0/24', heartbeat: '10.77.1.0/24' })
  expect([address('a'), address('VIP'), address('a', 'heartbeat')]).toEqual(['10.77.0.5', '10.77.0.12', '10.77.1.4'])
  expect(() => address('VIP', 'heartbeat')).toThrow("the twin's network heartbeat has no address for VIP")
})

test('a defect is planted on the nodes that it names, at the time that it names', () => {
  const defect = (name: string, nodes: 'all' | string[], when: 'before-start' | 'formed') => ({
    name,
    dir: '',
    nodes,
    when,
  })
  const defects = [
    defect('everywhere', 'all', 'before-start'),
    defect('on-b', ['b'], 'before-start'),
    defect('late', ['a'], 'formed'),
  ]
  const names = (node: string, when: 'before-start' | 'formed') =>
    defectsOn(node, defects, when).map(({ name }) => name)
  expect([names('a', 'before-start'), names('b', 'before-start'), names('a', 'formed'), names('b', 'formed')]).toEqual([
    ['everywhere'],
    ['everywhere', 'on-b'],
    ['late'],
    [],
  ])
})
