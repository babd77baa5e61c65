// A crashed node is reset only if it still hangs, and its own reboot is not mistaken for a fault that has lapsed.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { FaultKind } from '../../../../harness/fault.ts'
import { crashKernel, kernelCrashKind } from '../../../../harness/faults/node/kernel-crash.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { healRun, type HealReport } from '../../../../harness/leases/heal.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import { PowerWatch } from '../../../../harness/leases/power-watch.ts'
import { runFiles } from '../../../run-files.ts'
import { limitThatPasses, until } from '../../../until-end.ts'
import { faultContract } from '../contract.ts'
import { inject } from '../sandbox.ts'
import { machineTarget, ScriptedMachine } from '../scripted-machine.ts'

const [node, peer] = ['primary-node', 'secondary-node']
const kinds = { 'kernel-crash': kernelCrashKind as FaultKind }

let shared: ScriptedMachine
faultContract({
  title: 'on a scripted machine',
  kind: kernelCrashKind,
  ready: async () => void (shared = new ScriptedMachine()),
  open: async () => ({ access: shared, fault: crashKernel(node), inForce: async () => shared.crashed.has(node) }),
})

/** The events of a crash during which `meanwhile` happens. */
async function watchCrash(meanwhile: (machine: ScriptedMachine) => void): Promise<{ told: string[]; done: string[] }> {
  const access = new ScriptedMachine()
  const files = runFiles()
  using power = new PowerWatch({ access, ...files, silentMs: 0 })
  await power.start()
  const lease = await new Leases({ access, ...files, kinds, power }).inject(crashKernel(node))
  await power.powerOn(node)
  meanwhile(access)
  await power.stop()
  await lease.heal()
  const events = readHistory(join(files.folder, 'history.jsonl'))
  return { told: events.flatMap(event => (event.type === 'power' ? event.detail : [])), done: access.done }
}

test('a node that hangs is reset, and its power being on has not ended the fault', async () => {
  expect(await watchCrash(() => undefined)).toEqual({ told: [], done: [`${node}: power off`, `${node}: power on`] })
})

test('a node that the cluster has fenced is only powered on', async () => {
  expect(await watchCrash(machine => (machine.power_[node] = 'off'))).toEqual({ told: [], done: [`${node}: power on`] })
})

test('a node that has rebooted is left alone, and the history says that this has ended the fault', async () => {
  expect(await watchCrash(machine => machine.reboot(node))).toEqual({
    told: [`${node} rebooted, not by Haywire`, `${node} has booted`],
    done: [],
  })
})

test('without a power driver, the node is told to reboot after a minute', async () => {
  const { power: _, ...target } = machineTarget
  const machine = new ScriptedMachine(target)
  await inject(machine, kernelCrashKind, crashKernel(node))
  expect(machine.commands.at(-1)).toContain('echo 60 > /proc/sys/kernel/panic')
})

test('`haywire heal` resets no node while this host reaches none', async () => {
  const access = new ScriptedMachine()
  const files = runFiles()
  await inject(access, kernelCrashKind, crashKernel(node), files)
  access.crashed.add(peer)
  expect(await healRun({ access, ...files, kinds, by: 'heal' })).toEqual({
    healed: [],
    left: [expect.stringContaining(`${node} may be running and out of this host's reach; it was not reset`)],
  })
  expect(access.done).toEqual([])
})

/** A machine with kdump, which has been found silent twice since its heal began. */
async function dumping(): Promise<{ machine: ScriptedMachine; healed: Promise<HealReport> }> {
  const machine = new ScriptedMachine()
  machine.answers.kexec_crash_loaded = 'loaded\n1024\t/var/crash/old/vmcore\n'
  machine.answers['du -k'] = '1024\t/var/crash/old/vmcore\n2048\t/var/crash/new/vmcore\n'
  const files = runFiles()
  await inject(machine, kernelCrashKind, crashKernel(node), files)
  const before = machine.knocks
  const healed = healRun({ access: machine, ...files, kinds, by: 'guardian' })
  await until(() => machine.knocks > before + 1)
  return { machine, healed }
}

test('a node is not reset while kdump writes, and the new dump is named', async () => {
  const { machine, healed } = await dumping()
  machine.reboot(node)
  expect((await healed).healed).toEqual([
    `crash the kernel of ${node}: ${node} has booted again; ` +
      'kdump wrote /var/crash/new/vmcore (2 MiB), which Haywire does not delete',
  ])
  expect(machine.done).toEqual([])
})

test('a node whose kdump hangs is reset in the end', async () => {
  const limit = limitThatPasses(900_000)
  const { machine, healed } = await dumping()
  limit.now()
  expect((await healed).left).toEqual([])
  expect(machine.done).toEqual([`${node}: power off`, `${node}: power on`])
})
