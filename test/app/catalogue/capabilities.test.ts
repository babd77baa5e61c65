// What a target lacks is said in plain words, and what it has in another way is enough.
import { expect, test } from 'vitest'
import { askedOfTwin, lackingFor, unseenOn, withFullPowerControl } from '../../../app/catalogue/capabilities.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { systems } from '../../../harness/systems/index.ts'
import { pair } from '../../harness/systems/generic/pair.ts'

const bare = { ...memoryTarget, twin: false, capabilities: { ...memoryTarget.capabilities, nft: false } }

test('networks are cut by nft, by iptables, or at their ports; a single peer not at a port', () => {
  const iptables = { ...bare, capabilities: { ...bare.capabilities, iptables: true } }
  const ports = { ...bare, network: { driver: 'commands' as const, status: 'a', cut: 'b', mend: 'c' } }
  const withoutRoot = { ...memoryTarget, nodes: memoryTarget.nodes.map(({ root: _, ...node }) => node) }
  const lacking = (need: string): unknown =>
    [memoryTarget, iptables, ports, withoutRoot].map(target => lackingFor(target, { needs: [need] }))
  const noCut =
    'the target memory has no way to partition the network (add `capabilities.nft` or `.iptables` with a root shell, or `network`)'
  const noFilter = 'the target memory has no packet filter (add `capabilities.nft` or `.iptables` with a root shell)'
  expect(lacking('firewall')).toEqual([undefined, undefined, undefined, noCut])
  expect(lacking('packet-filter')).toEqual([undefined, undefined, noFilter, noFilter])
})

test('machines are frozen by an engine, or by commands of the user', () => {
  const commands = { driver: 'commands' as const, status: '', on: '', off: '' }
  expect(lackingFor({ ...bare, power: commands }, { needs: ['freezer'] })).toBe(
    'the target memory has no way to freeze a node (add a `freezer` to `power`)',
  )
  expect(
    lackingFor(
      { ...bare, power: { ...commands, freezer: { status: '', freeze: '', thaw: '' } } },
      { needs: ['freezer'] },
    ),
  ).toBeUndefined()
  expect(
    lackingFor({ ...bare, power: { driver: 'engine', socket: '', containers: {} } }, { needs: ['freezer'] }),
  ).toBeUndefined()
})

test('nothing is switched where `power` leaves a node out: a scenario may choose that one', () => {
  const ipmi = (...nodes: string[]) => {
    const bmcs = Object.fromEntries(nodes.map((node, index) => [node, { host: `192.0.2.${index}`, port: 623 }]))
    return withFullPowerControl({ ...bare, power: { driver: 'ipmi', bmcs } })
  }
  expect(lackingFor(ipmi('primary-node', 'secondary-node'), { needs: ['power'] })).toBeUndefined()
  expect(lackingFor(ipmi('primary-node', 'secundary-node'), { needs: ['power', 'freezer'] })).toBe(
    'the target memory has no entry for secondary-node in its `power`',
  )
  const { power: _, ...powerless } = bare
  expect(lackingFor(withFullPowerControl(powerless), { needs: ['power'] })).toBe(
    'the target memory has no power control (add `power`)',
  )
})

test('network cards are taken away by an engine only; clocks are set by commands of the target', () => {
  expect(lackingFor(bare, { needs: ['network-cards'] })).toBe(
    'the target memory has no removable network cards (twins only)',
  )
  expect(
    lackingFor({ ...bare, power: { driver: 'engine', socket: '', containers: {} } }, { needs: ['network-cards'] }),
  ).toBeUndefined()
  const { clocks: _, ...clockless } = bare
  expect(lackingFor(clockless, { needs: ['clocks'] })).toBe(
    'the target memory has no way to shift clocks (add `clocks`)',
  )
  expect(lackingFor(bare, { needs: ['clocks'] })).toBeUndefined()
})

test('only a twin is loaded as much as it will bear', () => {
  const workload = { prefix: 'hw', perSecond: 1, cleanUp: 'keep' as const }
  expect(lackingFor({ ...bare, workload }, { needs: ['full-load'] })).toBe(
    'the target memory has no permission for a full load test (twins with a `workload` only)',
  )
  expect(lackingFor({ ...memoryTarget, workload }, { needs: ['full-load'] })).toBeUndefined()
})

test('a disk is filled and broken where the target names one', () => {
  const { databaseDisk: _, ...without } = memoryTarget
  expect(lackingFor(without, { needs: ['database-disk'] })).toBe(
    'the target memory has no separate database disk ' +
      '(add `databaseDisk`, or in containers `dataDirectories`, which needs loop devices)',
  )
  expect(lackingFor(memoryTarget, { needs: ['database-disk'] })).toBeUndefined()
})

test('a twin is asked for what its scenarios need or use, and nothing else', () => {
  expect(
    askedOfTwin([{ needs: ['workload'] }, { needs: ['power', 'database-disk'], uses: ['surroundings', 'power'] }]),
  ).toEqual(['workload', 'power', 'database-disk', 'surroundings'])
})

test('checks that need a root shell are left out without one, and the others stay', () => {
  const checks = ['views-agree', 'logs-tell-no-bad-news']
  const withoutRoot = { ...bare, nodes: bare.nodes.map(({ root: _, ...node }) => node) }
  expect([...unseenOn(withoutRoot, { promises: checks })]).toEqual([
    ['logs-tell-no-bad-news', 'the target memory has no root shell (add `root` to each node)'],
  ])
  const withRoot = { ...bare, nodes: bare.nodes.map(node => ({ ...node, root: node.ssh })) }
  expect([...unseenOn(withRoot, { promises: checks })]).toEqual([])
  expect([...unseenOn({ ...withRoot, python: false }, { promises: checks })]).toEqual([
    ['logs-tell-no-bad-news', 'the target memory has no Python 2.7 or newer on every node'],
  ])
  expect(lackingFor({ ...withRoot, python: false }, { needs: ['recorder'] })).toBe(
    'the target memory has no flight recorder (add `capabilities.recorder`; needs Python 2.7 or newer)',
  )
})

test('leaked state is not checked if nodes keep a new version', () => {
  const checks = ['nothing-left-behind']
  const how = { command: 'upgrade', version: 'version' }
  const kept = { ...pair, upgrade: { ...how, forGood: true as const } }
  expect([...unseenOn(kept, { promises: checks, needs: ['upgrade'] })]).toEqual([
    ['nothing-left-behind', 'changes made by the upgrade cannot be distinguished from state that a fault leaked'],
  ])
  expect([...unseenOn(kept, { promises: checks, needs: ['power'] })]).toEqual([])
  expect([...unseenOn(pair, { promises: checks, needs: ['upgrade'] })]).toEqual([])
})

test('a waived check is named, with the reason', () => {
  const waived = { 'cluster-converges': 'two versions' }
  expect([...unseenOn(pair, { promises: ['cluster-converges', 'service-is-held'], waived })]).toEqual([
    ['cluster-converges', 'two versions'],
  ])
})

test('no command of an upgrade is typed into a console that is no shell', () => {
  const here = { here: './upgrade', folder: '/' }
  const rootless = { ...pair, system: 'ssm', nodes: pair.nodes.map(({ root: _, ...node }) => node) }
  const lacking = target =>
    systems.ssm.capabilities.upgrade.has(target) || systems.ssm.capabilities.upgrade.called(target)
  expect(lacking(rootless)).toBe('root shell for the `upgrade` commands (add `root` to each node)')
  expect(lacking({ ...rootless, upgrade: { command: here, version: here, forGood: true } })).toBe(true)
  expect(lacking({ ...rootless, nodes: pair.nodes })).toBe(true)
})

test('a check that the target has asked for is reported if something else is missing, and is otherwise left out', () => {
  const scenario = { promises: ['fenced-before-takeover'] }
  const withoutRecorder = { ...pair, capabilities: { ...pair.capabilities, recorder: false } }
  const fencing = { ...withoutRecorder, promises: ['fencing'] }
  expect([...unseenOn(withoutRecorder, scenario)]).toEqual([])
  expect(unseenOn(fencing, scenario).get('fenced-before-takeover')).toContain('recorder')
})
