// The published JSON Schemas are those that the zod schemas give.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { jsonSchemas } from '../../scripts/schemas.ts'

test.each(Object.entries(jsonSchemas))('%s is up to date', (path, schema) => {
  expect(JSON.parse(readFileSync(path, 'utf8')), 'run `npm run schemas`').toEqual(schema)
})
