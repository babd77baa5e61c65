// A node's return is shown by a health check that can fail, and by its services.
import { expect, test } from 'vitest'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { generic } from '../../../../harness/systems/generic/system.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

function targetWith(onNodes: object): GenericTarget {
  const file = {
    name: 'lab',
    system: 'generic',
    nodes: [{ container: 'a' }],
    endpoints: { a: 'http://NODE/' },
    onNodes,
  }
  return readTargetText(Buffer.from(JSON.stringify(file)), 'lab.yaml') as GenericTarget
}

test.for([
  ['true', false],
  ['/bin/true # later', false],
  ['echo "ok; up"', false],
  ['exit 0', false],
  ['pidof db || true', false],
  ['pidof db && echo up || echo down', false],
  ['pidof db; :', false],
  ['pidof db', true],
  ['pidof db && echo ok', true],
  ['echo ping | nc localhost 1', true],
  ['pidof db || exit 1; echo ok', true],
  ['eval "$FUNCTIONS"; require_health; echo ok', true],
  ['pidof db || { echo down; false; }', true],
] as const)('%j is a health check: %s', ([healthCheck, counts]) => {
  expect(generic.nodeHealth?.lacks(targetWith({ healthCheck }), 'a')).toBe(
    counts
      ? undefined
      : '`onNodes.healthCheck` with a command that fails if the service is down, such as `pidof PROGRAM`',
  )
})

test("the node's state has the processes of its services", () => {
  const target = targetWith({ services: ['/usr/bin/patroni', 'etcd', 'mariadbd|mysqld'] })
  expect(generic.residue.running?.(target, 'a', ['patroni', 'mysqld'])).toEqual(['patroni', 'mariadbd|mysqld'])
})
