// A target file needs only its endpoints. Scenarios and checks that need an omitted key are skipped.
import { expect, test } from 'vitest'
import { readTargetText, targetFileText } from '../../../../app/targets/target-file.ts'
import { additionsTo, reachOf } from '../../../../app/catalogue/would-add.ts'
import { lackingFor } from '../../../../app/catalogue/capabilities.ts'
import { chooseScenarios } from '../../../../app/catalogue/catalogue.ts'
import { probedEndpointsOf } from '../../../../harness/systems/generic/probed-endpoints.ts'
import { generic } from '../../../../harness/systems/generic/system.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

const hostKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDxpzKQ6Hn0rZGBl8lyzVkPqS8xBCVQ8nYkrnZH8J9nS'
const node = (name: string, address: string) =>
  `  - { name: ${name}, addresses: { public: ${address} }, ssh: { host: ${address}, user: root, hostKey: ${hostKey}, agent: true } }`
const read = (...lines: string[]): GenericTarget =>
  readTargetText(
    Buffer.from(
      ['name: pair', 'system: described', 'nodes:', node('n1', '192.0.2.1'), node('n2', '192.0.2.2'), ...lines].join(
        '\n',
      ),
    ),
    'pair.yaml',
  ) as GenericTarget

const bare = ['doors: { web: "http://192.0.2.10/" }']
const power = 'power: { driver: commands, status: s, on: o, off: f }'

test("root's login is a root shell, and NODE in an endpoint is each node's own address", () => {
  const target = read('doors: { web: "https://192.0.2.10/up?x=1", redis: "tcp://NODE:6379" }')
  expect(target.nodes.map(({ root }) => root?.user)).toEqual(['root', 'root'])
  expect(probedEndpointsOf(target)).toEqual([
    {
      name: 'web',
      host: '192.0.2.10',
      port: 443,
      everyMs: 100,
      http: { secure: true, path: '/up?x=1', everyMs: 500, serves: [], followRedirects: true },
      kept: { timeoutMs: 60_000 },
    },
    { name: 'redis', node: 'n1', host: '192.0.2.1', port: 6379, everyMs: 100, mustStayOpen: true },
    { name: 'redis', node: 'n2', host: '192.0.2.2', port: 6379, everyMs: 100, mustStayOpen: true },
  ])
})

test('reports say where clients come in', () => {
  const target = read('doors: { web: "https://[2001:db8::1]/up", redis: "tcp://NODE:6379" }')
  expect(generic.addresses(generic.noted?.(target as never) as never)).toEqual([
    { name: 'web', address: '[2001:db8::1]:443' },
    { name: 'redis of n1', address: '192.0.2.1:6379' },
    { name: 'redis of n2', address: '192.0.2.2:6379' },
  ])
})

test.each([
  ['doors: { web: 192.0.2.10 }', 'must be an http or https URL, tcp://HOST:PORT'],
  ['doors: {}', 'needs at least one endpoint'],
  [`${bare[0]}\nworkload: { prefix: hw, perSecond: 5, cleanUp: keep }`, 'needs `clientCommands.write`'],
  [
    `${bare[0]}\nonThisHost: { write: w }\nworkload: { prefix: hw, perSecond: 5, cleanUp: remove }`,
    'needs `clientCommands.remove`',
  ],
  [`${bare[0]}\nonThisHost: { write: w, refused: "(" }`, 'must be a regular expression'],
  [`${bare[0]}\nonNodes: { services: [a/b] }`, 'or the path of a program'],
  [`${bare[0]}\nonThisHost: { write: w, remove: rm $HAYWIRE_NAME }`, 'no command lists the records'],
  [`${bare[0]}\nupgrade: { command: u, version: v }`, 'needs `rollback`, a command that restores the previous version'],
  [`${bare[0]}\nupgrade: { command: { there: u }, version: v, back: b }`, 'did you mean local?'],
])('%s is refused', (lines, why) => {
  expect(() => read(lines)).toThrow(why)
})

test('a file with only endpoints and power can inject nothing; each command enables more', async () => {
  const scenarios = await chooseScenarios([], 'described')
  const target = read(...bare, power)
  expect((await reachOf(target, scenarios)).runs).toEqual([])
  const additions = await additionsTo(target, scenarios)
  const adding = (key: string) => additions.find(({ things }) => things.some(thing => thing.includes(key)))
  expect(adding('`onNodes.isPrimary`')?.scenarios).toContain('any/loss-of-the-holder')
  expect(adding('`onNodes.services`')?.scenarios).toEqual([
    'any/hangs-of-the-holder',
    'any/kills-of-the-holder',
    'any/standby-services-killed',
  ])
  expect(adding('`onNodes.healthCheck`')?.scenarios).toContain('any/loss-of-all')
  expect(adding('`clientCommands.write`')?.promises).toContain('writes-stall-shorter-than-bound')
  expect(adding('`clientCommands.read`')?.promises).toEqual(['lists-are-current', 'no-acknowledged-record-lost'])
})

test.each([
  [['primary', 'holder'], 'isPrimary', 'command that identifies the primary'],
  [['health-check', 'whole'], 'healthCheck', 'health check'],
])('the needs %j both ask for onNodes.%s', (names, key, what) => {
  for (const name of names) {
    expect(lackingFor(read(...bare), { needs: [name] })).toBe(`the target pair has no ${what} (add \`onNodes.${key}\`)`)
    expect(lackingFor(read(...bare, `onNodes: { ${key}: c }`), { needs: [name] })).toBeUndefined()
  }
})

test('an upgrade runs on the node or here, and the file is written again as it is', () => {
  const target = read(...bare, 'upgrade: { command: { here: ./upgrade.sh }, version: v, forGood: true }')
  expect(target.upgrade).toEqual({
    command: { here: './upgrade.sh', folder: process.cwd() },
    version: 'v',
    forGood: true,
  })
  expect(readTargetText(Buffer.from(targetFileText(target)), 'again.yaml')).toEqual(target)
})

test('commands that upgrade a node add two scenarios, one of which needs power', async () => {
  const scenarios = await chooseScenarios([], 'described')
  const holds = 'onNodes: { holds: h }'
  const adding = async (...more: string[]) =>
    (await additionsTo(read(...bare, holds, ...more), scenarios)).find(({ things }) =>
      things.some(thing => thing.includes('`upgrade`')),
    )?.scenarios
  expect(await adding(power)).toEqual(['any/loss-during-an-upgrade', 'any/upgrade'])
})
