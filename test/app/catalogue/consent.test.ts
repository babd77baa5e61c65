// No selection does grave harm to a real cluster, unless it names the scenario or the target allows it.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { resolveArguments } from '../../../app/cli/run.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import { withoutOutageConsent } from '../../../app/targets/blast-radius.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'
import { fileWith } from './test-plan/plans.ts'
import { targetFor } from './target-for.ts'

const both = ['any/clock-jump', 'any/kernel-crash']
const nodes = ['192.0.2.11', '192.0.2.12'].map((host, index) => ({
  name: `db-${index}`,
  addresses: { public: host },
  ssh: { host, user: 'root', hostKey: 'ssh-ed25519 AAAA', agent: true },
}))

test.each<[string[], object, string[]]>([
  [[], {}, []],
  [['any'], {}, []],
  [['described'], {}, []],
  [['any/kernel-crash'], {}, ['any/kernel-crash']],
  [['any', 'clock-jump'], {}, ['any/clock-jump']],
  [['any'], { kernel: true }, both],
])('%j with the capabilities %j chooses %j', async (names, capabilities, expected) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const target = join(folder.path, 'target.yaml')
  const endpoints = { db: 'tcp://NODE:5432' }
  writeFileSync(
    target,
    JSON.stringify({ name: 'lab', system: 'described', nodes, endpoints, capabilities, blastRadius: 'full-outage' }),
  )
  const { all, withheld } = await resolveArguments(names, { target, defect: [], without: [] })
  expect(all.map(({ id }) => id).filter(id => both.includes(id))).toEqual(expected)
  expect(withheld.map(({ id }) => id)).toEqual(all.length === 1 ? [] : both.filter(id => !expected.includes(id)))
})

test('the target file of the drbd lab consents, so that the nightly run covers them', () => {
  expect(openTarget('drbd').described.capabilities.kernel).toBe(true)
})

test('exactly the scenarios with such a fault ask for consent', async () => {
  for (const scenario of (await catalogue()).filter(({ needs }) => needs.includes('own-kernel'))) {
    const kinds: string[] = []
    await dryRun(targetFor(scenario), scenario, event => event.does === 'fault' && kinds.push(event.fault.kind))
    const isRisky = kinds.includes('kernel-crash') || kinds.includes('clock-jump')
    expect(scenario.needs.includes('kernel-consent'), scenario.id).toBe(isRisky)
  }
})

function pairWith(keys: object): string {
  const power = { driver: 'commands', status: 'echo on', on: 'true', off: 'true' }
  const onNodes = { isPrimary: 'db role', healthCheck: 'db ok' }
  const endpoints = { db: 'tcp://NODE:5432' }
  const limits = { outage: '30s' }
  return fileWith(JSON.stringify({ name: 'lab', system: 'generic', nodes, endpoints, onNodes, power, limits, ...keys }))
}

async function chosen(names: string[], keys: object, more: object = {}): Promise<string[]> {
  const { all } = await resolveArguments(names, { target: pairWith(keys), defect: [], without: [], ...more })
  return all.map(({ id }) => displayId('scenario', id))
}

const allOff = 'any/cluster-power-loss'

test.for<[string[], object, boolean]>([
  [['any'], {}, false],
  [['any', 'primary-power-loss'], {}, false],
  [[allOff], {}, true],
  [['any'], { blastRadius: 'full-outage' }, true],
])('%j with %j powers off all nodes: %s', async ([names, keys, expected]) => {
  expect((await chosen(names, keys)).includes(allOff)).toBe(expected)
})

test('a case that breaks both nodes needs the key, or --case', async () => {
  const plan = fileWith(JSON.stringify({ plan: 'Both', cases: [{ id: 'T1', scenario: allOff }] }))
  await expect(chosen([plan], {})).rejects.toThrow('the case T1 breaks several nodes at once: allow that with')
  expect(await chosen([plan], {}, { case: ['T1'] })).toHaveLength(1)
  expect(await chosen([plan], { blastRadius: 'full-outage' })).toHaveLength(1)
})

test.for([
  [{}, 'one node'],
  [{ blastRadius: 'full-outage' }, 'the service'],
  [{ simulator: true }, undefined],
] as const)('without consent, a run on a target with %j may lose %s', async ([keys, expected]) => {
  const open = openTarget(pairWith(keys))
  const reached = { ...open, up: async () => ({ target: open.described, down: async () => undefined }) }
  const { signal } = new AbortController()
  const { target } = await withoutOutageConsent(reached).up({ defects: [], say: () => undefined, signal })
  expect(target.mayLose).toBe(expected)
})

test('an irreversible upgrade needs --destroy', async () => {
  const commands = { command: 'db upgrade', version: 'db version' }
  const keys = { upgrade: { ...commands, irreversible: true } }
  expect(await chosen(['any'], keys)).not.toContain('any/upgrade')
  await expect(chosen(['any/upgrade'], keys)).rejects.toThrow(
    'any/upgrade upgrades the nodes irreversibly: to run it on lab, add --destroy',
  )
  expect(await chosen(['any'], keys, { destroy: true })).toContain('any/upgrade')
  expect(await chosen(['any'], { upgrade: { ...commands, rollback: 'db back' } })).toContain('any/upgrade')
})
