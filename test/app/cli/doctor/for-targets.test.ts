// `haywire doctor --target` requires only what the cluster needs.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { needsOfTargets } from '../../../../app/cli/doctor/for-targets.ts'
import { describeExamined, examine, type Prerequisite } from '../../../../app/cli/doctor/need.ts'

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
  [{}, ['Node 26']],
  [{ checks: { status: { page: 'http://NODE/', expect: ['OK'] } } }, ['Node 26', 'Chromium']],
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

test('Compose is checked only for a target with a compose file', async () => {
  const composeOf = (target: string): Prerequisite[] =>
    needsOfTargets([target], { vm: false }).filter(({ name }) => name === 'Compose')
  expect(composeOf('keepalived')).toEqual([])
  vi.stubEnv('PATH', '/no/programs')
  onTestFinished(() => void vi.unstubAllEnvs())
  const examined = await Promise.all(composeOf('examples/compose/target.yaml').map(examine))
  expect(examined.map(one => describeExamined(one, { root: true, apt: true, family: 'ubuntu' }))).toEqual([
    expect.stringContaining('fix: apt-get install --no-install-recommends docker-compose-v2'),
  ])
})
