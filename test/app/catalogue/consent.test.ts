// No selection crashes a kernel or steps a clock on a real cluster, unless it names the scenario or the target allows it.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { resolveArguments } from '../../../app/cli/run.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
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
  writeFileSync(target, JSON.stringify({ name: 'lab', system: 'described', nodes, endpoints, capabilities }))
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
