import { expect, test } from 'vitest'
import { rowsOf } from '../../../scripts/api-docs/target-keys.ts'

test('keys are found in lists, maps and alternative forms, once each and without old names', () => {
  const login = { properties: { port: { description: 'The port', default: 22 }, old: { deprecated: true } } }
  const properties = {
    nodes: { description: 'The nodes.', items: { anyOf: [{}, login, login] } },
    bmcs: { description: 'By node.', additionalProperties: login },
  }
  expect(rowsOf({ properties, required: ['nodes'] })).toEqual([
    ['`nodes`', 'Required. The nodes.'],
    ['`nodes[].port`', 'The port. Default: `22`.'],
    ['`bmcs`', 'By node.'],
    ['`bmcs.NAME.port`', 'The port. Default: `22`.'],
  ])
})
