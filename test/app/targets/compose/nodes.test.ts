// A target file gets its nodes from what Compose prints, and nodes that do not match the project are refused.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { requireNoOtherMember, requireServices } from '../../../../app/targets/compose/require-services.ts'
import { readTargetName, readTargetText } from '../../../../app/targets/target-file.ts'
import { probedEndpointsOf } from '../../../../harness/systems/generic/probed-endpoints.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'docker'), '#!/bin/sh\n[ "$2" = version ] || exec /bin/cat c.yml', { mode: 0o755 })
writeFileSync(
  join(folder, 'c.yml'),
  'services: { db: { image: db, scale: 2 }, web: { image: web, scale: 2, profiles: [all] }, lb: { image: lb } }',
)
beforeEach(() => {
  vi.stubEnv('PATH', folder).stubEnv('DOCKER_HOST', `unix://${folder}/none.sock`).stubEnv('COMPOSE_PROFILES', '')
  return () => void vi.unstubAllEnvs()
})

function read(keys = '', endpoint = "'tcp://NODE:80'") {
  const text = `name: lab\nsystem: generic\ncompose: c.yml\nendpoints: { db: ${endpoint} }\n${keys}`
  return readTargetText(Buffer.from(text), join(folder, 'target.yaml')) as GenericTarget
}

test('each replica is a node, and is probed at its own port', () => {
  expect(probedEndpointsOf(read('', "{ url: 'tcp://NODE:7001', ports: { db-2: 7002 } }"))).toMatchObject([
    { name: 'db', node: 'db-1', port: 7001 },
    { name: 'db', node: 'db-2', port: 7002 },
  ])
  expect(() => read('', "{ url: 'tcp://NODE:1', ports: { db-9: 2 } }")).toThrow('nodes that serve: db-1, db-2')
})

test('unclear nodes are refused with lines to copy, unless `recognize` settles it', () => {
  vi.stubEnv('COMPOSE_PROFILES', 'all')
  expect(() => read()).toThrow('\n  nodes: [{ service: db, replica: 1 }, { service: db, replica: 2 }]\n')
  expect(read('recognize: web').nodes.map(({ name }) => name)).toEqual(['web-1', 'web-2'])
  expect(() => read('recognize: "*("')).toThrow('must be a regular expression')
})

test.for([
  ['service: db-9', 'has no service db-9; it has: db, lb'],
  ['service: db', 'the service db has 2 containers'],
  ['service: db, replica: 3', 'the service db has no replica 3'],
])('the node { %s } is refused before anything starts', async ([node, why]) => {
  await expect(requireServices(read(`nodes: [{ ${node} }]`))).rejects.toThrow(why)
})

test('only a file without nodes needs Compose', async () => {
  vi.stubEnv('PATH', join(folder, 'empty'))
  await expect(requireServices(read('nodes: [{ service: lb }]'))).resolves.toBeUndefined()
  expect(() => read()).toThrow('Compose is needed to find the nodes')
})

test("`heal` gets the cluster's name without Compose", () => {
  vi.stubEnv('PATH', join(folder, 'empty'))
  writeFileSync(join(folder, 'lab.yaml'), 'name: lab\nsystem: generic\ncompose: c.yml')
  expect(readTargetName(join(folder, 'lab.yaml'))).toBe('lab')
})

test.for(['db', 'web'])('a running container of %s that the file does not start may be a node', extra => {
  const running = (...services: string[]) =>
    services.map(service => ({ State: 'running', Labels: { 'com.docker.compose.service': service } }))
  expect(() => requireNoOtherMember(read(), running('db', 'db', 'lb', 'lb'))).not.toThrow()
  expect(() => requireNoOtherMember(read(), running('db', 'db', extra))).toThrow(`runs a container of ${extra}`)
})
