// A preset's data directory gets a disk only where that hides nothing.
import { expect, test } from 'vitest'
import { servicesIn } from '../../../../app/targets/compose/project.ts'
import { withDirectoriesAmong } from '../../../../app/targets/presets/data-directories.ts'
import type { Target } from '../../../../harness/target/target.ts'

test.for<[string, string, string[]?]>([
  ["volumes: ['b:/data:rw']", '{}', ['/data']],
  ['volumes: [/data]', '{}', ['/data']],
  ['volumes: [{ type: volume, source: b, target: /data }]', '{ name: haywire_b }', ['/data']],
  ['volumes: []', '{}'],
  ["volumes: ['/srv:/data:rw']", '{}'],
  ['volumes: [{ type: bind, source: /srv, target: /data }]', '{}'],
  ["volumes: ['a:/data']", '{}'],
  ["volumes: ['b:/data', '/srv:/data/log']", '{}'],
  ["volumes: ['b:/data'], scale: 2", '{}'],
  ["volumes: ['b:/data'], volumes_from: [a]", '{}'],
  ["volumes: ['b:/data']", '{ external: true }'],
  ["volumes: ['b:/data']", '{ name: kept }'],
  ["volumes: ['b:/data']", '{ driver_opts: { device: /srv } }'],
])('a node with %s, where b is %s', ([service, volume, expected]) => {
  const config = `name: haywire
services: { a: { volumes: ['a:/data'] }, b: { ${service} } }
volumes: { a: {}, b: ${volume} }`
  const nodes = [{ container: { service: 'a' } }, { container: { service: 'b' } }]
  const target = { compose: 'compose.yml', nodes } as unknown as Target
  expect(withDirectoriesAmong(['/db', '/data'], target, servicesIn(config, '/')).dataDirectories).toEqual(expected)
})
