// A value is read from its own cell or section, and a message names the place that tells it from the others.
import { expect, test } from 'vitest'
import { said } from './judged.ts'

test('a field is named by the section that differs, and by a heading before a pair', () => {
  const redis = '# Replication\nslave0:ip=10.0.0.2,port=1,state=online\nslave1:ip=10.0.0.3,port=1,state=wait\n'
  expect(said('field: state, equals: online', redis)).toBe('no: showed state under slave1: wait, expected online')
  const side = (name: string, state: string): string => `  ${name}:\n    Version: 1\n    State: ${state}\n`
  const pair = `Group 1:\n${side('Local Information', 'active')}${side('Peer Information', 'passive')}`
  expect(said('field: [Local Information, State], equals: active', pair)).toBe(
    'yes: showed State under Local Information: active',
  )
})

test('a row whose first cell is shared is named by the cell that selects it', () => {
  const csv = '# pxname,svname,status\ncache,cache1,UP\ncache,cache3,UP\n'
  expect(said('cell: { row: { svname: cache3 }, column: status }, equals: UP', csv)).toBe(
    'yes: showed status of cache3: UP',
  )
})

test('a state with a padded second half is one cell', () => {
  const ospf = `Neighbor ID     Pri   State           Dead Time   Address         Interface
10.0.0.1          0   FULL/  -        00:00:32    10.0.1.1        Port-channel1
10.0.0.2          0   INIT/  -        00:00:33    10.0.2.1        Port-channel2`
  expect(said('cell: { column: State }, equals: FULL/ -', ospf)).toBe(
    'no: showed State of 10.0.0.2: INIT/ -, expected FULL/ -',
  )
})

const bgp = `Neighbor        V           AS MsgRcvd MsgSent   TblVer  InQ OutQ Up/Down  State/PfxRcd
10.0.0.1        4        65000 2746767 2396274 512185206    0    0 3w0d       558720
10.0.0.3        4        65002  695143  689871 512185203    0    0 1y10w           0
10.0.0.5        4        65004 26552304 14931352 512185206    0    0 19w5d      558720
10.0.0.10       4        65009 26930508  942614 512185203    0    0 1y10w     Idle (Admin)`

test('rows that long numbers have pushed are read if each has a value for each heading', () => {
  const keys = (row: string): string => `cell: { row: ${row}, column: State/PfxRcd }, equals: 558720`
  expect(said(keys('10.0.0.5'), bgp)).toMatch(/^yes/)
  expect(said(keys('10.0.0.10'), bgp)).toBe('no: showed State/PfxRcd of 10.0.0.10: Idle (Admin), expected 558720')
  expect(said(keys('10.0.0.5'), bgp.replace('19w5d', '     '))).toMatch(/^unknown.*use `extract`, or JSON output/)
})

test('two words that may be two cells are not counted as one value', () => {
  const heading = 'IKE Peer      Type  Dir   Rky  State      Encrypt Hash  Auth    Lifetime\n'
  const rows = [1, 2, 3].map(n => `${n} 209.165.200.22${n} User  Resp  No   AM_ACTIVE  3des    SHA   preshrd 86400\n`)
  expect(said('cell: { column: Type }, equals: User', heading + rows.join(''))).not.toMatch(/^no/)
})
