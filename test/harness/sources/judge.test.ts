// What the judge says about an output, and which values it compares.
import { expect, test } from 'vitest'
import { htmlText } from '../../../harness/access/http/html-text.ts'
import { judge } from '../../../harness/sources/judge.ts'
import { namedCheck } from '../../../harness/sources/keys.ts'
import { comparedWith, withValue } from '../../../harness/sources/values.ts'

const asked = { place: { variables: { HAYWIRE_VALUE_BEFORE: '500' } }, target: { nodes: [] } }
const outputOf = output => (typeof output === 'string' ? { text: output } : output)
const judged = (output, source, purpose = {}) =>
  judge(namedCheck.parse(source), outputOf(output), { ...asked, ...purpose })

test.for([
  ['partition with quorum', 'quorum', true],
  ['no quorum', 'quorum', false],
  ['partition WITHOUT quorum', 'quorum', false],
  ['is not currently running', 'running', false],
  ['is not\nhealthy', 'healthy', false],
  ['{"healthy": false}', 'healthy', false],
  ['{"healthy": true}', 'healthy', null],
  ['Synchronized: no', 'Synchronized', false],
  ['Synchronized....... No', 'Synchronized', false],
  ['Synchronized....... Yes', 'Synchronized', null],
  ['| Synchronized | No |', 'Synchronized', null],
  ['<ha><synced>false</synced></ha>', 'synced', false],
  ['<ha:synced id="1">\n 0\n</ha:synced>', 'synced', null],
  ['<synced>true</synced><held>no</held>', 'synced', true],
  ['<held>no</held>', '<held>no</held>', true],
  ['{"healthy":\n false}', 'healthy', null],
  ['{"healthy":[],"down":["a"]}', 'healthy', null],
  ['{"healthy":["a"],"down":[]}', 'healthy', null],
  [' synced \n--------\n f\n(1 row)', 'synced', null],
  [' synced \n--------\n t\n(1 row)', 'synced', null],
  ['healthy\nNo alarms', 'healthy', true],
  ['State: Active\nNo', 'Active', true],
  ['{"type":"Ready","status":"False"}', 'Ready', null],
  ['{\n "status": "Unknown",\n "type": "Ready"\n}', 'Ready', null],
  ['{"type":"DiskPressure","status":"False"},{"type":"Ready","status":"True"}', 'Ready', null],
  ['0/2 nodes healthy', 'healthy', null],
  ['0/0 nodes healthy', 'healthy', null],
  ['1 of 12 members are healthy', 'healthy', null],
  ['12/12 nodes healthy', 'healthy', true],
  ['10 nodes healthy', 'healthy', true],
  ['1 of 2 nodes active', '1 of 2 nodes active', true],
  ['0 healthy, 2 down', 'healthy', null],
  ['2 down, 0 healthy', 'healthy', null],
  ['10 healthy, 0 down', 'healthy', true],
  ['0/1 up', 'up', true],
  ['slot 0 Active', 'Active', true],
  ['in_sync=0', 'in_sync', null],
  ['Active: failed (Result: exit-code)', 'Active', null],
  ['Active (degraded)', 'Active', null],
  ['quorum lost', 'quorum', null],
  ['quorum lost', 'quorum lost', true],
  ['failed to become primary', 'primary', null],
  ['fw-1 Active No', 'Active', true],
  ['State: Active Failed: 0', 'Active', null],
  ['✘ In sync', 'In sync', false],
  ['Connected ✔ In sync ✘', 'In sync', null],
  ['✔ Connected ✘ Maintenance', '✔ Connected', true],
  ['1 out of 3 nodes', '3 nodes', false],
  ['13 of 3 nodes', '3 nodes', false],
  ['1/3 nodes', '3 nodes', false],
  ['12/12 nodes', '12 nodes', true],
  ['3 out of 3 nodes', '3 nodes', true],
  ['{"ok":true}', '"ok": true', true],
  ['port1 is up\nLogin failed: 0', 'up', true],
  ['Login failed: 1045', 'up', null],
  ['up\nLogins: 7\nLogin failed: 2', 'up', true],
  ['Login failed: 403', 'up', null],
  ['OK: no problems', 'OK', null],
  ['fw-1 No Active', 'Active', true],
  ['Seats: 50,000', 'Seats: 50', false],
  ['lag -1', '1', false],
  ['un\u200Bhealthy', 'healthy', false],
  ['connecte\u0301', 'connecté', true],
  ['Active controller is busy', 'Active', null],
  ['Permission denied', 'denied', true],
  ['could not change directory to "/root": Permission denied\nt', 'f', false],
])('%j, expect %j: %s', ([text, words, answer]) => {
  expect(judged(text, { expect: words }).answer).toBe(answer)
})

test.for([
  ['sync0 link-down', 'down', null],
  ['linkdown', 'down', null],
  ['SYNC_FAILED', 'FAILED', null],
  ['FAILED', 'FAIL', null],
  ['ha2 FAULT', 'fault', null],
  ['OutOfSync', 'out of sync', null],
  ['OFF\nLINE', 'OFFLINE', null],
  ['"ok":false', '"ok": false', false],
  ['dégradé', 'degrade', null],
  ['ha1 Failed', 'Failed, Down', null],
  ['HA \uFFFD\uFFFD', '故障', null],
  ['Links\nSystem is busy', 'down', null],
  ['default download Failover inactive', ['fault', 'down', 'FAIL', 'active'], true],
  ['node-10 192.0.2.100', ['node-1', '192.0.2.10'], true],
  ['[ ] Maintenance', '[x] Maintenance', true],
  ['Gi0/1 is up, line protocol is up', 'is up, line protocol is down', true],
])('%j, absent %j: %s', ([text, absent, answer]) => {
  expect(judged(text, { absent }).answer).toBe(answer)
})

test.for([
  ['3', 'at least 3', true],
  ['2', 'At least 3', false],
  ['3', 'more than 3', false],
  ['10', '<= 9', false],
  ['-4', ['at least -5', 'less than 0'], true],
  ['550', 'within 10 % of $HAYWIRE_VALUE_BEFORE', true],
  ['551', 'within 10% of 500', false],
  ['1.1', 'within 0.1 of 1', true],
  ['4,5 s', 'at most 5s', true],
  ['4 min', 'at most 5 s', null],
  ['1,200', 'at most 5', null],
  ['1,200,000', 'at most 5', false],
  ['3 of 5', 'at least 3', null],
  ['', 'at most 3', null],
])('%j, number %j: %s', ([text, number, answer]) => {
  expect(judged(text, { number }).answer).toBe(answer)
})

test.for([
  ['Local: Faulty\nPeer: Active', { extract: 'Local: (\\S+)', expect: 'Active' }, false],
  ['Local: Active\nPeer: Faulty', { extract: 'Local: (\\S+)', expect: 'Active', absent: 'Faulty' }, false],
  ['Lag: 1,250', { extract: 'Lag: (\\d+)', number: 'at most 5' }, null],
  ['Lag: 0:14:02', { extract: 'Lag: (\\d+)', number: 'at most 5' }, null],
  ['Lag: 1h 20m', { extract: 'Lag: (\\d+)', number: 'at most 5' }, null],
  ['Lag: 1 day, 2:03:04', { extract: 'Lag: (\\d+)', number: 'at most 5' }, null],
  ['Lag: 20 min 3 s', { extract: '(\\d+) s', number: 'at most 5' }, null],
  ['Lag: 0 min 3 s', { extract: '(\\d+) s', number: 'at most 5' }, true],
  ['Up 2 days, 3 hours', { extract: 'Up (\\d+)', number: 'at least 1' }, true],
  ['Up 2 days, 3 hours', { extract: '(\\d+) days', number: 'at most 5' }, true],
  ['Up 2 days, 3 users', { extract: '(\\d+) users', number: 'at most 5' }, true],
  ['Lag: 120', { extract: 'Lag.*(\\d+)', number: 'at most 5' }, null],
  ['Lag: 12.3 s', { extract: '(\\d+) s', number: 'at most 5' }, null],
  ['Free: -7', { extract: '(\\d+)', number: 'at least 5' }, null],
  ['Lag: 1.25', { extract: 'Lag: (\\d+)', number: 'at most 5' }, true],
  ['1,250', { extract: '^(\\d+),', number: 'at most 5' }, true],
  ['Version 8.1', { extract: 'Version (\\d+)', expect: '8' }, true],
  ['quorum lost', { expect: 'quorum', absent: 'OFFLINE' }, null],
  ['Active: failed', { expect: 'Active', absent: 'OFFLINE' }, null],
  ['0/2 nodes healthy', { expect: 'healthy', absent: 'down' }, null],
  ['2/2 nodes healthy', { expect: 'healthy', absent: 'down' }, true],
  ['Alarms: 0', { expect: 'Alarms', absent: 'CRITICAL' }, null],
  ['a lag 1\nb lag 9', { extract: 'lag (\\S+)', number: 'at most 5' }, false],
  ['a lag 1\nb lag 9', { only: '^a', extract: 'lag (\\S+)', number: 'at most 5' }, true],
  ['Errors: 0', { expect: 'Errors: 0', absent: 'Error' }, true],
  [{ text: 'Menu', incomplete: 'was still loading' }, { expect: 'seats' }, null],
  [{ text: 'Menu', incomplete: 'lacks data', serverError: true }, { expect: 'seats' }, false],
  [{ text: 'Log in', loginPage: 'Log in' }, { expect: 'Active' }, null],
])('%j, %j: %s', ([output, source, answer]) => {
  expect(judged(output, source).answer).toBe(answer)
})

test.for([
  ['<a class="tab active">Status</a><p>DOWN', { expect: 'active' }, false],
  ['<!-- up --><script>"up"</script><p hidden>up</p><select><option>down<option>up</select>', { expect: 'up' }, false],
  ['Link <select><option disabled>down<option>up</select>', { expect: 'Link up' }, true],
  ['Link <select><option>down<option selected>up</select>', { expect: 'Link up', absent: 'down' }, true],
  ['Sync enabled <input type=checkbox> (recommended)', { expect: 'Sync enabled' }, false],
  ['Alarms <input type=checkbox checked> Sync <input type=checkbox>', { expect: 'Sync' }, false],
  ['Alarms <input type=checkbox> Sync <input type=checkbox checked>', { expect: 'Sync' }, true],
  ['<dl><dt>healthy<dd>false</dl>', { expect: 'healthy' }, null],
  ['<dl><dt>State<dd>healthy<dt>Paused<dd>false</dl>', { expect: 'healthy' }, true],
  ['<table><tr><th>healthy<tr><td>false</table>', { expect: 'healthy' }, null],
  ['<title>502 Bad Gateway</title><h1>502 Bad Gateway</h1><p>nginx', { absent: 'down' }, null],
  ['<h1>404 Not Found', { absent: 'down' }, null],
  ['<p>503 service checks passed', { absent: 'down' }, true],
  ['<s>Active</s> Standby', { expect: 'Active' }, false],
  ['<i class="fa fa-times"></i> In sync', { expect: 'In sync' }, false],
  ['<button><i class="fa fa-times"></i></button> In sync', { expect: 'In sync' }, true],
  ['<tr><td>Peers<td><ul><li>east Active<li>west Failed</ul>', { only: 'west', expect: 'Active' }, false],
  ['<tr><td>Peers<td>east Active<br>west Failed', { only: 'west', expect: 'Peers west Failed' }, true],
  ['<p>not <b>healthy</b>', { expect: 'healthy' }, false],
  ['<p>R&amp;D <b>db</b>: up', { expect: 'R&D db: up' }, true],
  ['<table><tr><td>a<td>Active<tr><td>b<td>Failed</table>', { only: '^b', expect: 'Active' }, false],
  ['<table><tr><td><p>b</p><td>Active</table>', { only: '^b', expect: 'Active' }, true],
  ['<label><input type=checkbox> Sync enabled</label>', { expect: 'Sync enabled' }, false],
  ['<label><input type=checkbox> Sync enabled</label>', { expect: '[ ] Sync enabled' }, true],
  ['<label><input type=checkbox checked> Sync enabled</label>', { expect: 'Sync enabled' }, true],
])('the response %j, %j: %s', ([html, source, answer]) => {
  expect(judged(htmlText(html), source).answer).toBe(answer)
})

const valueOf = (output, source = {}) =>
  withValue({ ...judged(output, source, { isValue: true }), place: {} }, { source, redacted: text => text }, null)

test.for([
  [secret => ({ text: `Edition ${secret}`, masked: 'Edition …' }), {}],
  [secret => `password=${secret}`, { extract: '=(.*)' }],
])('masked values are compared as they are, and not shown', ([output, source]) => {
  const compared = secret => comparedWith(valueOf(output(secret), source), valueOf(output('tulip1'), source).found, {})
  expect([compared('tulip1').answer, compared('tulip2').answer]).toEqual([true, false])
  expect(compared('tulip2').problem).not.toContain('tulip')
})

test.for(['null', '<no value>', 'System is busy', '\uFFFD'])('%j is no value', text => {
  expect(valueOf(text)).toMatchObject({ answer: null })
})

test.for([
  ['base 50\nextra 20', {}, true],
  ['base 50\nextra 0', {}, null],
  ['base 50\nextra 0', { only: '^extra' }, false],
  ['base 50\nextra 0', { only: '^base' }, true],
  ['base 50,000\nextra 20', {}, null],
])('%j is compared by every match of `extract` in %j: %s', ([text, lines, answer]) => {
  const source = { extract: ' (\\d+)', ...lines }
  expect(comparedWith(valueOf(text, source), valueOf('base 50\nextra 20', source).found, {}).answer).toBe(answer)
})

test.for([
  ['Local: Active, Peer: Stopped', 'Local: Active', 'Stopped', null],
  ['Local: Stopped, Peer: Active', 'Local: Active', 'Stopped', false],
  ['Local: Standby, Peer: Active', 'Active', 'Local: Standby', false],
  ['Local: Active, Standby peer lost', 'Local: Active', 'Standby', null],
  ['Standby Leader', 'Leader', 'Standby', false],
  ['Role: replica', 'Role', 'replica', false],
  ['Active (degraded)', 'Active', undefined, true],
])('the role in %j, with expect %j and absent %j: %s', ([text, words, absent, answer]) => {
  expect(judged(text, { expect: words, absent }, { isRole: true }).answer).toBe(answer)
})

test.for([
  ['2001:0DB8:0:0:0:0:0:10', { expect: '2001:db8::10' }, true],
  ['via 2001:db8::10', { expect: 'via 2001:db8:0::0010' }, true],
  ['2001:db8:0:0:0:0:0:10:5432', { expect: '2001:db8::10' }, true],
  ['not 2001:db8:0::10', { expect: '2001:db8::10' }, false],
  ['2001:db8::1', { expect: '::1' }, false],
  ['2001:db8::10::', { expect: '2001:db8::1' }, false],
  ['2001:DB8::0010/64', { absent: '2001:db8::10' }, false],
  ['2001:db8::10:1/64', { absent: '2001:db8::10' }, true],
  ['2001:db8::10:443', { absent: '2001:db8::10' }, null],
  ['SHA1 50:06:01:60:3b:20:19:a4:77', { expect: '50:06:01:60:3b:20:19:a4' }, null],
  ['2001:db8::10 down\n2001:db8::10:1 up', { only: '$HAYWIRE_VALUE_VIP', expect: 'up' }, false],
  ['2001:db8::10 up\n2001:db8::10:1 down', { ignore: '$HAYWIRE_VALUE_VIP', absent: 'down' }, false],
])('an IPv6 address is matched whole, in any spelling: %j, %j: %s', ([text, source, answer]) => {
  expect(judged(text, source, { place: { variables: { HAYWIRE_VALUE_VIP: '2001:db8::10' } } }).answer).toBe(answer)
})
