// The fields of a list entry stay together, whatever the entry's number.
import { expect, test } from 'vitest'
import { listsIn } from '../../../../harness/systems/expressway/readings/console.ts'

test('settings with numbers are lists, with a line for each entry', () => {
  const settings = {
    'SystemUnit Name': 'exp1',
    'Registration DenyList 4 Pattern String': 'a@example.com',
    'Registration DenyList 4 Description': 'kept out',
    'Registration DenyList 7 Pattern String': 'hw-1',
    'Registration DenyList 7 Description': 'may be deleted',
    'Alternates 1 Address': '10.0.0.1',
    'DNS Server 1': '10.0.0.9',
  }
  expect(listsIn(Object.entries(settings).map(([path, value]) => ({ path, value })))).toEqual({
    'SystemUnit Name': 'exp1',
    'Registration DenyList':
      'Pattern String: a@example.com, Description: kept out\nPattern String: hw-1, Description: may be deleted',
    Alternates: 'Address: 10.0.0.1',
    'DNS Server': '10.0.0.9',
  })
})

test('a slot that a deletion has emptied is no entry, but an empty setting and a half-empty entry remain', () => {
  const settings = {
    'SystemUnit Name': '',
    'SIP Domain 1 Name': '',
    'Cluster AddressMapping 1 Fqdn': '',
    'Cluster AddressMapping 1 IpAddress': '',
    'Cluster AddressMapping 2 Fqdn': '',
    'Cluster AddressMapping 2 IpAddress': '10.0.0.2',
  }
  expect(listsIn(Object.entries(settings).map(([path, value]) => ({ path, value })))).toEqual({
    'SystemUnit Name': '',
    'Cluster AddressMapping': 'Fqdn: , IpAddress: 10.0.0.2',
  })
})
