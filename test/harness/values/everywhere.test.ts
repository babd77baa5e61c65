// Exact reads in each place of a target file, and the mistakes that are refused with their line.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createServer as createTcpServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { observe } from '../../../harness/faults/custom/run.ts'
import { placesOf } from '../../../harness/sources/where.ts'
import { withSources } from '../../../harness/sources/with-sources.ts'
import { endpointTrials } from '../../../harness/systems/generic/endpoint-trials.ts'
import { lookAtItem } from '../../../harness/systems/generic/inspections/in-sync.ts'
import { sampledChecks } from '../../../harness/systems/generic/inspections/shown-primary.ts'
import { Sources } from '../../../harness/systems/generic/inspections/sources.ts'
import { askNode } from '../../../harness/systems/generic/on-nodes.ts'
import { targetFault } from '../../../harness/systems/generic/operations/faults.ts'
import { upstreamOf } from '../../../harness/systems/generic/replication/upstream.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'
import { calibrate, calibrationTrials } from '../../../harness/systems/generic/sampler/calibration.ts'

const web = 'endpoints: { web: "http://127.0.0.1/" }'

function targetWith(keys) {
  const nodes = [1, 2].map(n => `{ name: n${n}, ssh: root@127.0.0.${n}, addresses: { public: 127.0.0.${n} } }`)
  const text = `name: lab\nsystem: generic\nnodes: [${nodes.join(', ')}]\n${keys}`
  return readTargetText(Buffer.from(text), 'lab.yaml')
}

function accessWith(keys, endpoints = web) {
  const memory = new MemoryCluster({ root: localShell, target: targetWith(`${endpoints}\n${keys}`) })
  return Object.assign(memory, { readSource: withSources(memory).readSource })
}

const printing = (...lines) => `command: "printf '%s\\\\n' ${lines.map(line => `'${line}'`).join(' ')}"`

async function portOf(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return server.address().port
}

const whyClosed = endpoint => endpointTrials(targetWith(`endpoints: { web: { ${endpoint} } }`))[0].whyClosed()

test('an HTTP endpoint serves only with the right values, which may come late in its body', async () => {
  const server = createServer((_, response) => {
    response.write('[{"name":"db","state":"ok"},')
    setImmediate(() => response.end('{"name":"cache","state":"down"}]'))
  })
  const url = `url: "http://127.0.0.1:${await portOf(server)}/"`
  expect(await whyClosed(`${url}, json: '$[0].state', equals: ok`)).toBeUndefined()
  expect(await whyClosed(`${url}, json: '$[*].state', equals: ok`)).toBe(
    'the endpoint web answers 200 with a reply that showed state of cache: down, expected ok',
  )
})

test('so does a TCP endpoint, and a command', async () => {
  const server = createTcpServer(socket => socket.on('error', () => undefined).end('Mode: follower\n'))
  for (const endpoint of [`url: "tcp://127.0.0.1:${await portOf(server)}"`, printing('Mode: follower')]) {
    expect(await whyClosed(`${endpoint}, field: Mode, equals: follower`)).toBeUndefined()
    expect(await whyClosed(`${endpoint}, field: Mode, equals: leader`)).toContain('Mode: follower, expected leader')
  }
})

test('a table in HTML is read too', async () => {
  const server = createServer((_, response) => response.end('<html><table><tr><th>Part<th>State<tr><td>db<td>down'))
  const url = `url: "http://127.0.0.1:${await portOf(server)}/"`
  expect(await whyClosed(`${url}, cell: { row: db, column: State }, equals: up`)).toContain('State of db: down')
})

test('the calibration refuses the ambiguous text matches of endpoints and roles', async () => {
  const server = createServer((_, response) => response.end('{"db":"ok","cache":"ok"}'))
  const access = accessWith(
    `onNodes: { isPrimary: { ${printing('Local: up', 'Peer: up')}, expect: up } }`,
    `endpoints: { web: { url: "http://127.0.0.1:${await portOf(server)}/", expect: ok },
  db: { ${printing('Local: up', 'Peer: down')}, expect: Local } }`,
  )
  const said = await calibrationTrials(access.target)[0].see(access, untilEnd()).catch(String)
  expect(said).toMatch(/`onNodes.isPrimary` on n1 showed "up", but in more than one .*`field: Local, equals: up`/)
  expect(said).toMatch(/^`endpoints.web` showed "ok", but in more than one value .*`json: \$.db, equals: ok`/m)
  expect(said).toMatch(/^`endpoints.db` on this host showed "Local", but only as the label .*equals: up`/m)
})

test('the calibration refuses an ambiguous match in a TCP reply', async () => {
  const port = await portOf(
    createTcpServer(socket => socket.on('error', () => undefined).end('db: up\ncache: down\nqueue: up\n')),
  )
  const access = accessWith('', `endpoints: { stats: { url: "tcp://127.0.0.1:${port}", expect: up } }`)
  expect((await calibrate(access, untilEnd())).problems.join()).toContain(
    'Replace `expect` with `field: db, equals: up` or `field: queue, equals: up`',
  )
})

test('role and health', async () => {
  const status = printing('Leader: n2', 'Health: ok, but lagging')
  const access = accessWith(`onNodes:
  isPrimary: { ${status}, field: Leader, equals: $HAYWIRE_NODE }
  healthCheck: { ${status}, field: Health, equals: ok }`)
  expect(await askNode(access, 'n1', untilEnd())).toEqual({ holds: false, whole: false })
  expect(await askNode(access, 'n2', untilEnd())).toEqual({ holds: true, whole: false })
})

test.for([
  [['role:slave', 'master_host:127.0.0.2'], { kind: 'node', name: 'n2' }],
  [['role:master'], { kind: 'none' }],
  [[''], { kind: 'none' }],
])('the upstream in %j', async ([lines, upstream]) => {
  const access = accessWith(`onNodes:
  isPrimary: 'true'
  replicatesFrom: { ${printing(...lines)}, field: master_host }`)
  expect(await upstreamOf(access, 'n1', untilEnd())).toEqual(upstream)
})

test('an unreadable output is not "no upstream"', async () => {
  const access = accessWith(`onNodes: { isPrimary: 'true', replicatesFrom: { command: echo oops, json: $.source } }`)
  await expect(upstreamOf(access, 'n1', untilEnd())).rejects.toThrow('which is not JSON')
})

test.for([
  ['Seats', true, /^1 line/],
  ['Host', false, /^n2 differed from n1 in Host: -"n1" \+"n2"$/],
])('inSync compares the field %s', async ([field, isSame, observed]) => {
  const access = accessWith(
    `inSync: { it: { command: 'echo "Seats: 5"; echo "Host: $HAYWIRE_NODE"', field: ${field} } }`,
  )
  const { inSync, nodes } = access.target
  const where = { places: placesOf(inSync.it, nodes), sources: new Sources(access, new KeptBrowser()) }
  const result = await lookAtItem('it', inSync.it, where, untilEnd())
  expect([result.satisfied, result.observed]).toEqual([isSame, expect.stringMatching(observed)])
})

test.for([
  [printing('Link: down'), true, false],
  [printing('Link: up'), false, true],
  [printing('no such thing'), null, null],
  ['command: exit 1', false, null],
])('the proof { %s } says %s of its fault, and %s of its end', async ([command, ...answers]) => {
  const access = accessWith(`faults: { it: { do: ':', undo: ':', prove: { ${command}, field: Link, equals: down } } }`)
  const aimed = {
    fault: targetFault('it', 'n1', access).parameters,
    node: 'n1',
    context: { access, signal: untilEnd() },
  }
  expect([(await observe('prove', aimed)).value, (await observe('proveUndone', aimed)).value]).toEqual(answers)
})

test('a value without quotes stays as it is typed', () => {
  const { checks } = targetWith(`${web}
checks: { it: { command: status, cell: { row: 007, column: 2 }, equals: 1.10, noneOf: [0x10, True, 1e3] } }`)
  expect(checks.it).toMatchObject({
    cell: { row: '007', column: '2' },
    equals: '1.10',
    noneOf: ['0x10', 'True', '1e3'],
  })
})

test.for([
  [['Name   Password  Role', 'admin  tulip801  rw'], 'admin  …  rw'],
  [['| Variable_name | Value |', '| report_password | tulip801 |'], '| report_password | … |'],
  [['Role: rw', 'masterauth: tulip801'], 'masterauth: …'],
  [['[{\\"name\\":\\"password\\",\\"value\\":\\"tulip801\\"}]'], '"value":"…"'],
])('the secret in %j is masked', async ([lines, masked]) => {
  const access = accessWith(`checks: { it: { ${printing(...lines)} } }`)
  const { shown } = await access.readSource(access.target.checks.it, { node: 'n1', called: 'it', signal: untilEnd() })
  expect([shown.includes('tulip801'), shown]).toEqual([false, expect.stringContaining(masked)])
})

test('a check whose value is the primary is sampled', () => {
  const target = targetWith(`${web}
onNodes: { isPrimary: 'true' }
checks:
  leader: { command: status, field: Leader, equals: $HAYWIRE_PRIMARY }
  state: { command: status, cell: { row: $HAYWIRE_PRIMARY, column: State }, equals: up }`)
  expect(sampledChecks(target).map(([name]) => name)).toEqual(['leader'])
})

test.for([
  [`json: nodes.state, equals: a`, 'must be a JSONPath'],
  [`json: '$.nodes[?@.name="a"]', count: 1`, 'must be a JSONPath'],
  [`xpath: '//node[@name="a"', count: 1`, 'must be an XPath'],
  [`xpath: 'cuont(//node)', equals: 1`, 'must be an XPath'],
  [`metric: 'up{job=db}', equals: 1`, 'must be the name of a metric'],
  [`cell: ha1, equals: up`, 'must be { row: NAME, column: HEADING }'],
  [`cell: { row: ha1, colum: Link }, equals: up`, 'did you mean column'],
  [`cell: { row: ha1 }, noneOf: down`, 'needs the `column` to compare'],
  [`field: Role`, 'any value would pass'],
  [`field: Role, expect: a`, 'any value would pass'],
  [`field: Role, equals: [a, b]`, 'must be one value'],
  [`field: Role, json: $.a, equals: a`, 'cannot be combined with `json`'],
  [`field: Role, noneOf: $HAYWIRE_PRIMRY`, '$HAYWIRE_PRIMRY is not one of'],
  [`field: Role, attribute: colour, equals: red`, 'a colour needs a `page`'],
  [`field: Role, count: many`, 'must be a number'],
])('{ %s } is refused with its line', ([keys, why]) => {
  const read = () => targetWith(`${web}\nchecks:\n  it: { command: status, ${keys} }`)
  expect(read).toThrow(why)
  expect(read).toThrow(/\b6\b/)
})
