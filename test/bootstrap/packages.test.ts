import { describe, expect, test } from 'vitest'
import { whyStale } from '../../bootstrap/packages.mjs'

const lock = (packages: Record<string, unknown>): string =>
  JSON.stringify({ packages: { '': { name: 'haywire' }, ...packages } })
const zod = { version: '4.0.0', integrity: 'sha512-a' }

describe('npm ci is run', () => {
  test.each([
    ['when nothing is installed', lock({}), undefined, 'they are not installed yet'],
    ['when a package is missing', lock({ 'node_modules/zod': zod }), lock({}), 'zod 4.0.0 is missing'],
    [
      'when one is another version',
      lock({ 'node_modules/zod': zod }),
      lock({ 'node_modules/zod': { ...zod, version: '3.9.0' } }),
      'zod is 3.9.0, not 4.0.0 as in package-lock.json',
    ],
    [
      'when one within another is missing',
      lock({ 'node_modules/a/node_modules/zod': zod }),
      lock({}),
      'zod 4.0.0 is missing',
    ],
    [
      'when one is wanted no more',
      lock({}),
      lock({ 'node_modules/zod': zod }),
      'zod is no longer in package-lock.json',
    ],
    ['not when all are there', lock({ 'node_modules/zod': zod }), lock({ 'node_modules/zod': zod }), undefined],
    [
      'not for packages of other machines',
      lock({ 'node_modules/fsevents': { version: '2.0.0', optional: true } }),
      lock({}),
      undefined,
    ],
  ])('%s', (_, wanted, installed, why) => {
    expect(whyStale(wanted, installed)).toBe(why)
  })
})
