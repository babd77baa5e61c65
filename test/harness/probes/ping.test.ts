// A ping endpoint, from the target file to the host's own `ping`.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { ping } from '../../../harness/probes/ping.ts'
import { endpointTrials } from '../../../harness/systems/generic/endpoint-trials.ts'
import { unprovableChecks } from '../../../harness/systems/generic/bare-endpoints.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'

const noPing = missingPrograms(['ping'])

afterEach(() => void vi.unstubAllEnvs())

function targetWith(endpoint: string): GenericTarget {
  const file = `name: lab\nsystem: generic\nnodes: [{ container: a }, { container: b }]\nendpoints:\n  vip: ${endpoint}`
  return readTargetText(Buffer.from(file), 'lab.yaml') as GenericTarget
}

test.skipIf(noPing)('an address that answers is served', async () => {
  const target = targetWith('ping://127.0.0.1')
  expect(await endpointTrials(target)[0]!.whyClosed()).toBeUndefined()
})

test.for([
  ['ping://192.0.2.10', 3],
  ['ping://gateway.test', 3],
  ['tcp://198.51.100.80:22', 3],
  ['ping://198.51.100.80', 0],
  ['http://192.0.2.10/', 0],
  ['{ url: "tcp://192.0.2.10:22", expect: SSH }', 0],
] as const)('if a node has 192.0.2.10, %s leaves %i checks without a pass', ([endpoint, count]) => {
  expect(unprovableChecks(targetWith(endpoint), ['192.0.2.10']).size).toBe(count)
})

test('a host without ping is told what to install', async () => {
  const [trial] = endpointTrials(targetWith('ping://127.0.0.1'))
  vi.stubEnv('PATH', import.meta.dirname)
  expect(await trial!.whyClosed()).toContain('ping is not installed. Install it on this host')
})

test.for([
  ['echo "1 packets transmitted, 0 received"; exit 1', { error: 'timeout' }],
  ['echo "From 192.0.2.1 icmp_seq=1 Destination Host Unreachable"; exit 1', { error: 'unreachable' }],
  ['kill $$', undefined],
] as const)('a ping that does `%s`', async ([script, outcome]) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ping-'))
  writeFileSync(join(folder.path, 'ping'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  vi.stubEnv('PATH', folder.path)
  expect(await ping('127.0.0.1')()).toEqual(outcome)
})

test.for([
  ['ping://-f', 'or ping://HOST'],
  ['ping://127.0.0.1:80', 'or ping://HOST'],
  ['{ url: "ping://127.0.0.1", expect: up }', 'does not apply to ping endpoints'],
  ['ping://127.0.0.1\nguarantees: [connections-survive]', '`connections-survive` needs an endpoint'],
] as const)('%s is refused', ([endpoint, why]) => {
  expect(() => targetWith(endpoint)).toThrow(why)
})
