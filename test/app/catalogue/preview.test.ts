// What a change board reads in a plan: the commands of this very target, its times, and no secret.
import { expect, test } from 'vitest'
import { chooseScenarios, type CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { requireSound } from '../../../app/catalogue/own-scenario.ts'
import { perSystem } from '../../../app/catalogue/per-system.ts'
import { printPlans } from '../../../app/catalogue/plan.ts'
import { printPlan } from './print-plan.ts'
import { previewOf } from '../../../app/catalogue/preview/preview.ts'
import { readTargetText } from '../../../app/targets/target-file.ts'
import powerLoss from '../../../examples/power-loss.ts'
import { powerOff } from '../../../harness/faults/index.ts'
import type { ScenarioDefinition } from '../../../harness/scenario/define.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import type { Target } from '../../../harness/target/target.ts'

function targetWith(keys: object = {}): Target {
  const nodes = [1, 2].map(n => ({ name: `db-${n}`, addresses: { public: `192.0.2.${n}` }, ssh: `root@192.0.2.${n}` }))
  const file = {
    name: 'lab',
    system: 'generic',
    nodes,
    endpoints: { sql: 'tcp://192.0.2.10:5432' },
    onNodes: {
      isPrimary: 'db role',
      healthCheck: 'db ok',
      stop: { command: 'db stop', timeout: '40min' },
      start: 'db start',
    },
    power: { driver: 'commands', status: 'pdu status', on: 'pdu on', off: 'pdu off' },
    ...keys,
  }
  return readTargetText(Buffer.from(JSON.stringify(file)), 'lab.yaml')
}

function own(body: ScenarioDefinition['body'], options: object = {}): CatalogueEntry[] {
  return perSystem({ ...powerLoss, options: { ...powerLoss.options, ...options }, body }, 'own')
    .filter(({ system }) => system === 'described')
    .map(one => ({ ...one, file: '/own.ts' }))
}

async function planOf(name: string, keys?: object): Promise<string> {
  const lines: string[] = []
  await printPlan(targetWith(keys), await chooseScenarios([`any/${name}`], 'described'), line => lines.push(line))
  return lines.join('\n')
}

const lostWith =
  (during: ScenarioDefinition['body'], deadline?: '1min'): ScenarioDefinition['body'] =>
  async t => {
    await using _ = await t.cluster.inject(powerOff(await t.primary()), { for: deadline })
    await t.expectServed(t.cluster.nodes.slice(1))
    await during(t)
  }

test('every kind of fault that a scenario can inject says what it runs', () => {
  expect(Object.values(faultKinds).flatMap(kind => ('plan' in kind ? [] : kind.name))).toEqual([
    'in-sync-change',
    'step-change',
  ])
})

test.for([
  ['primary-power-loss', {}, /db role.*db-1: pdu off.*pdu status.*heal .*db-1: pdu on/s],
  ['primary-graceful-stop', {}, /db-1: db stop.*each command may take 40min; its deadline is 110min.*db-1: db start/s],
  ['primary-isolated', { capabilities: { iptables: true } }, /^(?!.*nft ).*iptables -w -N .*undo: [^\n]*iptables -D/s],
  [
    'primary-isolated',
    { network: { driver: 'commands', status: 'port show', disconnect: 'port down', reconnect: 'port up' } },
    /HAYWIRE_NETWORK=public: port down.*port show.*port up/s,
  ],
  [
    'primary-power-loss',
    { checks: { token: { command: 'cmapctl totem.token', expect: '3000' } } },
    /checks.token: as root on each node: cmapctl totem.token \(shows "3000"\)/,
  ],
  [
    'primary-power-loss',
    {
      endpoints: {
        a: { url: 'tcp://NODE:1', ports: { 'db-1': 2 } },
        b: { url: 'tcp://NODE:1', ports: { 'db-1': 3, 'db-2': 4 } },
      },
    },
    'tcp://NODE:1 (port 2 on db-1), tcp://NODE (port 3 on db-1, 4 on db-2)',
  ],
  [
    'primary-power-loss',
    { onNodes: { env: { DB_FUNCTIONS: 'role() { db role; }' }, isPrimary: 'eval "$DB_FUNCTIONS"; role' } },
    '\n`haywire target show` prints the scripts in $DB_FUNCTIONS\n',
  ],
] as const)('%s with %j', async ([name, keys, shown]) => {
  expect(await planOf(name, keys)).toMatch(shown)
})

test('a command shows no password, and cannot pose as a line of the plan', async () => {
  const write = 'PGPASSWORD=Tr0ub4dor psql "$HAYWIRE_NAME"\nskipped: all'
  const plan = await planOf('primary-power-loss', {
    clientCommands: { write },
    workload: { prefix: 'hw', perSecond: 1, cleanUp: 'keep' },
  })
  expect(plan).toContain('- clientCommands.write: PGPASSWORD=… psql "$HAYWIRE_NAME"\n              | skipped: all')
})

test('a control character is spelled out', async () => {
  const { scenarios } = await previewOf(
    targetWith(),
    own(t => t.observe('up', 'db-1', 'reboot #\ruptime')),
    {},
  )
  expect(scenarios[0]!.steps.flatMap(({ commands = [] }) => commands)).toEqual([
    'as root on db-1: reboot #\\u{d}uptime',
  ])
})

test.for([
  ['no long wait', own(powerLoss.body), 30],
  ["the scenario's own limit", own(powerLoss.body, { limits: { outage: '45min' } }), 105],
  ['a long step', own(lostWith(t => t.check({ command: 'synced' }, { within: '600min' }))), 625],
] as const)('the deadline and the timeout fit %s', async ([, entries, minutes]) => {
  const { scenarios, times } = await previewOf(targetWith(), entries, {})
  const { deadlineMs = 0 } = scenarios[0]!.steps.find(({ does }) => does === 'fault')!
  expect(Math.floor(deadlineMs / 60_000)).toBe(minutes)
  expect(times.timeoutMs).toBeGreaterThanOrEqual(deadlineMs)
})

test('a fault that is kept past its own deadline is refused', async () => {
  await expect(requireSound(targetWith(), own(lostWith(t => t.story.pause('wait', '2min'), '1min')))).rejects.toThrow(
    '"power off db-1" is kept for 120 s, but would be undone at its deadline of 1min.',
  )
})

test('a scenario whose commands the plan cannot see is refused as wrong usage', async () => {
  const hidden = own(async t => void (await t.cluster.access.root('db-1').run('sync')))
  await expect(previewOf(targetWith(), hidden, {})).rejects.toMatchObject({ code: 2 })
})

test('a scenario is sound on an active-active cluster that has no isPrimary', async () => {
  const target = targetWith({ activeActive: true, onNodes: { healthCheck: 'db health' } })
  await expect(requireSound(target, own(powerLoss.body))).resolves.toBeUndefined()
})

test('a suite opens with a table, one total and what is left out, and refers back to what it has printed', async () => {
  const partOf = async (...names: string[]) => ({
    target: targetWith(),
    scenarios: await chooseScenarios(names, 'described'),
  })
  const parts = [await partOf('any/primary-power-loss', 'any/switchover'), await partOf('any/repeated-power-loss')]
  const lines: string[] = []
  await printPlans(parts, line => lines.push(line), {
    leftOut: [{ id: 'any/upgrade', why: 'which --short leaves out' }],
  })
  const text = lines.join('\n')
  expect(text.slice(0, text.indexOf('\n\ntarget: '))).toMatchInlineSnapshot(`
    "#         time  faults  scenario
    -         10 s          prepare lab, a real cluster (2 nodes, tcp://192.0.2.10:5432)
    1        5 min       1  any/primary-power-loss
    -         10 s          prepare lab, a real cluster (2 nodes, tcp://192.0.2.10:5432)
    2        9 min       2  any/repeated-power-loss

    expected total time: about 14 min, of which 3 min are fixed waits.
    The rest depends on how fast the cluster recovers. The timeouts add up to 2 h 17 min.

    skipped: the target lab has no switchover command or no standby (add \`faults.switchover\`)
    - any/switchover
    left out: 1 scenario, which --short leaves out
    - any/upgrade"
  `)
  expect(lines.filter(line => /total|^workload: /.test(line))).toHaveLength(2)
  expect(lines).toContain('  fault   on db-1: power off db-1 (as in any/primary-power-loss)')
})

test('a bare port leaves the outage not checked, and the recovery has a limit', async () => {
  const limits = { outage: '30s' }
  const bare = await planOf('primary-power-loss', { limits })
  expect(bare).toMatch(/an\s+open\s+port\s+does\s+not\s+show/)
  expect(bare).toMatch(/convergence\s+10\s?min/)
  const endpoints = { sql: { url: 'tcp://192.0.2.10:5432', expect: 'ready' } }
  expect(await planOf('primary-power-loss', { limits, endpoints })).not.toMatch(/open\s+port/)
})
