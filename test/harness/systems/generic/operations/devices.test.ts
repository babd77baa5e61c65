// Devices can be faulted without being members, and the checks excuse only the nodes that need them.
import { describe, expect, test } from 'vitest'
import { faultsOf, struckAt } from '../../../../../harness/checks/analysis/faults.ts'
import { fencingsOf } from '../../../../../harness/checks/analysis/fencings.ts'
import { jointFaultsOf } from '../../../../../harness/checks/analysis/joint-faults.ts'
import { phaseAt } from '../../../../../harness/checks/analysis/phases.ts'
import { nodesBrokenBy } from '../../../../../harness/fault.ts'
import { customKind } from '../../../../../harness/faults/custom.ts'
import { isolate, powerOff } from '../../../../../harness/faults/index.ts'
import type { FaultEvent, HistoryEvent } from '../../../../../harness/history/history.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { withSources } from '../../../../../harness/sources/with-sources.ts'
import { targetFault } from '../../../../../harness/systems/generic/operations/faults.ts'
import { hazardOf } from '../../../../../harness/systems/hazards.ts'
import { accessTo, faultKinds } from '../../../../../harness/systems/index.ts'
import { runFiles } from '../../../../run-files.ts'
import { viewOf } from '../../../checks/literal.ts'
import { inject, noSandbox, sandbox } from '../../../faults/sandbox.ts'
import { targetWith } from '../endpoint-target.ts'

const read = (devices: string, ...more: string[]) =>
  targetWith('web: "http://127.0.0.1/"', `devices: [${devices}]`, ...more)
const pdu = (plugs: string): string => `power: { driver: fence-agent, agent: fence_dummy, plugs: { ${plugs} } }`

test.for([
  ['{ name: n1 }', 'is the name of a node or a role'],
  ['{ name: san, neededBy: n2 }', 'must list nodes: n1'],
  [`{ name: san, ${pdu('sun: 2')} }`, 'has no entry for san'],
  [`{ name: san, ${pdu('san: 1')} }`, 'would switch n1'],
  [`{ name: san, ${pdu('san: "2,1"')} }`, 'would switch n1'],
] as const)('%s is refused', ([device, message]) => {
  expect(() => read(device, pdu('n1: 1'))).toThrow(message)
})

test("the nodes' power driver and network faults do not apply to a device", () => {
  const target = read('{ name: san }', pdu('n1: 1'))
  expect(hazardOf(powerOff('san'), target)).toBe('power off san: the device san has no `power`')
  expect(hazardOf(isolate('san'), target)).toContain('works only on nodes')
  expect(nodesBrokenBy([powerOff('san')], faultKinds, target)).toEqual([])
})

test('a device is switched by its own driver, and the history says who needs it', async () => {
  const files = runFiles()
  const commands = `status: cat f || echo on, off: echo off > f, on: rm f, workingDirectory: ${files.folder}`
  const target = read(`{ name: san, neededBy: n1, power: { driver: commands, ${commands} } }`)
  await (await new Leases({ ...files, access: accessTo(target), kinds: faultKinds }).inject(powerOff('san'))).heal()
  expect(files.faults()).toMatchObject([
    { node: 'san', effect: 'unharmed', dependents: ['n1'] },
    { detail: 'power is off' },
    { phase: 'healed' },
    { detail: 'power is on' },
  ])
})

describe.skipIf(noSandbox)(`on a device${noSandbox}`, () => {
  test('commands get the name of the victim, and never run on it', async () => {
    const on = (command: string): string => `{ command: ${command} /run/$HAYWIRE_NODE, on: san }`
    const target = read(
      '{ name: san, ssh: { host: 127.0.0.2, user: root, hostKey: ssh-ed25519 AAAA, agent: true } }',
      `faults: { unmap: { do: ${on('touch')}, prove: ${on('test -e')}, undo: ${on('rm')} } }`,
    )
    const san = await sandbox(target)
    const reached = new Set<string>()
    const access = withSources({ ...san.access, target, root: name => (reached.add(name), san.access.root(name)) })
    const lease = await inject(access, customKind, targetFault('unmap', 'n1', { target }))
    expect(await san.sh('ls /run/n1; ls /run/haywire-*.undo | wc -l')).toBe('/run/n1\n1')
    await lease.heal()
    expect([await san.sh('test -e /run/n1 || echo gone'), ...reached]).toEqual(['gone', 'san'])
  })
})

const node = 'primary-node'
const event = (t: number, phase: FaultEvent['phase'], more: Partial<FaultEvent> = {}): FaultEvent => ({
  t,
  type: 'fault',
  id: '1',
  fault: 'cable',
  node: 'san',
  phase,
  ...more,
})
const reboot = (t: number): HistoryEvent => ({ t, type: 'power', node, action: 'reboot', after: t - 1, detail: '' })

test.for([
  { dependents: [node], cause: 'san', phase: 'faulted' },
  { dependents: [], cause: undefined, phase: 'healthy' },
])('if $dependents need the device, the node is $phase', ({ dependents, cause, phase }) => {
  const view = viewOf(
    {},
    event(1000, 'requested', { effect: 'unharmed', dependents }),
    event(2000, 'proven'),
    reboot(5000),
  )
  expect(fencingsOf(view).map(fencing => fencing.cause?.through)).toEqual([cause])
  expect(phaseAt(view, 1500, node).name).toBe(phase)
  expect(jointFaultsOf(view)).toMatchObject([{ main: { id: '1' }, others: [] }])
})

test('a fault by hand explains nothing that happened while the person was on the way', () => {
  const byHand = [event(1000, 'requested', { node }), event(300_000, 'proven', { node, notBefore: 240_000 })]
  const view = viewOf({}, byHand, reboot(100_000), reboot(299_000))
  expect(fencingsOf(view).map(({ cause }) => cause?.fault)).toEqual([undefined, 'cable'])
  expect(faultsOf(view).map(struckAt)).toEqual([300_000])
})
