// The faults that change a kernel refuse a container, this machine, and any node about which they cannot tell. Real
// shells run only the guard here, which reads; the faults themselves get a shell that runs nothing.
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { lackingFor } from '../../../app/catalogue/capabilities.ts'
import type { Fault } from '../../../harness/fault.ts'
import { bondDown, bondLinkDown } from '../../../harness/faults/network/bond-links.ts'
import { clockJump } from '../../../harness/faults/clock/clock-jump.ts'
import { diskLatency } from '../../../harness/faults/disk/disk-latency.ts'
import { hazardsOn } from '../../../harness/systems/hazards.ts'
import { crashKernel } from '../../../harness/faults/node/kernel-crash.ts'
import { onlyInBoot, ownBootIn, requireOwnKernel } from '../../../harness/faults/own-kernel.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import type { Target } from '../../../harness/target/target.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'
import { inject, noSandbox, sandbox } from './sandbox.ts'
import { firstBoot, machineFacts, surveyOf } from './machine-facts.ts'
import { machineTarget, ScriptedMachine } from './scripted-machine.ts'

const node = 'primary-node'
const host = { boot: 'aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa', version: machineFacts.version }
const container = (sign: string): string => `${node} is a container (${sign}), and shares its host's kernel`
const cannotTell = (why: string): string => `cannot tell whether ${node} has a kernel of its own: ${why}`

test.each([
  ['the same kernel version as this host', {}],
  ['no user namespaces', { user: '' }],
])('a machine with %s is accepted', (_what, facts) => {
  expect(ownBootIn(surveyOf(facts), node, host)).toBe(firstBoot)
})

test.each<[Record<string, string>, string]>([
  [{ boot: host.boot }, `${node} shares its kernel with the machine that Haywire runs on`],
  [{ container: '/.dockerenv' }, container('/.dockerenv')],
  [{ container: 'lxc' }, container('lxc')],
  [{ pid: 'pid:[4026532301]' }, container('it has its own PID namespace')],
  [{ user: 'user:[4026532299]' }, container('it has its own user namespace')],
  [{ net: 'net:[4026532304]' }, container('its network is not that of PID 1')],
  [{ root: '45:1837' }, container('its root directory is not that of PID 1')],
  [{ boot: '' }, cannotTell('its boot id cannot be read')],
  [{ boot: 'x; reboot' }, cannotTell('its boot id is "x; reboot"')],
  [{ pid: '' }, cannotTell('its PID namespace cannot be read')],
  [{ net: '', 'first-net': '' }, cannotTell('its network namespace cannot be read')],
  [{ 'first-root': '' }, cannotTell('the root directory of its PID 1 cannot be read')],
])('a node that shows %o is refused', (facts, why) => {
  expect(() => ownBootIn(surveyOf(facts), node, host)).toThrow(why)
})

test("if this host's boot id is hidden, only another kernel version shows that the node is another machine", () => {
  expect(() => ownBootIn(surveyOf({}), node, { version: host.version })).toThrow(
    cannotTell('Haywire runs in a container that hides its boot id, and on the same kernel version'),
  )
  expect(ownBootIn(surveyOf({}), node, { version: 'Linux version 6.12.0' })).toBe(firstBoot)
})

test('this machine is refused', async () => {
  const access = new MemoryCluster({ root: localShell, target: machineTarget })
  await expect(requireOwnKernel(node, { access, signal: untilEnd() })).rejects.toThrow(/shares its|cannot tell/)
})

describe.skipIf(noSandbox)(`a container on another host${noSandbox}`, () => {
  test('is refused', async () => {
    const { access, sh } = await sandbox(machineTarget)
    await sh(`echo ${firstBoot} > /run/boot; mount --bind /run/boot /proc/sys/kernel/random/boot_id`)
    await expect(requireOwnKernel(node, { access, signal: untilEnd() })).rejects.toThrow(`${node} is a container (`)
  })
})

test('a command that reaches another kernel than the inspected one stops', async () => {
  const own = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  expect(await localShell.run(`${onlyInBoot(firstBoot)}\necho went on`)).toMatchObject({ code: 1, stdout: '' })
  expect(await localShell.run(`${onlyInBoot(own)}\necho went on`)).toMatchObject({ code: 0, stdout: 'went on\n' })
})

const faults: Fault[] = [
  crashKernel(node),
  clockJump(node, { ahead: '10min' }),
  bondLinkDown(node, 'heartbeat'),
  bondDown(node, 'heartbeat'),
  diskLatency(node, '100ms'),
]

describe.each(faults)('$kind', fault => {
  const kind = faultKinds[fault.kind]!

  test.each<[string, Partial<Target>]>([
    ['a twin', { twin: true }],
    ['a node that the container engine switches', { power: { driver: 'engine' } }],
    ['an attached container', { nodes: machineTarget.nodes.map(one => ({ ...one, container: { name: 'db' } })) }],
  ])('sends no command to %s', async (_what, keys) => {
    const machine = new ScriptedMachine({ ...machineTarget, ...keys })
    await expect(inject(machine, kind, fault)).rejects.toThrow(`not injected: ${node} is a container`)
    expect(machine.commands).toEqual([])
  })

  test('sends nothing but the survey to a container that is reached by SSH', async () => {
    const machine = new ScriptedMachine()
    machine.facts = { pid: 'pid:[4026532301]' }
    await expect(inject(machine, kind, fault)).rejects.toThrow(`not injected: ${node} is a container`)
    expect(machine.commands).toEqual([expect.stringContaining('first-root')])
  })

  test('cannot be injected without the guard', async () => {
    const access = new ScriptedMachine()
    const context = { access, lease: 'a1b2', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
    await expect(kind.inject(fault.parameters, node, context)).rejects.toThrow('the kernel has not been inspected')
    expect(access.commands).toEqual([])
  })
})

test('a container that is reached by SSH has one hazard for all of them', async () => {
  const machine = new ScriptedMachine()
  machine.facts = { container: 'lxc' }
  const hazards = await hazardsOn(node, machine, untilEnd())
  const ofKernel = hazards.filter(hazard => faults.some(({ kind }) => hazard.faults.includes(kind)))
  expect(ofKernel.map(({ faults: kinds, why }) => [kinds.toSorted(), why])).toEqual([
    [[...faults.map(({ kind }) => kind), 'graceful-reboot'].toSorted(), container('lxc')],
  ])
})

test('their scenarios are skipped on a twin, with the reason', () => {
  expect(lackingFor(machineTarget, { needs: ['own-kernel'] })).toBeUndefined()
  expect(lackingFor({ ...machineTarget, twin: true }, { needs: ['own-kernel'] })).toBe(
    "the target memory has no separate kernel for each node (containers share their host's; use physical or virtual machines)",
  )
})
