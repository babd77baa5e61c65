// A new target file refers to a schema that an editor can find.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, expect, test, vi } from 'vitest'
import { schemaComment } from '../../../app/targets/schema-comment.ts'

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['lab.yaml', undefined, 'harness/target.schema.json'],
  ['targets/lab.yaml', undefined, '../harness/target.schema.json'],
  ['../lab.yaml', undefined, pathToFileURL(resolve('harness/target.schema.json')).href],
  ['targets/lab.yaml', 'node_modules/haywire/schema.json', '../node_modules/haywire/schema.json'],
  ['lab.yaml', '/opt/my tools/schema.json', 'file:///opt/my%20tools/schema.json'],
])("%s, with the host's schema at %s, refers to %s", (file, onHost, reference) => {
  vi.stubEnv('HAYWIRE_TARGET_SCHEMA', onHost)
  expect(schemaComment(file)).toBe(`# yaml-language-server: $schema=${reference}\n`)
})
