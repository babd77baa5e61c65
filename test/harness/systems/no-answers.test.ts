// The contract of every product's readers: a command that could not find out gives no value.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { AccessError, type CommandResult } from '../../../harness/access.ts'
import { isOff } from '../../../harness/leases/fenced-nodes.ts'
import { ExpresswayConsole, observeWhetherAway, Refused } from '../../../harness/systems/expressway/access/console.ts'
import { deniedOn, deny } from '../../../harness/systems/expressway/access/settings.ts'
import { mapAddressKind } from '../../../harness/systems/expressway/faults/map-address.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { SsmConsole } from '../../../harness/systems/ssm/access/console.ts'
import { bodyOf } from '../../../harness/systems/ssm/access/rest.ts'
import { brokenByLinkDown } from '../../../harness/systems/ssm/corosync.ts'
import { judgeCreate } from '../../../harness/systems/ssm/workload/accounts.ts'
import { askConsole } from '../../../harness/systems/zstack/access/console.ts'
import { expectMigrationRefused } from '../../../harness/systems/zstack/expectations/migration.ts'
import { expectRefused } from '../../../harness/systems/zstack/expectations/zsha.ts'
import { haltVmKind } from '../../../harness/systems/zstack/faults/halt-vm.ts'
import { readMounts } from '../../../harness/systems/zstack/readings/nodes.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { simulateTime } from '../../until-end.ts'
import { expectStartRefused } from '../../../harness/systems/zstack/expectations/platform-actions.ts'
import { importConfigKind } from '../../../harness/systems/zstack/faults/import-config.ts'
import { parseStatus } from '../../../harness/systems/zstack/parse/status.ts'

const node = 'primary-node'
const { signal } = new AbortController()
const recorded = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8')
const zshaStatus = recorded('zstack/parse/transcripts/status-conf.txt')
const setting = '*c xConfiguration Alternates ConfigurationPrimary: "1"\n*c/end\nOK\n'

/** Every command gets this result, except the one by which an Expressway shows that it is ready. */
function answering(result: Partial<CommandResult> | Error, { isReady = true } = {}): never {
  const run = async (command: string) => {
    if (result instanceof Error) throw result
    return {
      code: 0,
      stdout: 'OK\n',
      stderr: '',
      tookMs: 1,
      ...(isReady && command === 'xStatus SystemUnit' ? {} : result),
    }
  }
  const shell = () => ({ run })
  return { target: memoryTarget, console: shell, root: shell, machine: shell } as never
}

const notRun = {
  'not installed': { code: 127, stdout: '', stderr: 'sh: 1: program: not found' },
  killed: { code: null, stdout: '' },
  busy: { code: 1, stdout: 'System is busy, try again later\n' },
  'login refused': { code: 1, stdout: 'Permission denied\n' },
}

const nonAnswers = {
  ...notRun,
  empty: { stdout: '' },
  'busy, with OK': { stdout: 'System is busy\n\nOK\n' },
  'an error': { stdout: 'ERROR: The database is unavailable\n' },
  'a login page': { stdout: '<html><form><input name="password"></form></html>' },
  undecodable: { stdout: 'ϵͳ\uFFFD\uFFFDæ\nOK\n' },
}

const configurationOf = (system: string) => async (access: never) =>
  systemOf({ system } as never).configuration.read(access, signal)

const readers: [name: string, healthy: string, read: (access: never) => Promise<unknown>][] = [
  [
    'SSM: role',
    recorded('ssm/parse/transcripts/active.txt'),
    async access => (await new SsmConsole(access).haStatus(node, signal)).status.replication?.role,
  ],
  ['SSM: configuration', '<cib><configuration/></cib>', configurationOf('ssm')],
  ['ZStack: status', zshaStatus, access => askConsole(access, node, signal)],
  ['ZStack: configuration', zshaStatus, configurationOf('zstack')],
  ['Expressway: alarms', '*s Alarm: /\n*s/end\nOK\n', access => new ExpresswayConsole(access).alarms(node)],
  [
    'Expressway: peers',
    '*s Alternates: /\n  Peer 1:\n    Status: "Active"\n    Address: "b"\n*s/end\nOK\n',
    access => new ExpresswayConsole(access).peers(node),
  ],
  ['Expressway: deny list', setting, access => deniedOn(new ExpresswayConsole(access), node)],
  ['Expressway: configuration', setting, configurationOf('expressway')],
  [
    'Expressway: proof of a heal',
    setting,
    access => mapAddressKind.proveHealed({ fqdn: 'a', address: 'b' }, node, { access, signal } as never),
  ],
]

describe.for(readers)('%s', ([, healthy, read]) => {
  test('an answer is read', async () => {
    expect(await read(answering({ stdout: healthy }))).toBeDefined()
  })

  const cutOff = { code: null, stdout: healthy.slice(0, Math.min(healthy.length / 2, healthy.search(/>>>Consul|$/))) }
  test.for(Object.entries({ ...nonAnswers, 'cut off': cutOff }))('%s', async ([, result]) => {
    await expect(read(answering(result))).rejects.toBeInstanceOf(Error)
  })
})

test.for(['\nOK\n', 'ERROR\n', 'ERROR: No such element\n', 'No match on address expression "Alarm"\n\nERROR\n'])(
  'Expressway: %j does not mean no alarms',
  async stdout => {
    await expect(new ExpresswayConsole(answering({ stdout })).alarms(node)).rejects.toThrow('neither lists alarms')
  },
)

test.for([
  [new AccessError('unreachable', 'no route'), true],
  [{ stdout: 'ERROR: The system is not ready\n' }, true],
  [{ stdout: 'ERROR: System is busy\n' }, 'unknown'],
  [new AccessError('refused-login', 'wrong password'), 'unknown'],
] as const)('Expressway: after %o, that a peer is down is %s', async ([result, isDown]) => {
  const console = new ExpresswayConsole(answering(result, { isReady: false }))
  expect(
    await observeWhetherAway(console, node, signal).then(
      ({ value }) => value,
      () => 'unknown',
    ),
  ).toBe(isDown)
})

test('Expressway: a command with a failed result is not acknowledged', async () => {
  const stdout = '*r Result (status=Error):\n    Cause: "The list is full"\n*r/end\n\nOK\n'
  await expect(deny(new ExpresswayConsole(answering({ stdout })), node, 'name')).rejects.toThrow(Refused)
})

test.for([
  zshaStatus.replace(/\S+ : running/, 'Error querying Consul agent: No cluster leader'),
  zshaStatus.replace(': running', ': Permission denied'),
  '>>>MN-VM Running On\n\n>>>Last MN-VM Start Record\n\n>>>ZStack HA Services Running On\n\nError: no leader\n',
])('ZStack: an error does not mean that the VM is stopped (%#)', async stdout => {
  const runsOn = askConsole(answering({ stdout }), node, signal).then(word => word.runsOn)
  await expect(runsOn).rejects.toThrow('Haywire cannot read the node that runs the management VM')
})

test.for(Object.entries(notRun))('ZStack: %s is not the expected refusal', async ([, result]) => {
  const zstack = { cluster: { access: answering(result) }, story: { expect: (_, { look }) => look(signal) } } as never
  const options = { target: async () => 'nowhere', called: 'nowhere', rows: [] }
  await expect(expectRefused(zstack, node as never, 'zsha start', options)).rejects.toThrow('gave no answer')
  await expect(expectMigrationRefused(zstack, node as never, options)).rejects.toThrow('gave no answer')
})

test('ZStack: a VM that the command never reached was not halted', async () => {
  const access = answering(new AccessError('unreachable', 'no route'))
  await expect(haltVmKind.inject({}, node, { access, signal } as never)).rejects.toThrow('no route')
})

test.for([readMounts, brokenByLinkDown])('a killed command does not mean "none" (%#)', async read => {
  await expect(read(node, { access: answering(notRun.killed), signal } as never)).rejects.toThrow('it was killed')
})

test.for(['<html>Log in</html>', 'System is busy', '{"status":"ERROR"}'])(
  'SSM: %s with status 200 is no result',
  body => {
    const outcome = { answer: { status: 200, body, server: undefined, location: undefined } }
    expect(judgeCreate(outcome).phase).toBe('info')
    expect(() => bodyOf('/list', outcome)).toThrow(body)
  },
)

test('a machine that may be suspended is not off', async () => {
  const power = () => ({
    status: async () => 'off',
    freezer: { frozen: () => Promise.reject(new Error('Server is busy')) },
  })
  const access = { target: { ...memoryTarget, power: { driver: 'commands' } }, power }
  await expect(isOff(node, access as never, signal)).rejects.toThrow('busy')
})

test('Expressway: an alias is not listed because a longer one is', async () => {
  const console = new ExpresswayConsole(answering({ stdout: '*s Calls: /\n  Alias: "sip:hw-10@lab"\n*s/end\nOK\n' }))
  expect([await console.lists(node, 'Calls', 'hw-1'), await console.lists(node, 'Calls', 'hw-10')]).toEqual([
    false,
    true,
  ])
})

test('ZStack: a start that timed out was not refused', async () => {
  const api = { change: async () => ({ state: 'unknown', why: 'timeout' }) }
  const zstack = { api, story: { expect: (_, { look }) => look(signal) } } as never
  await expect(expectStartRefused(zstack, { name: 'web' } as never)).rejects.toThrow('gave no answer: timeout')
})

test('ZStack: one stale node does not prove that a configuration is restored', async () => {
  simulateTime()
  const changed = zshaStatus.replace('"MemorySizeInGB": 8', '"MemorySizeInGB": 9')
  const access = {
    target: { nodes: ['stale', 'b', 'c'].map(name => ({ name })) },
    console: (name: string) => ({
      run: async () => ({ code: 0, stdout: name === 'stale' ? zshaStatus : changed, stderr: '' }),
    }),
  }
  const parameters = { change: {}, before: parseStatus(zshaStatus).configuration ?? {} }
  expect(await importConfigKind.proveHealed(parameters, 'b', { access, signal } as never)).toMatchObject({
    proven: false,
  })
})
