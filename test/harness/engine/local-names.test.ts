import { expect, test } from 'vitest'
import { withLocalNames } from '../../../harness/engine/attached/local-names.ts'

const noForwarding = { dns_opt: ['ndots:1'], dns_search: ['.'] }

test('every service gets the settings, beside those of the override', () => {
  const files = [{ services: { a: {} } }, { services: { b: null } }, {}]
  expect(withLocalNames(files, { services: { a: { volumes: ['/x:/data'] } } })).toEqual({
    services: { a: { ...noForwarding, volumes: ['/x:/data'] }, b: noForwarding },
  })
})

test.for([{ dns: '10.0.0.53' }, { dns_search: 'lab' }, { network_mode: 'host' }])(
  'a service keeps %o from any of its files',
  own => {
    expect(withLocalNames([{ services: { a: {} } }, { services: { a: own } }])).toBeUndefined()
  },
)
