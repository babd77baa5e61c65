// Compose 1 gets a current compose file in a form that it reads, or the user learns what it cannot do.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { composeFiles } from '../../../harness/engine/attached/compose-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
afterAll(() => rmSync(folder, { recursive: true }))
const file = join(folder, 'c.yml')
for (const version of ['1.29.2', '2.26.1'])
  writeFileSync(join(folder, version), `#!/bin/sh\necho ${version}`, { mode: 0o755 })

function filesOf(text: string, version = '1.29.2') {
  writeFileSync(file, text)
  return composeFiles([join(folder, version)], [file])
}

test.for<[string, object]>([
  ['<<: *base, restart: no, develop: {}', { image: 'db', restart: 'no' }],
  [
    'environment: { A: true, B: yes, C: 12345678901234567891 }',
    { environment: { A: 'true', B: 'yes', C: '12345678901234567891' } },
  ],
  ['init: yes, environment: { A: 022, B: 1_000, C: "022" }', { init: true, environment: { A: 18, B: 1000, C: '022' } }],
  ['ports: [{ name: sql, host_ip: 127.0.0.1, published: "1", target: 2 }]', { ports: ['127.0.0.1:1:2/tcp'] }],
  ['env_file: [{ path: none, required: false }, { path: needed }]', { env_file: ['needed'] }],
  ['build: { target: db }', { build: { context: '.', target: 'db' } }],
  ['configs: [main]', { volumes: [{ type: 'bind', source: `${folder}/db.conf`, target: '/main', read_only: true }] }],
  ['volumes: ["./a:/a", "b:/b"] }, next: { extends: db', { volumes: [`${folder}/./a:/a`, 'b:/b'] }],
])('%s', ([service, expected]) => {
  const head = 'name: lab\nx-base: &base { image: db }\nconfigs: { main: { file: db.conf } }'
  const files = filesOf(`${head}\nservices: { db: { ${service} } }`)
  const copy = files.options.at(-1)!
  const { name, services } = parse(readFileSync(copy, 'utf8'), { version: '1.1' })
  files[Symbol.dispose]()
  expect([name, services.db, files.options[1], existsSync(copy)]).toEqual([undefined, expected, folder, false])
})

test('a file that this Compose reads is not copied', () => {
  expect(filesOf('version: "3"\nservices: { db: { command: "$${A:+b}" } }').options).toEqual(['--file', file])
  expect(filesOf('name: lab\ninclude: [a.yml]', '2.26.1').options).toEqual(['--file', file])
})

test.for([
  ['include: [a.yml]', '`include`'],
  ['configs: { main: { content: a } }', '`configs.main.content`'],
  ['services: { db: { ports: !reset [] } }', '`!reset`'],
  ['services: { db: { image: "${A:-${B}}" } }', 'the nested or conditional value of `$A`'],
] as const)('%s is refused', ([text, feature]) => {
  expect(() => filesOf(text)).toThrow(`${file} uses ${feature}, which Compose 1 cannot do. Install Compose 2`)
})

test("the advice to change the file's version is replaced", () => {
  const output = "The Compose file 'c.yml' is invalid because:\nmodels\n\nYou might be seeing this error because"
  expect(filesOf('models: {}').explained(output)).toMatch(/\nmodels\nThis is Compose 1, .*Install Compose 2/)
})
