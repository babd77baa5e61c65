// Labelled fields, and the sections that contain them.
import { expect, test } from 'vitest'
import { field, fields } from './read.ts'

test.for<[string, ...string[]]>([
  ['State: Active (degraded)', 'State=Active (degraded)'],
  ['State      : ok, but lagging', 'State=ok, but lagging'],
  ['State = up', 'State=up'],
  ['ActiveState=active', 'ActiveState=active'],
  ['role:master\r', 'role=master'],
  ['os:Linux 6.1 x86_64', 'os=Linux 6.1 x86_64'],
  ['Link Status:up', 'Link Status=up'],
  ['Redundancy Mode.......... SSO enabled', 'Redundancy Mode=SSO enabled'],
  ['Peer . . . . . . : up', 'Peer=up'],
  ['状态：正常', '状态=正常'],
  ['Quorum provider   corosync vote', 'Quorum provider=corosync vote'],
  ['zk_server_state\tleader', 'zk_server_state=leader'],
  ['| wsrep_ready | ON |', 'wsrep_ready=ON'],
  ['sync_state | async', 'sync_state=async'],
  ['Last_Error:', 'Last_Error='],
  ['Last_Error: error connecting: timeout', 'Last_Error=error connecting: timeout'],
  ['last_error:no route: timeout', 'last_error=no route: timeout'],
  ['Since: Sun 2027-01-03 01:00:00 UTC; 2h ago', 'Since=Sun 2027-01-03 01:00:00 UTC; 2h ago'],
  ['Address: fe80::1', 'Address=fe80::1'],
  ['master_host:fe80::1', 'master_host=fe80::1'],
  ['Leader: https://a:2379/x?y=1', 'Leader=https://a:2379/x?y=1'],
  ['Uptime   10:20:30', 'Uptime=10:20:30'],
  ['  * Promoted: [ a b ]', 'Promoted=[ a b ]'],
  ['Local: Active, Peer: Standby', 'Local=Active', 'Peer=Standby'],
  ['Local: Active    Peer: Not present', 'Local=Active', 'Peer=Not present'],
  ['State: ok, but lagging: 5 s', 'State=ok, but lagging: 5 s', 'but lagging=5 s'],
  ['State: ok (peer: down, Link: down)', 'State=ok (peer: down, Link: down)'],
  ['role:Primary disk:UpToDate', 'role=Primary', 'disk=UpToDate'],
  ['state=ok but slow lag=5', 'state=ok but slow', 'lag=5'],
  ['slave0:ip=10.0.0.2,state=online', 'slave0=ip=10.0.0.2,state=online', 'ip=10.0.0.2', 'state=online'],
  ['r0 role:Primary', 'role=Primary'],
  ['Error: first line\n       second line\nLag: 0', 'Error=first line second line', 'Lag=0'],
  ['Gtid_Set: a1:1-5,\nb2:1-3\nLag: 0', 'Gtid_Set=a1:1-5, b2:1-3', 'Lag=0'],
  ['Running Nodes:\n  a\n  b', 'Running Nodes=a b'],
  ['State: up\n  since a failure', 'State=?'],
  ['Failed Actions:\n  * vip: not running', 'Failed Actions=?', 'vip=not running'],
  ['Errors:\ndisk full', 'Errors=?'],
  ['Errors:\n\n  disk full', 'Errors=?'],
  ['Errors:\nrouter#', 'Errors='],
  ['health: WARN\n        Degraded: 1/3', 'health=WARN Degraded: 1/3', 'Degraded=1/3'],
  ['wsrep_evs_delayed\t', 'wsrep_evs_delayed='],
  ['10:20:30 started'],
  ['fe80::1'],
  ['https://a/b'],
])('%j', ([text, ...read]) => {
  expect(fields(text)).toEqual(read)
})

test('labels that are aligned on the right are not inside each other', () => {
  const text = `
*************************** 1. row ***************************
             Slave_IO_Running: Yes
                Last_IO_Error:
                   Last_Errno: 0
*************************** 2. row ***************************
             Slave_IO_Running: Connecting
                Last_IO_Error: error connecting to master 'r@a:3306' - retry-time: 60  retries: 1
                   Last_Errno: 2003`
  expect(field(text, 'Slave_IO_Running')).toEqual(['Yes', 'Connecting'])
  expect(field(text, '1. row', 'Last_IO_Error')).toEqual([''])
  expect(field(text, '2. row', 'Last_IO_Error')).toEqual([
    "error connecting to master 'r@a:3306' - retry-time: 60 retries: 1",
  ])
})

test.for([
  { name: 'indentation', text: 'Group 1:\n  Local:\n    State: a\n  Peer:\n    State: b', path: ['Peer'] },
  { name: 'indentation after an empty line', text: 'Local\n\n  State: a\n\nPeer\n\n  State: b', path: ['Peer'] },
  { name: 'brackets', text: '[local]\nState = a\n\n[peer]\n\nState = b', path: ['peer'] },
  { name: 'a number sign', text: '# Peer\r\nState:b\r\n\r\n# Local\r\nState:a', path: ['Peer'] },
  { name: 'an underline', text: 'Peer\n----\nId: 1\n\nState: b\n\nLocal\n-----\nState: a', path: ['Peer'] },
  { name: 'a colon', text: 'Peer:\nId: 1\nState: b\nLocal:\nState: a', path: ['Peer'] },
  { name: 'a record', text: '-[ RECORD 1 ]--\nState | a\n-[ RECORD 2 ]--\nState | b', path: ['RECORD 2'] },
  { name: 'a block', text: 'State: a\n\nSlave: eth1\nState: b\n\nSlave: eth2\nState: c', path: ['Slave: eth1'] },
  { name: 'a repeated label', text: 'Count: 2\nName: x\nState: b\nName: y\nState: c', path: ['Name: x'] },
  { name: 'a leading label', text: 'peer0:id=1,State=a\npeer1:id=2,State=b', path: ['peer1'] },
])('a section by $name', ({ text, path }) => {
  expect(field(text, ...path, 'State')).toEqual(['b'])
})

test('the leading word of a line of pairs names it and the lines below it', () => {
  const text = `
r0 role:Primary
  disk:UpToDate
  beta role:Secondary
    peer-disk:UpToDate

r1 role:Secondary
  disk:Inconsistent
  beta connection:Connecting`
  expect(field(text, 'r1', 'disk')).toEqual(['Inconsistent'])
  expect(field(text, 'r0', 'beta', 'role')).toEqual(['Secondary'])
  expect(field(text, 'r0', 'beta', 'peer-disk')).toEqual(['UpToDate'])
  expect(field(text, 'role')).toEqual(['Primary', 'Secondary', 'Secondary'])
})
