import { expect, test, vi } from 'vitest'
import { secretsOf } from '../../../harness/access/secrets.ts'

test('every secret of a target is known, whatever it is for', () => {
  vi.stubEnv('PASSWORD', 'of the administrator')
  vi.stubEnv('SECRET', 'of the API client')
  const target = {
    web: { password: 'env:PASSWORD', ca: 'file:/nowhere' },
    api: { client: { id: 'env:ID', secret: 'env:SECRET' } },
  }
  expect(secretsOf(target as never)).toEqual(['of the administrator', 'of the API client'])
  vi.unstubAllEnvs()
})
