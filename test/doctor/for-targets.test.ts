// `haywire doctor --target` requires only what the cluster needs.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { needsOfTargets } from '../../app/cli/doctor/for-targets.ts'

const ofInterest = ['container engine', 'Chromium', 'ssh', 'virsh']
const required = (target: string): string[] =>
  needsOfTargets([target], { vm: false }).flatMap(({ name, without }) => (without === undefined ? name : []))

test.each([
  ['ssm-twin', ['container engine', 'Chromium']],
  ['keepalived', ['container engine', 'ssh']],
  ['drbd', ['container engine', 'ssh', 'virsh']],
  ['examples/compose/target.yaml', ['container engine']],
])('%s requires %j', (target, names) => {
  expect(required(target).filter(name => ofInterest.includes(name))).toEqual(names)
})

test.each([
  [{}, ['Node 24']],
  [{ checks: { status: { page: 'http://NODE/', expect: ['OK'] } } }, ['Node 24', 'Chromium']],
])('a cluster that is reached by SSH, with %j, requires %j', (more, names) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const file = join(folder.path, 'target.yaml')
  const nodes = ['127.0.0.2', '127.0.0.3'].map((host, index) => ({
    name: `node-${index}`,
    addresses: { public: host },
    ssh: {
      host,
      port: 22,
      user: 'root',
      password: 'env:PASSWORD',
      hostKey: `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`,
    },
  }))
  const keys = { endpoints: { web: 'http://NODE/' }, onNodes: { isPrimary: 'true' }, ...more }
  writeFileSync(file, JSON.stringify({ name: 'pair', system: 'described', nodes, ...keys }))
  expect(required(file)).toEqual(names)
})
