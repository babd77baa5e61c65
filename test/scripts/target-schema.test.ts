// The JSON Schema of target files describes every key as people write it.
import { expect, test } from 'vitest'
import { targetJsonSchema } from '../../scripts/target-schema.ts'

const schema = targetJsonSchema()
const { generic } = schema.definitions

function partsOf(part, pointer) {
  if (typeof part !== 'object') return []
  return [[pointer, part], ...Object.entries(part).flatMap(([key, below]) => partsOf(below, `${pointer}/${key}`))]
}
const parts = new Map(partsOf(schema.definitions, '#/definitions'))

test('every key has a description', () => {
  const keys = [...parts].filter(([pointer, key]) => /\/properties\/[^/]+$/.test(pointer) && !key.deprecated)
  expect(keys.length).toBeGreaterThan(400)
  expect(
    keys.filter(([, key]) => !key.description).map(([pointer]) => pointer),
    'add .describe()',
  ).toEqual([])
})

test('every reference resolves', () => {
  expect([...parts.values()].filter(({ $ref }) => $ref && !parts.has($ref))).toEqual([])
})

test('an old name is valid, but is not suggested', () => {
  expect(generic.properties.doors).toEqual({
    allOf: [{ $ref: '#/definitions/generic/properties/endpoints' }],
    deprecated: true,
    description: 'This is the old name of `endpoints`.',
    doNotSuggest: true,
  })
  expect(generic.allOf).toEqual([{ if: { required: ['doors'] }, else: { required: ['endpoints'] } }])
})

test.each([
  ['outage', '40s', true],
  ['outage', '1min 30s', true],
  ['outage', '40', false],
  ['outage', '2GiB', false],
  ['diskGrowth', '1.5 GiB', true],
  ['minWriteRate', '3/s', true],
])('%s: %s is valid: %s', (limit, amount, isValid) => {
  expect(new RegExp(generic.properties.limits.properties[limit].pattern, 'u').test(amount)).toBe(isValid)
})

test('nothing depends on the folder in which it was generated', () => {
  expect(JSON.stringify(schema)).not.toContain(JSON.stringify(process.cwd()))
})
