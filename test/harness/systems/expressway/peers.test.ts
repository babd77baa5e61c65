// Parses what the peers' consoles, XML and logs report.
import { expect, test } from 'vitest'
import { productLog } from '../../../../harness/systems/expressway/logs.ts'
import { parseXStatus } from '../../../../harness/systems/expressway/parse/xstatus.ts'
import { clusterAlarms, inTouchBy, nodeAt, peersIn } from '../../../../harness/systems/expressway/peers.ts'
import { alarmsInXml } from '../../../../harness/systems/expressway/parse/xml.ts'
import { alarmsIn } from '../../../../harness/systems/expressway/parse/alarm-list.ts'

test('alarms by the console, however they are nested', () => {
  const flat = '*s Alarm 1: /\n    ID: "20006"\n*s/end\n*s Alarm 2: /\n    ID: "15015"\n*s/end\nOK\n'
  const nested = '*s Alarm: /\n    1:\n        ID: "20006"\n    2:\n        ID: "15015"\n*s/end\nOK\n'
  expect(alarmsIn(parseXStatus(flat))).toEqual(['15015', '20006'])
  expect(alarmsIn(parseXStatus(nested))).toEqual(['15015', '20006'])
  expect(alarmsIn(parseXStatus('*s Alarm: /\n*s/end\nOK\n'))).toEqual([])
  expect(() => alarmsIn(parseXStatus('*s Alarm 1: /\n    Name: "Lost"\n*s/end\nOK\n'))).toThrow(
    'expected an ID for each alarm',
  )
  expect(clusterAlarms(['15015', '20006'])).toEqual(['20006'])
})

test('alarms by XML', () => {
  expect(
    alarmsInXml('<Status><Alarm item="1"><ID item="1">20006</ID></Alarm><Alarm><ID>20004</ID></Alarm></Status>'),
  ).toEqual(['20004', '20006'])
  expect(alarmsInXml('<?xml version="1.0"?>\n<Status>\n  <Alarm item="1">\n  </Alarm>\n</Status>\n')).toEqual([])
  expect(() => alarmsInXml('<Status><Alarm><Name>Lost</Name></Alarm></Status>')).toThrow(
    'expected an ID for each alarm',
  )
})

test('a peer is recognized by its IPv6 address, however that is written', () => {
  const status = '*s Alternates: /\n  Peer 1:\n    Status: "Active"\n    Address: "[2001:DB8:0::15]:1719"\n*s/end\nOK\n'
  const target = { nodes: [{ name: 'expc01', addresses: { public: '2001:db8::15' } }], web: {} }
  expect(inTouchBy(peersIn(parseXStatus(status)), 'expc02', target)).toEqual({ expc01: true })
})

test('the state of each peer by its address', () => {
  const status = `*s Alternates: /
    Peer 1:
        Status: "Active"
        Address: "10.15.13.15"
    Peer 2:
        Status: "Failed"
        Cause: "No response from gatekeeper"
        Address: "10.15.13.16"
*s/end
OK
`
  expect(peersIn(parseXStatus(status))).toEqual({ '10.15.13.15': 'Active', '10.15.13.16': 'Failed' })
})

test('an address of a peer is its name with a domain, its name, or its own address', () => {
  const target = {
    nodes: [{ name: 'expc01', addresses: { public: '10.15.13.15' } }],
    web: { domain: 'apolo.local' },
  }
  expect(
    ['EXPC01.apolo.local', 'expc01', '10.15.13.15', 'expc02.apolo.local'].map(address => nodeAt(address, target)),
  ).toEqual(['expc01', 'expc01', 'expc01', undefined])
})

test('lines of the log', () => {
  const read = text => productLog.understand({ log: '/mnt/harddisk/log/messages', text, wallMs: null } as never)
  expect(
    read(
      '2020-08-12T14:57:43.524-05:00 expc01 alarm: Level="WARN" Event="Alarm Raised" Id="20006" UUID="0f96" UTCTime="2020-08-12 19:57:43,524"',
    ),
  ).toEqual({
    wallMs: Date.parse('2020-08-12T19:57:43.524Z'),
    program: 'alarm',
    pid: null,
    priority: 4,
    text: 'Level="WARN" Event="Alarm Raised" Id="20006"',
  })
  expect(
    read(
      '2020-08-12T14:57:43.354-05:00 expc01 UTCTime="2020-08-12 19:57:43,353" Module="developer.clusterdb.cdb" Level="ERROR" PID="<0.159.0>" Detail="Inconsistent Database"',
    ),
  ).toMatchObject({
    program: 'developer.clusterdb.cdb',
    priority: 3,
    text: expect.stringMatching(/^Module=.*Database"$/),
  })
  expect(read('    and more of it')).toEqual({ goesOn: '    and more of it' })
})

test('alarms that are known by the name of their block, or by an attribute', () => {
  expect(alarmsIn(parseXStatus('*s Alarm: /\n    Alarm 40049:\n        Status: "New"\n*s/end\nOK\n'))).toEqual([
    '40049',
  ])
  expect(
    alarmsInXml('<Status><Alarm item="1"><Alarm item="40049"><Status item="1">New</Status></Alarm></Alarm></Status>'),
  ).toEqual(['40049'])
})

test('connected peers are keyed by node name, however the cluster names them', () => {
  const target = {
    nodes: ['expc01', 'expc02', 'expc03'].map((name, index) => ({
      name,
      addresses: { public: `10.15.13.${15 + index}` },
    })),
    web: {},
  } as never
  const cluster =
    '*s Cluster: /\n    Name: "c.example"\n    Node 1:\n        Peer: "expc01"\n        State: "ThisSystem"\n    Node 2:\n        Peer: "expc02"\n        State: "Failed"\n*s/end\nOK\n'
  expect(inTouchBy(peersIn(parseXStatus(cluster)), 'expc01', target)).toEqual({ expc01: true, expc02: false })
  const alternates =
    '*s Alternates: /\n    Peer 2:\n        Status: "Active"\n        Address: "10.15.13.16:1719"\n*s/end\nOK\n'
  expect(inTouchBy(peersIn(parseXStatus(alternates)), 'expc01', target)).toEqual({ expc02: true })
  const page = {
    'b.example': "Active as b (Resolved 'b.example' as '10.15.13.17')",
    'a.example': 'This system',
    'c.example': 'Unknown',
  }
  expect(inTouchBy(page, 'expc01', target)).toEqual({ expc03: true, expc01: true, 'c.example': false })
})
