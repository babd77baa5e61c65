// Each selector on a broken cluster: what holds, what fails, and what cannot be known.
import { describe, expect, test } from 'vitest'
import { expectationOf } from '../../../harness/sources/conditions.ts'
import { checkOf, judged, said } from './judged.ts'
import * as byName from './outputs.ts'

const outputs = { ...byName }
const [yes, no, unknown] = [true, false, null]

const answers = {
  json: [
    [`json: '$.gateways[?@.name=="$HAYWIRE_PRIMARY"].state', oneOf: [online, syncing]`, yes],
    [`json: '$.gateways[*].state', equals: online`, no],
    [`json: '$.gateways[?@.name=="n3"].state', noneOf: offline`, no],
    [`json: '$.gateways[*].lag', number: at most 1`, unknown],
    [`json: '$.gateways[*].lag', number: at most 1, count: at most 2`, unknown],
    [`json: '$.gateways[*].lag', equals: 0.0, count: 1`, yes],
    [`json: '$.gateways[*].stat', count: 0`, unknown],
    [`json: '$.gateways[?@.State=="offline"]', count: 0`, unknown],
    [`json: '$.gateways[?@.state=="Offline"]', count: 0`, unknown],
    [`json: '$.gateways[?@.lag=="0"]', count: 0`, unknown],
    [`json: '$.gateways[?@.state=="failed"]', count: 0`, yes],
    [`json: '$.alarms[*].severity', noneOf: critical`, yes],
    [`json: '$.alarms[*].severity', equals: info`, no],
    [`json: '$.alarms[?@.id==1].severity', noneOf: critical`, no],
    [`json: '$.alerts[*]', count: 0`, unknown],
    [`json: '$.leader[*]', count: 0`, unknown],
    [`json: $..severity, count: 0`, unknown],
    [`json: '$..[?@.severity]', count: 0`, unknown],
    [`json: '$..[?@.state=="failed"]', count: 0`, yes],
    [`json: '$..[?@.state=="failed"]', count: 1`, no],
    [`json: '$..[?@.status=="failed"]', count: 0`, unknown],
    [`json: $.tags, count: 1`, unknown],
    [`json: $.tags, noneOf: down`, unknown],
    [`json: $.alarms, equals: '[]'`, yes],
    [`json: $.id, equals: '18446744073709551614'`, no],
    [`json: $.id, equals: '18446744073709551615'`, yes],
    [`json: $.ok, equals: true`, yes],
    [`json: $.ok, equals: true, absent: offline`, no],
    [`json: $.ok, equals: false, expect: online`, no],
    [`json: $.leader, equals: $HAYWIRE_PRIMARY`, no],
    [`json: $.leader, noneOf: n2`, unknown],
    [`json: $.ok`, unknown],
    [`xpath: //ok, equals: true`, unknown],
  ],
  xml: [
    [`xpath: '//node[@name="$HAYWIRE_PRIMARY"]/@online', equals: true`, yes],
    [`xpath: //node/@online, equals: true`, no],
    [`xpath: '//resource[@id="vip"]/node/@name', equals: $HAYWIRE_PRIMARY`, no],
    [`xpath: '//resource[@id="db"]/node/@name', equals: $HAYWIRE_PRIMARY`, yes],
    [`xpath: //resource/node/@name, equals: n1`, unknown],
    [`xpath: '//nodes/node[2]/@name', equals: n2`, yes],
    [`xpath: '//resource[@role="Failed"]', count: 0`, yes],
    [`xpath: '//resource[@role="stopped"]', count: 0`, unknown],
    [`xpath: //failures/failure/@op, noneOf: start`, yes],
    [`xpath: //fault, count: 0`, unknown],
    [`xpath: '//node[@onlin="false"]', count: 0`, unknown],
    [`xpath: '//node[@online=false]', count: 0`, unknown],
    [`xpath: '//node[contains(@onlin, "f")]', count: 0`, unknown],
    [`xpath: '//resources/node[@online="false"]', count: 0`, unknown],
    [`xpath: 'count(//node[@onlin="false"])', equals: 0`, unknown],
    [`xpath: '//node[@name="n3" and @online="false"]', count: 0`, yes],
    [`xpath: '//failures/failure[@op="start"]', count: 0`, yes],
    [`xpath: /status/alarms/alarm, count: 0`, unknown],
    [`xpath: 'count(/status/alarms/alarm)', equals: 0`, unknown],
    [`xpath: /status/alarms/alarm, count: 1`, no],
    [`xpath: /status/alarms, count: 0`, yes],
    [`xpath: /status/failures/failure/op, count: 0`, yes],
    [`xpath: 'count(//fault)', equals: 0`, unknown],
    [`xpath: 'string(//fault)', equals: ''`, unknown],
    [`xpath: 'count(//resource[@role="Failed"])', equals: 0`, yes],
    [`xpath: 'count(//nodes/node)', equals: 2`, yes],
    [`xpath: //nodes/node/@onlin, noneOf: false`, unknown],
    [`xpath: '//x:version', equals: '1.1'`, no],
    [`json: $.nodes, count: 0`, unknown],
  ],
  metrics: [
    [`metric: up, equals: 1`, no],
    [`metric: 'up{node="n1"}', equals: 1.0`, yes],
    [`metric: 'up{node=~"n[13]", job="a b"}', equals: 1, count: 2`, no],
    [`metric: 'up{node!="n1"}', equals: 0`, yes],
    [`metric: 'up{node="n3"}', noneOf: 0`, no],
    [`metric: 'up{nod="n1"}', count: 0`, unknown],
    [`metric: lag, number: at most 1000`, no],
    [`metric: ratio, number: at most 1`, unknown],
    [`metric: errors, count: 0`, yes],
    [`metric: u, count: 0`, unknown],
  ],
  interfaces: [
    [`cell: { row: eth0, column: link }, equals: up`, yes],
    [`cell: { row: eth0, column: Link }, equals: UP`, no],
    [`cell: { row: ha2, column: Link }, noneOf: down`, no],
    [`cell: { row: HA1, column: Link }, equals: up`, unknown],
    [`cell: { row: ha1, column: State }, equals: up`, unknown],
    [`cell: { row: ha1, column: 3 }, equals: up`, no],
    [`cell: { column: Link }, noneOf: DOWN`, no],
    [`cell: { column: Link }, equals: up, ignore: ^ha1`, yes],
    [`cell: { column: Link }, noneOf: down, only: '^(Interface|ha2)'`, no],
    [`cell: { row: { Link: down } }, count: 0`, no],
    [`cell: { row: { Link: Down } }, count: 0`, unknown],
    [`cell: { row: { Admin: down } }, count: 0`, yes],
    [`cell: { row: { Admin: [up, idle] } }, count: at least 2`, yes],
    [`cell: { row: ha2 }, count: 0`, unknown],
    [`cell: { table: Ports, column: Admin }, equals: up`, unknown],
  ],
  members: [
    [`cell: { row: { Role: Replica }, column: State }, equals: streaming`, no],
    [`cell: { row: { Role: Leader }, column: Member }, equals: $HAYWIRE_PRIMARY`, yes],
    [`cell: { row: { State: streaming } }, count: 2`, no],
    [`cell: { column: TL }, number: at least 4`, unknown],
    [`cell: { column: TL }, noneOf: '3'`, unknown],
    [`cell: { column: State }, noneOf: failed`, unknown],
  ],
  resources: [[`cell: { row: vip, column: 3 }, equals: Started $HAYWIRE_PRIMARY`, no]],
  sections: [
    [`field: [Local, State], equals: Active`, no],
    [`field: State, oneOf: [Active, Standby]`, no],
    [`field: [Peer, State], equals: Standby`, yes],
    [`field: [Witness, State], count: 0`, unknown],
    [`field: Role, noneOf: down`, unknown],
    [`field: Last_Error, equals: ''`, yes],
    [`field: Lag, extract: '(\\d+) ms', number: at most 500`, unknown],
    [`field: State, extract: '^(Standby)', equals: Standby`, unknown],
    [`field: Lag, number: at most 5000 ms`, unknown],
    [`field: [Local, Lag], number: at most 5000 ms`, yes],
  ],
}

describe.each(Object.keys(answers))('%s', name => {
  test.for(answers[name])('%s gives %s', ([keys, answer]) => {
    expect(judged(keys, outputs[name]).answer).toBe(answer)
  })
})

test.for([
  [`equals: streaming, count: 2`, 'streaming\nstreaming\n', yes],
  [`equals: streaming`, 'streaming\ncatchup\n', no],
  [`equals: t`, '', no],
  [`field: Health, noneOf: [WARN, ERR]`, 'Health: HEALTH_WARN', unknown],
  [`field: Link, noneOf: down`, 'Link: link-down', unknown],
  [`cell: { row: { State: FAILED } }, count: 0`, 'Name  State\nn1    SYNC_FAILED', unknown],
  [`count: 0`, '', unknown],
  [`noneOf: down`, 'Permission denied', unknown],
  [`noneOf: down`, { text: 'Das geht gerade nicht', lacksExitCode: true }, unknown],
  [`extract: 'Promoted: \\[ (.*) \\]', equals: $HAYWIRE_PRIMARY`, '* Promoted: [ n1 n2 ]', no],
  [`equals: '2001:db8::10'`, '2001:0db8:0::10', yes],
  [`equals: '2001:db8::10'`, '2001:db8::10:1', no],
  [`json: $.ok, equals: true`, { text: '{"ok":true}', failure: 'answered 503' }, no],
  [`json: $.ok, equals: true`, { text: '{"ok":true}', failure: 'timed out', timedOut: true }, unknown],
  [`json: $.ok, equals: true`, '{"ok":true', unknown],
  [`json: $..ok, equals: true`, `${'['.repeat(9000)}${']'.repeat(9000)}`, unknown],
  [`json: $.state, equals: up`, '{"state":"down","st\\u0061te" : "up"}', unknown],
  [`json: $.state, equals: up`, '{"state":"up","state":"down","state":"up"}', unknown],
  [`json: '$[?@.up==false]', count: 0`, '{"node":{"up":false},"node":{"up":true}}', unknown],
  [`json: '$[?@.up==false]', count: 0`, '[{"up":true},{"up":false,"up":true}]', unknown],
  [`json: $..up, equals: true`, '{"a":{"up":true},"b":{"up":false},"b":0}', unknown],
  [`json: $.a, equals: '{"up":true}'`, '{"a":{"up":false,"up":true}}', unknown],
  [`json: '$[*].up', equals: true`, '[{"name":"n1","up":true,"link":1,"link":2},{"up":true}]', yes],
  [`json: '$[0].up', equals: true`, '[{"up":true,"note":"\\"up\\":,{"},{"up":false,"up":true}]', yes],
  [`json: $.up, equals: true`, '{"a":{"length":1,"length":2},"a":[],"up":true}', yes],
  [`json: $.note, equals: Access denied`, '{"note":"Access denied"}', yes],
  [`xpath: //node/@name, equals: n1`, '<status><node name="n1"/>', unknown],
  [`xpath: '//td[@id="role"]', equals: a b`, { text: '', markup: '<table><td id=role>a <b>b</b><td>c' }, yes],
  [`field: Error, equals: none`, { text: 'Error: none', complaint: 'Error: none', failure: 'printed an error' }, yes],
  [`field: Role, equals: a`, { text: 'Role: a\nError: stale', complaint: 'Error: stale', failure: 'x' }, unknown],
  [`field: Role, equals: a`, { text: 'Role: a', incomplete: 'is still loading' }, yes],
  [`field: Link, equals: up`, { text: 'Link: up\nLink: up', incomplete: 'is still loading' }, unknown],
  [`cell: { column: Admin }, equals: up`, { text: outputs.interfaces, incomplete: 'is still loading' }, unknown],
])('%s on %j gives %s', ([keys, output, answer]) => {
  expect(judged(keys, output).answer).toBe(answer)
})

test.for([
  [`cell: { row: ha1, column: Link }, equals: up`, 'interfaces', 'no: showed Link of ha1: down, expected up'],
  [`cell: { row: ha2, column: Link }, equals: up`, 'interfaces', 'no: showed no row ha2, only "eth0", "ha1"'],
  [`json: '$.gateways[*].state', equals: online`, 'json', 'no: showed state of n2: offline, expected online'],
  [`json: $.password, equals: x`, 'json', 'no: showed $.password: …, expected x'],
  [`xpath: //node/@online, equals: true`, 'xml', 'no: showed online of node n2: false, expected true'],
  [`extract: 'Lag:\\s+(\\S+)', equals: 0`, 'sections', 'no: showed Lag: 1,250, expected 0'],
  [`metric: up, noneOf: 0`, 'metrics', 'no: showed up{node="n2",job="a b"}: 0, expected not 0'],
  [`field: [Peer, State], equals: Standby`, 'sections', 'yes: showed State under Peer: Standby'],
  [
    `cell: { row: Leader, column: State }, equals: running`,
    'members',
    'unknown: showed no row Leader, but one like it: if you mean that, write row: { Role: "Leader" }',
  ],
])('%s names the value and its place', ([keys, name, sentence]) => {
  expect(said(keys, outputs[name])).toBe(sentence)
})

test('a repeated key does not hide a mistake in the path', () => {
  expect(said('json: $.stat, equals: up', '{"c":1,"c":2,"state":"up"}')).toContain('but "c", "state"')
})

test.for([
  `json: $.id, equals: a`,
  `json: $.ok, equals: a, ignore: '^}'`,
  `xpath: //ok, equals: a`,
  `metric: up, equals: 1`,
  `cell: { column: Role }, equals: a`,
  `extract: 'Role: (.*)', equals: a`,
  `equals: a`,
])('%s quotes no part of a long secret', keys => {
  const token = 'tulip801'.repeat(30)
  const { answer, problem } = judged(keys, `{"id":"${token}"\n}`, { secrets: [token] })
  expect([answer === true, problem]).toEqual([false, expect.not.stringContaining('tulip801')])
})

test('what a page has masked is not quoted', () => {
  const page = { text: 'SNMP tulip801', masked: 'SNMP …', layout: { tables: [], fields: [] } }
  expect(said(`field: Role, equals: a`, page)).toBe('unknown: showed no field "Role", but "SNMP …"')
})

test.for([
  [`field: [Peer, State], equals: Active`, no],
  [`field: [Local, State], equals: Active`, unknown],
  [`field: [Local, State], oneOf: [Active, Active (degraded)]`, yes],
  [`field: [Local, State], equals: Active, noneOf: Active (degraded)`, no],
  [`field: [Peer, State], equals: Active, noneOf: Stopped`, unknown],
  [`field: State, equals: Standby`, unknown],
  [`field: Role, equals: Active`, unknown],
  [`field: Role, equals: Active, absent: Standby`, no],
  [`field: [Peer, State], equals: Standby, absent: degraded`, unknown],
])('as a role, %s gives %s', ([keys, answer]) => {
  expect(judged(keys, outputs.sections, { isRole: true }).answer).toBe(answer)
})

test.for([
  [`json: '$.n[?@.name=="$HAYWIRE_VALUE_X"].on'`, JSON.stringify({ n: [{ name: 'a', on: 1 }] }), '"||@.name=="a'],
  [`xpath: '//n[@name="$HAYWIRE_VALUE_X"]/@on'`, '<r><n name="a" on="1"/></r>', '" or @name="a'],
  [`metric: 'up{name="$HAYWIRE_VALUE_X"}'`, 'up{name="a",job="b"} 1', 'a",job="b'],
])('a remembered value stays text in %s', ([keys, output, value]) => {
  const answerWith = text => judged(`${keys}, equals: 1`, output, { place: { variables: { HAYWIRE_VALUE_X: text } } })
  expect([answerWith('a').answer, answerWith(value).answer]).toEqual([yes, no])
})

test.for([
  [`cell: { row: ha1, column: Link }, equals: up`, 'Link of ha1: equal to up'],
  [`json: $.a, oneOf: [b, $HAYWIRE_PRIMARY], count: 2`, '$.a: one of b, <the primary> and 2 in all'],
  [`field: Role, noneOf: a, expect: b`, 'Role: none of a and "b"'],
  [`extract: 'Active\\s+server \\((\\S+)\\)', equals: a`, 'Active server: equal to a'],
  [`extract: 'a|b (c)', equals: a`, 'each match of a|b (c): equal to a'],
  [`expect: up`, '"up"'],
])('reports describe %s', ([keys, words]) => {
  expect(expectationOf(checkOf(keys))).toBe(words)
})

test.for([
  [`json: $..s`, rows => JSON.stringify(rows.map(name => ({ name, s: 'up' })))],
  [`xpath: /r/n/@s`, rows => `<r>${rows.map(name => `<n name="${name}" s="up"/>`).join('')}</r>`],
  [`metric: s`, rows => rows.map(name => `s{n="${name}"} 1`).join('\n')],
  [`cell: { column: S }`, rows => `Name   S\n${rows.map(name => `${name.padEnd(7)}up`).join('\n')}`],
  [`field: S`, rows => rows.map(name => `N: ${name}\nS: up\n`).join('\n')],
])('the time of %s grows linearly', ([selector, outputOf]) => {
  const cpuFor = length => {
    const output = outputOf(Array.from({ length }, (_, index) => `n${index}`))
    const before = process.threadCpuUsage()
    expect(judged(`${selector}, oneOf: [up, 1], count: ${length}`, output).answer).toBe(yes)
    return process.threadCpuUsage(before).user
  }
  // A quadratic time would grow 64 times.
  expect(cpuFor(8000) / Math.max(cpuFor(1000), 5000)).toBeLessThan(32)
})
