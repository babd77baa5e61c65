// Two readings of the local accounts: what counts as lost, and what proves nothing.
import { expect, test } from 'vitest'
import {
  compareInventories,
  nothingToCompare,
  type AccountInventory,
} from '../../../../../../harness/systems/ssm/expectations/licensing/inventory.ts'

const [early, late] = ['2021-Jun-20 18:39:00', '2021-Jul-01 08:00:00']
const instance = (name: string, lastContact = early) => ({ name, productType: 'UCL', lastContact, alerts: '' })
const licence = (inUse: number, purchased = 5) => ({
  license: 'Enhanced',
  billing: 'Prepaid',
  purchased,
  inUse,
  balance: purchased - inUse,
  alerts: '',
})
const lab: AccountInventory = {
  name: 'Lab',
  status: 'Active',
  synchronized: early,
  instances: [instance('cucmpub'), instance('pi37')],
  licences: [licence(3)],
}
const reported = [instance('cucmpub', late), instance('pi37')]

test.each<[string, Partial<AccountInventory>, lost: string[], doubts: string[]]>([
  ['nothing changed', {}, [], []],
  ['another order', { instances: lab.instances.toReversed() }, [], []],
  ['later times', { instances: reported, synchronized: late }, [], []],
  ['an instance is gone', { instances: [instance('pi37')] }, ['the instance cucmpub is not listed'], []],
  [
    'an instance is doubled',
    { instances: [...lab.instances, instance('pi37')] },
    ['the instance pi37 was listed 1 times and is 2 times'],
    [],
  ],
  [
    'a last contact is gone',
    { instances: [instance('cucmpub', '--'), instance('pi37')] },
    [`the last contact of cucmpub was ${early} and is --`],
    [],
  ],
  ['the synchronization is gone', { synchronized: '--' }, [`the last synchronization was ${early} and is --`], []],
  ['the account is inactive', { status: 'Inactive' }, ['its status was Active and is Inactive'], []],
  ['usage is lost', { licences: [licence(0)] }, ['Enhanced: 3 in use before, 0 now'], []],
  ['usage is counted twice', { licences: [licence(3), licence(3, 0)] }, ['Enhanced: 3 in use before, 6 now'], []],
  [
    'usage changed after a product reported',
    { licences: [licence(0)], instances: reported },
    [],
    ['Enhanced: 3 in use before, 0 now, but cucmpub reported meanwhile'],
  ],
  [
    'purchases are lost, which no report explains',
    { licences: [licence(3, 0)], instances: reported },
    ['Enhanced: 5 purchased before, 0 now'],
    [],
  ],
  [
    'purchases changed after a synchronization',
    { licences: [licence(3, 9)], synchronized: late },
    [],
    ['Enhanced: 5 purchased before, 9 now, but it synchronized meanwhile'],
  ],
])('%s', (_, change, lost, doubts) => {
  const named = (texts: string[]): string[] => texts.map(text => `Lab: ${text}`)
  expect(compareInventories([lab], [{ ...lab, ...change }])).toEqual({ lost: named(lost), doubts: named(doubts) })
})

test('an account is gone', () => {
  expect(compareInventories([lab], [])).toEqual({ lost: ['the account Lab is not listed'], doubts: [] })
})

test.each([
  ['no account', []],
  ['empty lists', [{ ...lab, instances: [], licences: [] }]],
  ['licences that nothing uses', [{ ...lab, licences: [licence(0)] }]],
])('%s prove nothing', (_, inventory) => {
  expect(compareInventories(inventory, inventory)).toEqual({ lost: [], doubts: [nothingToCompare] })
})

test('a time in an unknown format is a doubt only if it has changed, and hides no loss', () => {
  const before = { ...lab, synchronized: '20/06/2021 18:39' }
  expect(compareInventories([before], [before])).toEqual({ lost: [], doubts: [] })
  expect(compareInventories([before], [{ ...lab, synchronized: '01/07/2021 08:00', licences: [licence(0)] }])).toEqual({
    lost: ['Lab: Enhanced: 3 in use before, 0 now'],
    doubts: [
      'Lab: the last synchronization was 20/06/2021 18:39 and is 01/07/2021 08:00, in a format that Haywire does not know',
    ],
  })
})
