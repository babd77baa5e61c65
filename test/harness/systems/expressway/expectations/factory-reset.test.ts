import { expect, test } from 'vitest'
import { keepsCertificates } from '../../../../../harness/systems/expressway/expectations/factory-reset.ts'

test.each([
  ['X8.11.4', true],
  ['X12.5.9', true],
  ['12.5', true],
  ['X12.6', false],
  ['X12.6.4', false],
  ['X14.2.5', false],
  [undefined, false],
  ['S42700', false],
])('a factory reset of %s leaves the certificates: %s', (version, keeps) => {
  expect(keepsCertificates(version)).toBe(keeps)
})
