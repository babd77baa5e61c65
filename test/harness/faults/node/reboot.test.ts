// A reboot counts only if the node is in a new boot, and a node that stays down is never reset. No command really runs.
import { readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { AccessError, type Access, type Shell } from '../../../../harness/access.ts'
import { gracefulRebootKind, reboot } from '../../../../harness/faults/node/reboot.ts'
import { healRun } from '../../../../harness/leases/heal.ts'
import { Leases, NotProven } from '../../../../harness/leases/lease.ts'
import { faultKinds } from '../../../../harness/systems/index.ts'
import type { Target } from '../../../../harness/target/target.ts'
import { VirtualClock } from '../../../model/rig/virtual-clock.ts'
import { runFiles } from '../../../run-files.ts'
import { inject } from '../sandbox.ts'
import { machineTarget, ScriptedMachine } from '../scripted-machine.ts'

const node = 'primary-node'

type Behaviour = 'reboots' | 'complains' | 'refuses' | 'ignores' | 'pretends' | 'stays down'

class Machine extends ScriptedMachine {
  requests = 0
  uptime = (): string => `${Math.floor((Date.now() - this.#bootedAt) / 60_000)} minutes`
  #bootedAt = Date.now() - 90_000
  readonly #behaviour: Behaviour

  constructor(behaviour: Behaviour, target = machineTarget) {
    super(target)
    this.#behaviour = behaviour
  }

  override root(name: string): Shell {
    const shell = super.root(name)
    const run: Shell['run'] = async command =>
      command.endsWith('\nreboot') ? { code: 1, stdout: '', stderr: this.#request(), tookMs: 1 } : shell.run(command)
    return { ...shell, run }
  }

  readonly readSource: Access['readSource'] = async (_source, { called }) => {
    const value = called === 'uptime' ? this.uptime() : this.#request()
    return {
      answer: true,
      value,
      shown: value,
      output: { text: value },
      ...(called === 'reboot' && { problem: value }),
    }
  }

  /** Returns a refusal, or ends the session. */
  #request(): string {
    this.requests += 1
    if (this.#behaviour === 'refuses') return 'Operation inhibited'
    if (this.#behaviour !== 'ignores') void this.#goDown()
    if (this.#behaviour === 'complains') return 'Unexpected words'
    throw new AccessError('broken', 'the connection was closed')
  }

  async #goDown(): Promise<void> {
    await pause(10_000)
    this.crashed.add(node)
    await pause(200_000)
    if (this.#behaviour === 'pretends') this.crashed.delete(node)
    if (!['reboots', 'complains'].includes(this.#behaviour)) return
    this.#bootedAt = Date.now() - 120_000
    this.reboot(node)
  }
}

function appliance(host = '198.51.100.77', own: object = { command: 'reload' }): Target {
  const nodes = machineTarget.nodes.map(({ root, ...one }) => ({ ...one, ssh: { ...root, host } }))
  return { ...machineTarget, system: 'described', nodes, onNodes: { reboot: own, uptime: 'show uptime' } } as Target
}

async function inVirtualTime(work: () => Promise<void>): Promise<void> {
  const clock = new VirtualClock()
  using _ = clock.install()
  await clock.run(work(), 3_600_000)
}

for (const [title, target] of Object.entries({ machine: machineTarget, appliance: appliance() })) {
  test(`${title}: the fault is healed when the node is back, without a call or power control`, () =>
    inVirtualTime(async () => {
      const files = runFiles()
      const machine = new Machine('reboots', { ...target, power: undefined })
      const lease = await inject(machine, gracefulRebootKind, reboot(node), files)
      await pause(190_000)
      expect([lease.isOver, files.phases().at(-1)]).toEqual([false, 'proven graceful-reboot'])
      await pause(15_000)
      expect([lease.isOver, files.phases().at(-1)]).toEqual([true, 'proven-healed graceful-reboot'])
      await lease.heal()
      expect(machine.requests).toBe(1)
    }))

  test.for<[Behaviour, string, string]>([
    ['refuses', 'NotProven', 'Operation inhibited'],
    ['ignores', 'NotProven', 'answers, and has not rebooted'],
    ['pretends', 'NotProven', 'answers, and has not rebooted'],
    ['stays down', 'NotHealed', 'look at its console'],
  ])(`${title}: a node that %s gives %s, and its power is left alone`, ([behaviour, name, why]) =>
    inVirtualTime(async () => {
      const machine = new Machine(behaviour, target)
      const healed = inject(machine, gracefulRebootKind, reboot(node)).then(lease => lease.heal())
      await expect(healed).rejects.toMatchObject({ name, message: expect.stringContaining(why) })
      expect([machine.requests, machine.done]).toEqual([1, []])
    }),
  )

  test(`${title}: a request that seems to fail is not healed until its reboot is over`, () =>
    inVirtualTime(async () => {
      const files = runFiles()
      const machine = new Machine('complains', target)
      await expect(inject(machine, gracefulRebootKind, reboot(node), files)).rejects.toThrow('Unexpected words')
      expect(readFileSync(files.journal.path, 'utf8')).toContain('answers in a new boot')
    }))
}

test('an interrupt just after the command waits for the reboot that is still to come', () =>
  inVirtualTime(async () => {
    const parts = { access: new Machine('reboots'), ...runFiles(), kinds: faultKinds }
    const leases = new Leases(parts)
    const outcome = leases.inject(reboot(node)).catch((error: unknown) => error)
    await pause(1000)
    expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
    expect(await outcome).toBeInstanceOf(NotProven)
    expect(readFileSync(parts.journal.path, 'utf8')).toContain('answers in a new boot')
    expect(await healRun({ ...parts, by: 'heal' })).toEqual({ healed: [], left: [] })
  }))

const ownBoot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()

test.for<[string, Target, Partial<Machine>]>([
  ['the machine that Haywire runs on', machineTarget, { facts: { boot: ownBoot } }],
  ['is a container', machineTarget, { facts: { container: '/.dockerenv' } }],
  ['it needs a root shell', { ...appliance(), system: 'ssm' }, {}],
  ['is reached at 127.0.1.1', appliance('127.0.1.1'), {}],
  ['would run on the test host', appliance(undefined, { clientCommand: 'true' }), {}],
  ['must find seconds', appliance(), { uptime: () => 'since Monday' }],
  ['could not prove a reboot yet', appliance(), { uptime: () => '0 days' }],
])('nothing is sent if: %s', async ([why, target, changes]) => {
  const machine = Object.assign(new Machine('refuses', target), changes)
  await expect(inject(machine, gracefulRebootKind, reboot(node))).rejects.toThrow(why)
  expect(machine.requests).toBe(0)
})
