// A target file is merged with its presets, which permit nothing, and each mistake names its own file and line.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { unseenOn } from '../../../app/catalogue/capabilities.ts'
import { inputsOf } from '../../../app/cli/container/inputs.ts'
import { writeAccepted } from '../../../app/cli/target/accept.ts'
import { Answers } from '../../../app/cli/target/answers.ts'
import {
  inheritPreset,
  offerPreset,
  offerPresetOfMode,
  programsIn,
  softwareKeys,
} from '../../../app/cli/target/preset.ts'
import { showCommand } from '../../../app/cli/target/show.ts'
import { askWorkload } from '../../../app/cli/target/workload.ts'
import { shippedPaths } from '../../../app/targets/presets/shipped.ts'
import { readTargetFile, readTargetName, readTargetText, targetFileText } from '../../../app/targets/target-file.ts'
import { limitsFor } from '../../../harness/scenario/scenario.ts'
import { withStatedLimits } from '../../../harness/scenario/stated-limits.ts'
import { limits, writeGap } from '../../../harness/systems/generic/limits.ts'
import { writeLimitName } from '../../../harness/checks/analysis/no-outage.ts'
import { ran } from '../../reports/verdict/commands.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-presets-'))
afterAll(() => rmSync(folder, { recursive: true }))
const vendor = join(folder, 'node_modules')
const [file, preset] = [join(folder, 'lab.yaml'), join(vendor, 'product.yaml')]
mkdirSync(vendor)
writeFileSync(join(vendor, 'client.mjs'), '')
const base = `\ufeffSystem: generic
doors: { web: { url: 'https://NODE/', expect: Welcome, ca: 'file:ca.pem' } }
onNodes:
  holds: { command: role, expect: primary }
  healthCheck: health
  logs: { units: [db], failOn: PANIC }
  env: { TOKEN: 'env:PRODUCT', KEY: 'file:~/key' }
clientCommands: { write: put, read: list, remove: clear, set: set, get: get }
inSync: { settings: { command: show, change: { do: up, undo: down } } }
guarantees: [no-automatic-failback, reads-are-durable]
workload: { perSecond: 2, cleanUp: remove }
notChecked: { old: gone }
bounds: { outageMs: 9000, writeStallMs: 5000 }`
writeFileSync(join(vendor, 'base.yaml'), base.replaceAll('\n', '\r\n'), 'utf16le')

const login = host => `{ host: ${host}, user: root, hostKey: ssh-rsa AAAA, agent: true }`
const machines = `[{ name: a, ssh: ${login('192.0.2.1')} }, { name: b, ssh: ${login('192.0.2.2')} }]`

function write(own = '', inherited = '', nodes = machines) {
  writeFileSync(preset, `extends: base.yaml\n${inherited}`)
  writeFileSync(file, `name: lab\nExtends: ./node_modules/product.yaml\nnodes: ${nodes}\n${own}`)
  return file
}
const read = (...texts) => readTargetFile(write(...texts))

test("a preset's data directories are only candidates, and the target's own are not", () => {
  const candidates = 'dataDirectories: [/db, /db/data]'
  expect(read('', candidates).dataDirectories).toBeUndefined()
  expect(read('dataDirectories: null', candidates).dataDirectories).toBeUndefined()
  expect(read('dataDirectories: [/own]', candidates).dataDirectories).toEqual(['/own'])
  const services = '[{ service: a }, { service: b }]'
  expect(() => read('compose: c.yml', 'dataDirectories: [db]', services)).toThrow(`${preset}, line 2: dataDirectories`)
})

test("the target's variables reach a preset's client, and a mistake in one is reported once", () => {
  const own = `onNodes: { env: { PASSWORD: 'env:DB', PORT: '1', CA: /ca.pem } }\nclientCommands: { env: { PORT: '2' } }`
  const shared = { PASSWORD: { secret: 'env:DB' }, PORT: '2' }
  expect(read(own).onThisHost.env).toEqual(shared)
  writeFileSync(join(folder, 'c.yml'), 'services: { a: { image: db }, b: { image: db } }')
  const inImage = read(
    `${own}\ncompose: c.yml`,
    'clientCommands: { inImage: true }',
    '[{ service: a }, { service: b }]',
  )
  expect(inImage.onThisHost.env).toEqual({ ...shared, CA: '/ca.pem' })
  expect(() => read('onNodes: { env: { PASSWORD: plain } }')).toThrow(/file:\n {2}line 4: onNodes.env.PASSWORD: .*$/)
})

test('preconditions do not count toward the most checks', () => {
  const own = `checks: { ${Array.from({ length: 20 }, (_, index) => `c${index}: { command: a }`).join(', ')} }`
  expect(Object.keys(read(own, 'checks: { safe: { command: b, when: precondition } }').checks)).toHaveLength(21)
  expect(() => read(own, 'checks: { safe: { command: b } }')).toThrow('at most 20')
})

test('maps merge under any spelling, lists and sources replace, and null removes', () => {
  const target = read(
    `ONNODES: { isPrimary: { url: 'http://NODE/primary' }, whole: null }
endpoints: { web: { expect: Hello } }
limits: { outage: 3s }`,
    'limits: { writeStall: null }\npromises: [last-node-serves]',
  )
  expect(target.onNodes.holds).toEqual({ url: 'http://NODE/primary' })
  expect(target.onNodes).not.toHaveProperty('whole')
  expect(target.onNodes.env.KEY).toEqual({ secret: 'file:~/key' })
  expect(target.doors.web).toMatchObject({ url: 'https://NODE/', expect: 'Hello', ca: `file:${vendor}/ca.pem` })
  expect([target.bounds, target.promises]).toEqual([{ outageMs: 3000 }, ['last-node-serves']])
  expect(targetFileText(target)).not.toMatch(/^extends/m)
})

test('a preset writes only if the target file has a workload', () => {
  const writing = ({ workload, inSync, promises }) => [workload, inSync.settings.change, promises.length]
  expect(writing(read())).toEqual([undefined, undefined, 1])
  expect(writing(read('workload: { prefix: hw }'))).toEqual([
    { prefix: 'hw', perSecond: 2, cleanUp: 'remove' },
    { do: 'up', undo: 'down' },
    2,
  ])
})

test('a module replaces inherited client commands, and containers have no units', () => {
  const target = read(
    'workload: { prefix: hw }',
    'workload: { module: client.mjs }',
    '[{ container: a }, { container: b }]',
  )
  expect(target.workload.module).toBe(join(vendor, 'client.mjs'))
  expect([target.onThisHost.write, target.onNodes.logs.units]).toEqual([undefined, []])
})

test('a preset grants nothing, even if the target file overrides the key', () => {
  const grants = 'twin: true\nblastRadius: full-outage\nworkload: { prefix: x, cleanUp: keep }\nonNodes: { wipe: rm }'
  const places = ['2: twin', '3: blastRadius', '4: workload.prefix', '5: onNodes.wipe', '4: workload.cleanUp']
  expect(() => read('twin: false', grants)).toThrow(
    new RegExp(places.map(place => `product.yaml, line ${place}: belongs in the target file`).join('.*'), 's'),
  )
})

test.for([
  ['onNodes: { stop: halt }', 'onNodes:\n  strat: go', `${preset}, line 3: onNodes.strat: unknown key; did you mean`],
  ['limits: { outage: 3s }', 'limits: { outage: 3 }', `${preset}, line 2: limits.outage: `],
  ['limits: { outage: 3 }', '', '\n  line 4: limits.outage: '],
  ['', 'notApplicable: { no-split-brain: never }', 'line 2: notApplicable: belongs in the target file'],
  ['workload: {}', '', '\n  line 4: workload.prefix: is missing'],
  ['onNodes:', '', '\n  line 4: onNodes: must be'],
  ['onNodes: { isPrimery: null }', '', '\n  line 4: onNodes.isPrimery: is null, but the preset has no such key'],
  ['system: genric\nonNodes: { isPrimary: null }', '', 'did you mean generic?'],
])('%j over %j is refused', ([own, inherited, message]) => {
  expect(() => read(own, inherited)).toThrow(message)
})

test.for([
  ['extends: partoni', 'line 1: extends: there is no such preset; did you mean patroni?'],
  ['extend: patroni', 'did you mean extends?'],
  ['extends: { a: b }', 'must be the name of a preset'],
  ['extends: []', 'needs at least one preset'],
  ['extends: ./node_modules', 'is not a file'],
  ['extends: ./node_modules/client.mjs', 'has no keys'],
  ['extends: ./lab.yaml', 'in a cycle'],
  ['extends: ./0.yaml', 'at most 8 presets'],
])('%s is refused', ([text, message]) => {
  for (let at = 0; at < 9; at++) writeFileSync(join(folder, `${at}.yaml`), `extends: ${at + 1}.yaml`)
  expect(() => readTargetText(Buffer.from(text), write())).toThrow(message)
})

test('`target show` prints a valid target file with current names and no passwords', async () => {
  const { stdout } = await ran(showCommand(), write('', 'onNodes: { stop: PGPASSWORD=abc halt }'))
  expect(stdout).toMatch(/isPrimary:.*env:PRODUCT.*outage: 9s/s)
  expect(stdout).not.toContain('=abc')
  expect(readTargetText(Buffer.from(stdout), 'shown.yaml').onNodes.whole).toBe('health')
})

test('`target check --accept` keeps removed entries removed', () => {
  writeAccepted(write('notChecked: null'), { words: {}, unwatched: { page: 'absent' } })
  expect(readTargetFile(file).unwatched).toEqual({ page: 'absent' })
})

test('`haywire heal` finds the name without the preset', () => {
  write()
  rmSync(preset)
  expect(readTargetName(file)).toBe('lab')
})

test('`haywire container` gets the presets and their variables', () => {
  const caller = { folder, home: '/home/user', environment: { PRODUCT: 'x' } }
  const { variables, project } = inputsOf(['run', '--target', write()], { env: [], copy: [] }, caller)
  expect(variables).toEqual(['PRODUCT'])
  expect([...project.keys()]).toContain('node_modules/client.mjs')
})

test.for([
  [[], undefined, '/usr/bin/python3 -u /usr/bin/patroni /etc/pg.yml', { extends: 'patroni' }],
  [[], undefined, 'etcd\nkeepalived\npostgres\npatroni', { extends: 'patroni' }],
  [[], undefined, '/usr/lib/postgresql/17/bin/postgres -D /data', { extends: 'postgres' }],
  [[], undefined, 'keepalived', { system: 'generic' }],
  [[], { confirm: async () => true, ask: async () => 'x' }, 'pacemakerd\n[drbd_w_r0]', { extends: 'drbd' }],
  [[], { confirm: async () => true, ask: async () => 'x' }, 'keepalived\n/usr/bin/zstack-hamon', { extends: 'zsha2' }],
  [[], undefined, 'journalctl -u patroni', { system: 'generic' }],
  [[], { confirm: async () => false }, 'patroni', { system: 'generic' }],
  [['extends=none'], undefined, 'patroni', { system: 'generic' }],
  [['onNodes.isPrimary=role'], undefined, 'patroni', { system: 'generic' }],
])('`target new` with %j and %j finds %s', async ([flags, asker, processes, keys]) => {
  const answers = new Answers(flags, asker)
  await inheritPreset(answers)
  const runs = marks => programsIn(processes).some(program => new RegExp(marks).test(program))
  await offerPreset(answers, runs, () => {})
  expect(softwareKeys(answers, 'generic', file)).toEqual(keys)
})

test.for([
  ['redis-server --appendonly yes', 'redis'],
  ['redis-server *:6379', 'redis'],
  ['redis-server --cluster-enabled no', 'redis'],
  ['redis-server --cluster-enabled yes', 'redis-cluster'],
  ['valkey-server *:6379', 'valkey'],
  ['/usr/bin/valkey-server 0.0.0.0:7000 [cluster]', 'redis-cluster'],
  ['docker.io/bitnami/redis-cluster:7.4', 'redis-cluster'],
  ['mysql:8.4', 'mysql'],
  ['/usr/sbin/mysqld', 'mysql'],
  ['mysql/mysql-router:8.0', undefined],
  ['mariadb:11', 'mariadb'],
  ['/usr/sbin/mariadbd', 'mariadb'],
  ['--wsrep_cluster_address=gcomm://a,b\nmariadbd', 'galera'],
  ['bitnami/mariadb-galera:11', 'galera'],
])('`target new` takes %s for %s', async ([detail, preset]) => {
  const answers = new Answers([], undefined)
  const runs = marks => programsIn(detail).some(program => new RegExp(marks).test(program))
  await offerPreset(
    answers,
    runs,
    () => {},
    () => [detail],
  )
  expect(answers.get('extends')).toBe(preset)
})

test('`target new` corrects its choice by the running processes, but does not ask twice', async () => {
  const processes = 'redis-server *:7000 [cluster]'
  const chosen = async offered => {
    const answers = new Answers([], undefined)
    answers.set('extends', 'redis')
    await offerPresetOfMode(answers, { processes, offered: () => [offered] }, () => {})
    return answers.get('extends')
  }
  expect(await chosen('redis-server /etc/redis.conf')).toBe('redis-cluster')
  expect(await chosen('redis-server --cluster-enabled yes')).toBe('redis')
})

test('`target new` neither asks for nor repeats what the preset has', async () => {
  const answers = new Answers([`extends=${vendor}/base.yaml`], undefined)
  await inheritPreset(answers)
  await answers.ask({ key: 'onNodes.isPrimary', asks: 'Primary' })
  await askWorkload(answers, { allowed: true, thing: 'record' })
  expect([answers.missing, answers.get('workload')]).toEqual([[], { prefix: 'hw' }])
})

const shipped = (text, nodes = machines) =>
  readTargetText(Buffer.from(`name: lab\nnodes: ${nodes}\nendpoints: { web: 'http://NODE/' }\n${text}`), file)

const withOutage = (presets: string) =>
  limitsFor({ bounds: limits }, shipped(`extends: ${presets}\nonNodes: { env: { VIP: 192.0.2.9, RESOURCE: db } }`))

test.each([...shippedPaths().keys()])('the preset %s limits the outage', name => {
  expect(withOutage(name).boundSources.outageMs).toBe('the preset')
})

test.each([
  ['[keepalived, patroni]', 90_000],
  ['[patroni, keepalived]', 90_000],
  ['[patroni, pacemaker]', 120_000],
  ['[./ours.yaml, keepalived]', 5000],
])('with the presets %s, an outage may last %i ms', (presets, ms) => {
  writeFileSync(join(folder, 'ours.yaml'), 'system: generic\nlimits: { outage: 5s }')
  const { bounds, boundSources } = withOutage(presets)
  expect([bounds.outageMs, boundSources.outageMs]).toEqual([ms, 'the preset'])
})

test('a required variable must be set, unless no command uses it', async () => {
  expect(() => shipped('extends: keepalived')).toThrow(
    'onNodes.env.VIP: is missing; in the target file, set it to the virtual IP address',
  )
  expect(shipped('extends: pacemaker\nonNodes: { isPrimary: role, env: { RESOURCE: a } }').onNodes.holds).toBe('role')
  await expect(inheritPreset(new Answers(['extends=keepalived'], undefined))).rejects.toThrow('--set onNodes.env.VIP=')
})

test('a later preset overrides an earlier one, but their common base overrides neither', () => {
  writeFileSync(preset, 'extends: postgres\nonNodes: { services: [own] }')
  const { onNodes, recognize } = shipped(`extends: [patroni, ${preset}]`)
  expect([onNodes.services, recognize]).toEqual([['own'], expect.stringContaining('patroni')])
})

test('`writeEach` is left out if a later file overrides `write`', () => {
  writeFileSync(preset, 'extends: postgres\nclientCommands: { writeEach: kept }')
  const writeEachWith = (keys: string): unknown => shipped(`extends: ${preset}\n${keys}`).onThisHost.writeEach
  expect([writeEachWith(''), writeEachWith('clientCommands: { write: own }')]).toEqual(['kept', undefined])
})

test('`writeEach` is removed with `write`', () => {
  expect(shipped('extends: postgres\nclientCommands: { write: null }').onThisHost.writeEach).toBeUndefined()
})

test("Galera's bare port is not probed if its query is removed", () => {
  writeFileSync(preset, 'extends: galera\nendpoints: { query: null }')
  expect(Object.keys(shipped(`extends: ${preset}`).doors)).toEqual(['web'])
})

test("a client with its own password does not get the nodes' login", () => {
  const nodes = 'onNodes: { env: { MYSQL_USER: monitor, MYSQL_PWD: env:A, MYSQL_DATABASE: lab } }'
  const { env } = shipped(`extends: galera\n${nodes}\nclientCommands: { env: { MYSQL_PASSWORD: env:B } }`).onThisHost
  expect([env.MYSQL_USER, env.MYSQL_PWD, env.MYSQL_DATABASE]).toEqual([undefined, undefined, 'lab'])
})

test('keys that do not fit the nodes are left out', () => {
  const galera = shipped('extends: galera')
  expect(Object.keys(galera.doors)).toEqual(['query', 'web'])
  expect(galera.onWitnesses).toBeUndefined()
  expect(Object.keys(shipped('extends: mariadb').doors)).toEqual(['query', 'web'])
  writeFileSync(preset, 'extends: postgres\nonNodes: { logs: { files: null } }')
  expect(shipped(`extends: ${preset}`).onNodes.logs).toBeUndefined()
  const { onNodes, unwatched } = shipped('extends: [keepalived, postgres]', '[{ container: a }]')
  expect([onNodes.stop, onNodes.replicatesFrom, unwatched]).toEqual([undefined, undefined, undefined])
})

test('without `replicatesFrom`, its checks are listed as not checked', () => {
  const target = shipped('extends: postgres\nonNodes: { replicatesFrom: null }\nworkload: { prefix: hw }')
  const promises = ['standbys-follow-the-primary', 'replicas-have-the-same-records']
  const reason = expect.stringContaining('`onNodes.replicatesFrom` is null')
  expect([...unseenOn(target, { promises }).values()]).toEqual([reason, reason])
})

test.each([
  ['{}', undefined, '5000 the preset', '5000 the preset'],
  ['{ outage: 2s }', undefined, '2000 the target file', '2000 your outage limit'],
  ['{ outage: 8s }', undefined, '8000 the target file', '5000 the preset'],
  ['{ outage: 2s, writeStall: 6s }', undefined, '6000 the target file', '6000 the target file'],
  ['{}', { outageMs: 2000 }, '2000 the test case', '2000 your outage limit'],
  ['{ outage: 2s }', { outageMs: 8000 }, '8000 the test case', '5000 the preset'],
  ['{ outage: 2s }', { writeStallMs: 7000 }, '7000 the test case', '7000 the test case'],
])("the limit for writes with %s and a test case's %j", (own, statedLimits, inFailover, withoutStandby) => {
  const target = read(`limits: ${own}`)
  const applied = [limits, { ...limits, writeStallMs: writeGap }].map(bounds => {
    const begin = limitsFor({ bounds, statedLimits }, target)
    const name = writeLimitName({ begin, bounds: begin.bounds } as never)
    return `${begin.bounds[name]} ${begin.boundSources[name]}`
  })
  expect(applied).toEqual([inFailover, withoutStandby])
  expect(withStatedLimits(target, { statedLimits }).bounds.writeStallMs).toBe(parseInt(inFailover))
})

test('a copy without `extends` knows what it inherited, until a limit is changed', async () => {
  const copies = [
    (await ran(showCommand(), write('', 'limits: { outage: 2s }'))).stdout,
    targetFileText(readTargetFile(file)).replaceAll(/ *discoverAddress.*\n/g, ''),
  ]
  for (const copy of copies) {
    const { presetLimits, storesData, onNodes } = readTargetText(Buffer.from(copy), 'copy.yaml')
    expect([presetLimits, storesData, onNodes.logs.optional]).toEqual([{ writeStallMs: 5000 }, true, ['units']])
    const changed = readTargetText(Buffer.from(copy.replace('writeStall: 5s', 'writeStall: 6s')), 'copy.yaml')
    expect([changed.bounds, changed.presetLimits]).toEqual([{ outageMs: 2000, writeStallMs: 6000 }, {}])
  }
})

test.each([
  ['', [expect.stringContaining('whether replication works')]],
  ['onNodes: { read: list }', []],
  ['onNodes: { replicatesFrom: upstream }', []],
])('replication is listed as not checked, unless the preset checks it: %j', (inherited, reasons) => {
  const target = read('workload: { prefix: hw }', inherited)
  expect([...unseenOn(target, { promises: ['replicas-have-the-same-records'] }).values()]).toEqual(reasons)
})

const dependent = `checks: { ready: { when: precondition, command: ready } }
faults: { nudge: { do: nudge, prove: nudged, undo: back } }
dependentKeys:
  - { key: checks.ready, reliesOn: [onNodes.isPrimary, onNodes.healthCheck] }
  - { key: faults.nudge, reliesOn: onNodes.healthCheck, orMatching: our-tool }`

test.for([
  ['', []],
  ['onNodes: { healthCheck: own }', ['key/faults.nudge']],
  ['onNodes: { healthCheck: our-tool --fast, isPrimary: { expect: leader } }', []],
  ['onNodes: { healthCheck: our-tool --fast, isPrimary: own }', ['precondition/ready']],
  ['onNodes: { healthCheck: own }\nfaults: { nudge: { do: own } }', []],
])("with %j, a user's own preset leaves out %j", ([own, ids]) => {
  const target = read(own, dependent)
  expect(target.untested?.map(({ id }) => id) ?? []).toEqual(ids)
  expect(Object.keys({ ...target.checks, ...target.faults })).toHaveLength(2 - ids.length)
  expect(target).not.toHaveProperty('dependentKeys')
})

test.for([
  ['', 'dependentKeys: [{ key: checks.none }]', 'line 2: dependentKeys.0: this preset has no key checks.none'],
  ['', dependent.replace('isPrimary', 'isPrimry'), 'this preset has no key onNodes.isPrimry'],
  ['', dependent.replace('orMatching', 'orMatchng'), 'did you mean orMatching?'],
  ['', dependent.replace('our-tool', '"*("'), 'must be a regular expression'],
  ['dependentKeys: []', '', 'line 4: dependentKeys: belongs in a preset'],
])('a mistake in `dependentKeys` is refused (%#)', ([own, inherited, message]) => {
  expect(() => read(own, inherited)).toThrow(message)
})
