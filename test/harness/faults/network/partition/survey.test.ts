// What a node says of its links, as a cut needs to know it.
import { expect, test } from 'vitest'
import { parseSurvey } from '../../../../../harness/faults/network/partition/survey.ts'

const addresses = `1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
2: eth0@if8    inet 10.10.10.5/24 brd 10.10.10.255 scope global eth0\\       valid_lft forever preferred_lft forever
2: eth0@if8    inet 10.10.10.12/24 brd 10.10.10.255 scope global secondary eth0\\       valid_lft forever preferred_lft forever
2: eth0@if8    inet6 fe80::42:aff:fe0a:a05/64 scope link \\       valid_lft forever preferred_lft forever
3: bond0    inet6 fe80::1/64 scope link \\       valid_lft forever preferred_lft forever
4: bond0.100@bond0    inet 169.254.0.1/30 brd 169.254.0.3 scope link bond0.100\\       valid_lft forever preferred_lft forever
`

test('the survey knows each link that has an address, by which of them we come, and who passes our packets on', () => {
  expect(
    parseSurvey(
      `ssh 172.16.0.9 50000 10.10.10.5 22\n${addresses}route 172.16.0.9 via 10.10.10.1 dev eth0 src 10.10.10.5 uid 0 \\    cache \nport bond0.100 br0\nport eth3 br0\ntable ip nat\ntable netdev haywire_a1b2\n`,
      'primary-node',
    ),
  ).toEqual({
    cuts: 1,
    ssh: { harness: '172.16.0.9', own: '10.10.10.5', port: 22 },
    nextHop: '10.10.10.1',
    sshDevice: 'eth0',
    devices: ['eth0', 'bond0.100'],
    deviceOf: new Map([
      ['10.10.10.5', 'eth0'],
      ['10.10.10.12', 'eth0'],
      ['169.254.0.1', 'bond0.100'],
    ]),
    cardsOf: new Map([['br0', ['bond0.100', 'eth3']]]),
  })
})

test('a node may be reached over IPv6', () => {
  expect(
    parseSurvey(
      `ssh 3fff::9 50000 3fff:1::5 22\n2: eth0    inet6 3fff:1::5/64 scope global \\       valid_lft forever preferred_lft forever\nroute 3fff::9 from :: via fe80::1 dev eth0 proto ra src 3fff:1::5 metric 100 pref medium\n`,
      'primary-node',
    ),
  ).toMatchObject({
    ssh: { harness: '3fff::9', own: '3fff:1::5', port: 22 },
    nextHop: 'fe80::1',
    sshDevice: 'eth0',
    deviceOf: new Map([['3fff:1::5', 'eth0']]),
  })
})

test.each([
  [
    'no SSH session',
    'ssh \n',
    'primary-node must be reached by SSH at one of its own addresses, so that the partition can spare that session; it reports: ssh ',
  ],
  [
    "SSH at its link's address",
    'ssh fe80::1%eth0 50000 fe80::2%eth0 22\n',
    'primary-node must be reached by SSH at one of its own addresses, so that the partition can spare that session; it reports: ssh fe80::1%eth0 50000 fe80::2%eth0 22',
  ],
  [
    'no route back',
    'ssh 172.16.0.9 50000 10.10.10.5 22\nroute \n',
    'primary-node reports no route to this host at 172.16.0.9: ssh 172.16.0.9 50000 10.10.10.5 22\nroute \n',
  ],
])('a node with %s is not cut: we could not heal it', (_how, text, message) => {
  expect(() => parseSurvey(text, 'primary-node')).toThrow(message)
})
