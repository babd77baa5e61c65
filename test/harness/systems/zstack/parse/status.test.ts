// Parses `zsha status`. A section that was not printed is null, and invalid output is an error.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseRecordedStatus, parseStatus } from '../../../../../harness/systems/zstack/parse/status.ts'

const member = (address, status = 'alive') => ({
  node: address,
  address: `${address}:8301`,
  status,
  type: 'server',
  build: '0.7.2',
  protocol: '2',
  datacenter: 'dc1',
})

const healthy = {
  managementVm: [{ node: '192.168.255.205', state: 'running' }],
  lastStart: [],
  services: [
    { address: '192.168.255.205', name: 'nfs-1' },
    { address: '192.168.255.221', name: 'nfs-2' },
    { address: '192.168.255.183', name: 'nfs-3' },
  ],
  members: [member('192.168.255.205'), member('192.168.255.221'), member('192.168.255.183')],
  managementAddress: '172.20.198.3',
  publicAddress: '203.114.54.10',
  configuration: null,
  hostIo: 'done.',
}

describe('zsha status is understood', () => {
  test('of a healthy cluster', () => {
    expect(parseStatus(recorded('healthy'))).toEqual(healthy)
  })

  test('in short, with a colon before the names', () => {
    expect(parseStatus(recorded('short'))).toEqual({
      managementVm: [{ node: '172.20.14.215', state: 'running' }],
      lastStart: [],
      services: [
        { address: '172.20.13.239', name: 'nfs-1' },
        { address: '172.20.14.215', name: 'nfs-2' },
        { address: '172.20.14.251', name: 'nfs-3' },
      ],
      members: null,
      managementAddress: null,
      publicAddress: null,
      configuration: null,
      hostIo: null,
    })
  })

  test('with its configuration: comments are ignored, but // inside a string is kept', () => {
    const { configuration, ...rest } = parseStatus(recorded('status-conf'))
    expect(rest).toEqual({ ...healthy, configuration: undefined })
    expect(configuration).toMatchObject({ CPU: 4, MonAddrs: null, ImageFolder: 'nfs://storage/' })
    expect(Object.keys(configuration ?? {})).toHaveLength(11)
  })

  test('of two nodes that run the VM, which is for a check to judge', () => {
    const both = recorded('healthy').replace(' : running\n', ' : running\n192.168.255.221 : running\n')
    expect(parseStatus(both).managementVm).toEqual([
      { node: '192.168.255.205', state: 'running' },
      { node: '192.168.255.221', state: 'running' },
    ])
  })

  test('of a cluster that was stopped', () => {
    const stopped = recorded('healthy')
      .replace('192.168.255.205 : running\n', '')
      .replace(/(?:\S+ nfs-\d\n)+/, '')
    expect(parseStatus(stopped)).toEqual({ ...healthy, managementVm: [], services: [] })
  })

  test.each([
    'Error retrieving members: Get "http://127.0.0.1:8500/v1/agent/members": dial tcp 127.0.0.1:8500: connect: connection refused',
    'Error connecting to Consul agent: dial tcp 127.0.0.1:8400: getsockopt: connection refused',
  ])('of a node whose consul does not run: %s', said => {
    const alone = recorded('healthy').replace(/^Node .*\n(?:\S+ .* dc1 *\n)+/m, `${said}\n`)
    expect(parseStatus(alone)).toEqual({ ...healthy, members: [], errors: [said] })
  })

  test("with later consul's columns, a lost node, and a record of the last start", () => {
    const later = `
>>>MN-VM Running On
172.20.14.251 : running

>>>Last MN-VM Start Record
2026-11-20 14:24:59 start MN-VM on [172.20.14.251]

>>>ZStack HA Services Running On
172.20.14.251 : nfs-3

>>>Consul Members
Node   Address             Status  Type    Build      Protocol  DC   Partition  Segment
nfs-2  172.20.14.215:8301  failed  server  1.8.7+ent  2         dc1  default    <all>
nfs-3  172.20.14.251:8301  alive   server  1.8.7+ent  2         dc1  default    <all>

>>>Management Node IP
172.20.198.3@nfs-1, 172.20.200.3@nfs-2
`
    expect(parseStatus(later)).toMatchObject({
      lastStart: ['2026-11-20 14:24:59 start MN-VM on [172.20.14.251]'],
      members: [
        { node: 'nfs-2', address: '172.20.14.215:8301', status: 'failed', build: '1.8.7+ent', datacenter: 'dc1' },
        { node: 'nfs-3', address: '172.20.14.251:8301', status: 'alive', build: '1.8.7+ent', datacenter: 'dc1' },
      ],
      managementAddress: '172.20.198.3@nfs-1, 172.20.200.3@nfs-2',
      publicAddress: null,
    })
  })

  test('in the middle of a session', () => {
    const session = `Last login: Tue Sep  1 14:45:57 2020 from 192.168.255.1
[root@nfs-1 ~]# zsha start
Do for 192.168.255.205
${recorded('healthy')}You have new mail in /var/spool/mail/root
[root@nfs-1 ~]# ls /opt
smp
[root@nfs-1 ~]# exit
logout
Connection to 192.168.255.205 closed.
`
    expect(parseStatus(session)).toEqual(healthy)
  })
})

describe('zsha status is refused', () => {
  const text = recorded('healthy')

  test.each([
    [
      'of another command',
      '# zsha stop\nstart shutdown cluster\n',
      'line 1: expected >>>MN-VM Running On, but found none',
    ],
    [
      'that ends before a section',
      until('>>>ZStack'),
      'line 6: the transcript ends before >>>ZStack HA Services Running On',
    ],
    [
      'that ends after a heading',
      until('192.168.255.205 nfs'),
      'line 7: the transcript ends after ">>>ZStack HA Services Running On"',
    ],
    [
      'that ends between two members',
      until('192.168.255.221  192'),
      'line 14: the transcript ends after 1 of at least 3 members',
    ],
    [
      'that ends in a member',
      until('dc1\n\n'),
      'line 16: expected a member in 7 columns, not "192.168.255.183  192.168.255.183:8301  alive   server  0.7.2  2"',
    ],
    ['that ends in an address', until('.10\n'), 'line 22: expected an address, not "203.114.54"'],
    [
      'that ends in the configuration',
      recorded('status-conf').split('"IsMgmt"')[0],
      'line 52: the configuration is not valid JSON: Expected double-quoted property name',
    ],
    [
      'with an error among the services',
      text.replace('192.168.255.221 nfs-2', 'No leader'),
      'line 9: expected an address, not "No leader"',
    ],
    ['given twice', text + text, 'line 27: a second output begins with ">>>MN-VM Running On": give one at a time'],
  ])('%s', (_, transcript, message) => {
    expect(() => parseStatus(transcript)).toThrow(`not understood: ${message}`)
  })

  function until(end) {
    return text.slice(0, text.indexOf(end))
  }
})

describe('a recording that was cut off', () => {
  // A truncation cannot be detected if the text is complete or matches the output of an older version.
  test.each([
    ['healthy', ['203.114.54.10\n', '203.114.54.10\n\n', 'done.', 'done.\n']],
    ['status-conf', ['""\n}', '""\n}\n', '""\n}\n\n', 'done.', 'done.\n']],
    ['short', ['nfs-1\n', 'nfs-2', 'nfs-2\n', 'nfs-3', 'nfs-3\n']],
  ])('%s is understood only at these ends', (name, ends) => {
    const text = recorded(name)
    const understood = Array.from(text, (_, index) => text.slice(0, index + 1)).filter(isUnderstood)
    expect(understood).toEqual(
      ends.map(end => text.slice(0, text.indexOf(end, text.indexOf('>>>ZStack')) + end.length)),
    )
  })

  test.each([
    ['203.114.54.1', 'line 22: the transcript ends in "203.114.54.1"'],
    ['nfs-3\n', 'line 10: the transcript ends before >>>Consul Members'],
    ['172.20.198.3\n', 'line 19: the transcript ends before >>>Public Network IP'],
    ['O\ndon', 'line 25: the transcript ends in "don"'],
  ])('after %j says what may help', (end, message) => {
    const text = recorded('healthy')
    expect(() => parseRecordedStatus(text.slice(0, text.indexOf(end) + end.length))).toThrow(
      `not understood: ${message}; if it is complete, copy the next prompt, too`,
    )
  })

  test('is distinguished from complete output by the prompt that follows', () => {
    const early = recorded('healthy').split('\n>>>Consul')[0]
    expect(parseRecordedStatus(`${early}[root@nfs-1 ~]# `)).toEqual(parseStatus(early))
  })

  test('a partial prompt is not part of the output', () => {
    expect(isUnderstood(`${recorded('healthy')}[root@nf`)).toBe(false)
  })

  test('of a cluster that was stopped, and of a volume that fails, without the last line end', () => {
    const stopped = '>>>MN-VM Running On\n\n>>>Last MN-VM Start Record\n\n>>>ZStack HA Services Running On\n\n'
    expect(isUnderstood(stopped)).toBe(true)
    expect(parseRecordedStatus(recorded('healthy').replace('done.\n', 'dd: Input/output error'))).toMatchObject({
      hostIo: 'dd: Input/output error',
    })
  })

  function isUnderstood(transcript) {
    try {
      parseRecordedStatus(transcript)
      return true
    } catch {
      return false
    }
  }
})

function recorded(name) {
  return readFileSync(join(import.meta.dirname, 'transcripts', `${name}.txt`), 'utf8')
}

test('an error line, as printed without quorum, does not affect the rest of the status', () => {
  const error = 'Error querying Consul agent: Unexpected response code: 500 (No cluster leader)'
  expect(parseStatus(`${recorded('healthy')}${error}\n`)).toEqual({ ...healthy, errors: [error] })
  expect(parseStatus(recorded('healthy').replace('192.168.255.205 : running', error))).toEqual({
    ...healthy,
    managementVm: [],
    errors: [error],
  })
})
