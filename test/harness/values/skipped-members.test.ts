// A member that is in the output, but lacks the value or shows it in another way, never lets a read pass.
import { expect, test } from 'vitest'
import { judged, said } from './judged.ts'

const pod = (name, ...types) => ({ metadata: { name }, conditions: types.map(type => ({ type, status: 'True' })) })
const pods = (...types) => JSON.stringify({ items: [pod('db-0', 'Scheduled', 'Ready'), pod('db-1', ...types)] })
const ready = `json: '$.items[*].conditions[?@.type=="Ready"].status'`
const members = second =>
  JSON.stringify([
    { name: 'a', role: 'replica', lag: 0 },
    { name: 'b', ...second },
  ])
const xml = second => `<pods><pod name="a" up="1"><is type="Ready" ok="1"/></pod><pod name="b" ${second}</pod></pods>`
const [goodPod, drbd] = [
  'up="1"><is type="Ready" ok="1"/>',
  'r0 role:Primary\n  disk:Ok\n  bob role:Secondary\n    peer-disk:Ok\n',
]
const table = role => `Name  Role            State\na     Replica         streaming\nb     ${role.padEnd(16)}streaming`

test.for([
  [`${ready}, equals: 'True'`, pods('Ready'), pods('Scheduled'), 'of db-1'],
  [`${ready}, noneOf: 'False'`, pods('Ready'), pods(), 'of db-1'],
  [`json: '$.items[*].conditions[*].status', equals: 'True'`, pods('Ready'), pods(), 'of db-1'],
  [`json: '$[?@.role=="replica"].lag', equals: 0`, members({ role: 'leader' }), members({}), '`@.role &&`'],
  [`json: '$[?@.role=="replica"].lag', equals: 0`, members({ role: 'x' }), members({ role: 'Replica' }), 'of b'],
  [`json: '$[?@.lag>5]', count: 0`, members({ lag: 1 }), members({ lag: null }), 'of b'],
  [`json: '$[?@.role=="replica" && @.lag>5]', count: 0`, members({ role: 'x' }), members({ role: 'replica' }), 'of b'],
  [`json: '$[*].lag', noneOf: 9`, members({ lag: 1 }), members({ lag: 'unknown' }), 'lag of b'],
  [`xpath: '//pod/is[@type="Ready"]/@ok', equals: 1`, xml(goodPod), xml('><is type="New" ok="0"/>'), 'in pod b'],
  [`xpath: '//pod[@up="0"]', count: 0`, xml(goodPod), xml('>'), 'no @up in pod b'],
  [
    `cell: { row: { Role: Replica }, column: State }, equals: streaming`,
    table('Leader'),
    table('Replica (down)'),
    'row b',
  ],
  [`field: peer-disk, equals: Ok`, `${drbd}  eve role:Secondary\n    peer-disk:Ok`, `${drbd}  eve link:Lost`, '"eve"'],
  [`field: Link, equals: up`, 'ha1\n  Link: up\nha2\n  Link: up', 'ha1\n  Link: up\nha2\n! Link: down', '"! Link"'],
  [`field: Link, equals: up`, 'ha1\n  Link: up\nFans\n  Speed: 3', 'ha1\n  Link: up\nha2\n  unplugged', '"ha2"'],
  [
    `field: Link, equals: up`,
    'Name: a\nLink: up\nName: b\nLink: up',
    'Name: a\nLink: up\nName: b\nError: x',
    'Name: b',
  ],
  [`field: Lag, equals: 0`, '[a]\nUp: 1\nLag: 0\n[all]\nSize: 2', '[a]\nUp: 1\nLag: 0\n[b]\nUp: 0', '"b"'],
  [
    `field: state, equals: up`,
    'a: state=up, lag=0\nb: state=up, lag=0',
    'a: state=up, lag=0\nb: lost, state=off',
    '"b"',
  ],
  [`field: state, equals: up`, 's0:ip=a,state=up\ns1:ip=b,state=up', 's0:ip=a,state=up\ns1:connecting', '"s1"'],
  [`extract: 'Lag: (\\d+)', equals: 0`, 'Lag: 0\nLag: 0', 'Lag: 0\nLag:', '"Lag:"'],
  [`extract: 'Lag: (\\d+)', number: at most 5`, 'Lag: 0\nLag: 1', 'Lag: 0\nLag: NaN', '"Lag:"'],
  [`extract: '(\\d+) ms behind', equals: 0`, '0 ms behind', '0 ms behind\nNaN ms behind', '"ms behind"'],
  [`metric: 'up{job="db"}', equals: 1`, 'up{job="db"} 1\nup{job="x"} 0', 'up{job="db"} 1\nup{job="DB"} 0', 'DB'],
])('%s holds on %j, and is unknown on %j', ([keys, healthy, broken, name]) => {
  expect(said(keys, healthy)).toMatch(/^yes/)
  expect(said(keys, broken)).toMatch(new RegExp(`^unknown: .*${RegExp.escape(name)}`))
})

test.for([
  [`${ready}, equals: 'True', count: 1`, pods('Scheduled')],
  [`json: '$.items[*].conditions[*].status', noneOf: 'False'`, pods()],
  [`json: '$[?@.lag && @.lag>5]', count: 0`, members({})],
  [`xpath: '//pod[@up][@up="0"]', count: 0`, xml('>')],
  [`field: [bob, peer-disk], equals: Ok`, `${drbd}  eve link:Lost`],
  [`field: disk, equals: Ok`, `${drbd}  eve link:Lost`],
  [`field: State, equals: up`, 'State: up\nPeer State: down'],
  [`field: Leader, equals: a`, 'Status: ok\nLeader: a\nNodes:\n  Status: up'],
])('%s says what it is about, and holds', ([keys, output]) => {
  expect(said(keys, output)).toMatch(/^yes/)
})

test('the rest of a wrapped name is no row with a wrong value', () => {
  const resources = rest =>
    `Resource       Node  Status\nShare of the   a     Online\n${rest}\nAddress        a     Online`
  const answerTo = (rest, keys = '') =>
    judged(`cell: { column: Status }, equals: Online, ${keys}`, resources(rest)).answer
  expect([answerTo('second site'), answerTo('second site', 'ignore: ^second'), answerTo('Disk           a')]).toEqual([
    null,
    true,
    false,
  ])
})

test("the word that leads a line of pairs tells its fields from a peer's", () => {
  expect(said('field: r0 role, equals: Primary', drbd)).toBe('yes: showed role: Primary')
})

const big = '[{"id":10276657743932975437,"s":"error 42","lag":18446744073709551615},{"id":1,"s":"A_FAILED","lag":0}]'

test.for([
  [`json: '$[?search(@.s,"error \\\\d+")]', count: 0`, big, false],
  [`json: '$[?match(@.s,"\\\\w+_FAILED")]', count: 0`, big, false],
  [`json: '$[?match(@.s,"\\\\d+")]', count: 0`, big, true],
  [`json: '$[?match(@.s,"(?i)ERROR.*")]', count: 0`, big, null],
  [`json: '$[?match(@.z,"error.*")]', count: 0`, big, null],
  [`json: '$[?length(@.z)>0]', count: 0`, big, null],
  [`json: '$[?@.id==10276657743932975437]', count: 0`, big, null],
  [`json: '$[?@.id!=10276657743932975437]', count: 2`, big, null],
  [`json: '$[?@.id=="10276657743932975437"]', count: 1`, big, true],
  [`json: '$[?@.id==2]', count: 0`, big, true],
  [`json: '$[?@.lag>0]', count: 0`, big, null],
  [`metric: 'alerts{severity="critical"}', count: 0`, 'alerts{severity="Critical"} 1', null],
  [`metric: 'e{msg=~".*fail.*"}', count: 0`, 'e{msg="sync fail\\nretry"} 1', false],
  [`metric: 'up{job=~"[[:alpha:]]+\\-1"}', count: 0`, 'up{job="db-1"} 1', false],
  [`metric: 'up{job=~"\\Adb"}', count: 0`, 'up{job="db"} 1', null],
  [`metric: up, noneOf: 0`, 'up NaN', null],
  [`metric: id, equals: '9007199254740993'`, 'id 9007199254740992', false],
  [`metric: id, number: at least 9007199254740993`, 'id 9007199254740992', null],
  [`metric: 'h_bucket{le="1"}', equals: 3`, 'h_bucket{le="1.0"} 3\nh_bucket{le="+Inf"} 4', true],
  [`metric: n, number: [at least 0.0005, at most 12345678]`, 'n{a="1"} 1.2345678E7\nn{a="2"} 5.0E-4', true],
  [`metric: 'up{"a.b"="c"}', equals: 1`, 'up{"a.b"="c"} 1\t1700000000', true],
  [`metric: '{"db.up", a="c"}', equals: 1`, '{"db.up",a="c"} 1\n{"db.up",a="d"} 0', true],
])('%s on %s gives %s', ([keys, output, answer]) => {
  expect(judged(keys, output).answer).toBe(answer)
})
