// Every preset that runs in containers has a valid case, whose target adds nothing that could hide a mistake.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { shippedPaths } from '../../../app/targets/presets/shipped.ts'
import { caseNames, readCase } from '../../../scripts/presets/cases.ts'
import { imagesOf } from '../../../scripts/presets/images.ts'

interface Service {
  image?: string
  extends?: object
}

test('only DRBD, which needs its own kernel, and zsha2, which cannot be had, have no case', () => {
  expect([...shippedPaths().keys()].filter(name => !caseNames().includes(name))).toEqual(['drbd', 'zsha2'])
})

test.for(caseNames())('%s goes through a power loss and a partition with the minimal target', name => {
  const { folder, runs } = readCase(name)
  // Nothing replaces the primary of a plain PostgreSQL.
  const role = name === 'postgres' ? 'standby' : 'primary'
  expect(runs).toMatchObject({
    'power-loss': { scenario: `any/${role}-power-loss`, target: 'target.yaml' },
    partition: { scenario: 'any/primary-partitioned', target: 'target.yaml' },
  })
  const hasClient = !['keepalived', 'pacemaker'].includes(name)
  // No preset can know a virtual address.
  const hasVip = !hasClient || name === 'mariadb'
  // The preset's service is a systemd unit, and the image has no systemd.
  const own = name === 'pacemaker' && { services: ['pacemakerd', 'corosync'] }
  expect(parse(readFileSync(join(folder, 'target.yaml'), 'utf8'))).toEqual({
    name: `contract-${name}`,
    extends: name,
    compose: 'docker-compose.yml',
    ...(hasClient && { workload: { prefix: 'hw' } }),
    ...(hasVip && { endpoints: expect.any(Object), onNodes: { env: expect.any(Object), ...own } }),
  })
})

test.for(caseNames())('every service of %s runs the chosen image, and by default the newest', name => {
  const { folder } = readCase(name)
  const images = globSync(join(folder, '*compose.yml')).flatMap(file => {
    const { services } = parse(readFileSync(file, 'utf8'), { merge: true }) as { services: Record<string, Service> }
    return Object.values(services).flatMap(service => (service.extends ? [] : [service.image]))
  })
  expect(new Set(images)).toEqual(new Set([`\${CONTRACT_IMAGE:-${imagesOf(readCase(name)).server}}`]))
})

test('only the oldest etcd may hold another election after a partition', () => {
  expect(readCase('etcd', 'newest').runs.partition?.mayFail).toEqual([])
  expect(readCase('etcd', 'oldest').runs.partition?.mayFail).toContain('no-needless-failover')
})

test.for([
  { name: 'postgres', client: 'haywire/contract-postgres:oldest' },
  { name: 'etcd', client: 'haywire/contract-etcd:oldest-client' },
])('a named image replaces the servers of $name, but not its client', ({ name, client }) => {
  expect(imagesOf(readCase(name, 'oldest'), 'theirs:1')).toEqual({ server: 'theirs:1', client })
})
