// What faults rely on systemd for, on a real one: the node's own undo, restarts after a kill, and CPU quotas.
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { arm, disarm, undoFile, whetherArmed } from '../../harness/faults/armed-undo.ts'
import { killProcess, killProcessKind } from '../../harness/faults/process/kill-process.ts'
import { throttleCpu, throttleCpuKind } from '../../harness/faults/node/throttle-cpu.ts'
import { powerOff, powerOffKind } from '../../harness/faults/node/power-off.ts'
import { stopService, stopServiceKind } from '../../harness/faults/process/stop-service.ts'
import { healOpenLeases } from '../../harness/leases/heal.ts'
import { noteServices, startLostAtBoot } from '../../harness/leases/lost-at-boot.ts'
import { stopNode, stopNodeKind } from '../../harness/systems/generic/faults/stop-node.ts'
import { lostAtBoot } from '../../harness/systems/generic/booting.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { inject, output } from '../harness/faults/sandbox.ts'
import { MemoryCluster } from '../memory-cluster.ts'
import { runFiles } from '../run-files.ts'
import { untilEnd } from '../until-end.ts'
import { nodes, target } from './cluster.ts'

const [node = '', peer = ''] = nodes
const access = accessTo(target)
afterAll(() => access.close())
const sh = (command: string, on = node): Promise<string> => output(access.root(on), command)
const lease = 'a1b2c3d4'
const unitsOfLease = `systemctl list-units --all --plain --no-legend 'haywire-${lease}*'`

/** Installs a unit until the test ends. */
async function withUnit(name: string, settings: string, on = node): Promise<void> {
  const folder = '/etc/systemd/system'
  onTestFinished(async () => {
    await sh(
      `systemctl stop ${name}; rm -f ${folder}/${name} /run/systemd/system/*.wants/${name}; systemctl daemon-reload`,
      on,
    )
  })
  await sh(
    `printf '[Service]\\nExecStart=/bin/sleep 600\\n${settings}\\n' > ${folder}/${name}; systemctl daemon-reload`,
    on,
  )
}

test('the undo is not postponed by daemon-reload', async () => {
  onTestFinished(async () => void (await sh(`${disarm(lease)}; rm -f /run/undone`)))
  await sh(arm({ lease, undo: ': > /run/undone', afterMs: 8000 }))
  expect(await sh('ls /run')).not.toContain('undone')
  const afterReload = (): Promise<string> => sh('systemctl daemon-reload; ls /run')
  await expect.poll(afterReload, { timeout: 40_000, interval: 1000 }).toContain('undone')
  await expect.poll(() => sh(`${whetherArmed(lease)}; ${unitsOfLease}`), { timeout: 20_000 }).toBe('')
})

test('the timer unit of an earlier release is disarmed', async () => {
  await sh(`: > ${undoFile(lease)}; systemd-run --quiet --unit=haywire-${lease} --on-active=600s sh ${undoFile(lease)}`)
  await sh(disarm(lease))
  expect(await sh(`${whetherArmed(lease)}; ${unitsOfLease}`)).toBe('')
})

test("a killed unit that is enabled-runtime, like Debian's PostgreSQL, is started again", async () => {
  await withUnit('database.service', '[Install]\\nWantedBy=multi-user.target')
  await sh('systemctl enable --runtime --now database')
  await (await inject(access, killProcessKind, killProcess(node, 'database'))).heal()
  expect(await sh('systemctl is-active database; :')).toBe('active')
})

test('a killed unit that no boot would start is left to the cluster', async () => {
  await withUnit('resource.service', '')
  onTestFinished(async () => void (await sh('systemctl reset-failed resource; :')))
  await sh('systemctl start resource')
  await (await inject(access, killProcessKind, killProcess(node, 'resource'))).heal()
  expect(await sh('systemctl is-active resource; :')).toBe('failed')
})

test('a heal from the journal restarts what a stop took down, but nothing that the cluster manages', async () => {
  await withUnit('members.service', '', peer)
  await withUnit('members.service', '')
  const everywhere = {
    vote: 'Requires=members',
    monitor: 'BindsTo=vote',
    clone: 'Requires=members',
    exporter: 'Wants=clone.service\\nRequires=members',
  }
  for (const [name, needs] of Object.entries(everywhere))
    await Promise.all(nodes.map(on => withUnit(`${name}.service`, `[Unit]\\n${needs}.service`, on)))
  const dropIns = '/run/systemd/system/clone.service.d'
  onTestFinished(async () => void (await sh(`rm -r ${dropIns}`)))
  await sh(`mkdir ${dropIns}; echo '[Unit]' > ${dropIns}/50-pacemaker.conf`)
  await withUnit('of-primary.service', '[Unit]\\nPartOf=members.service')
  await withUnit('agent.service', '[Install]\\nWantedBy=multi-user.target')
  await sh('systemctl start exporter monitor clone', peer)
  await sh('systemctl enable --runtime agent; systemctl start exporter monitor clone of-primary agent')

  const files = runFiles()
  const kind = { ...stopNodeKind, prove: async () => ({ proven: true, evidence: '' }) as const }
  const commands = { stop: 'systemctl stop members agent', start: 'systemctl start members' }
  await inject(access, kind, stopNode(node, commands), files)
  expect(await healOpenLeases({ ...files, access, kinds: { [kind.name]: kind }, by: 'guardian' })).toEqual({
    healed: [expect.stringContaining('Haywire started agent.service, vote.service, monitor.service, which')],
    left: [],
  })
  expect(await sh('systemctl is-active monitor clone of-primary; :')).toBe('active\ninactive\ninactive')
})

test('the dependents of a stopped service return, even if they need each other, unless they have moved', async () => {
  await withUnit('base.service', '')
  await withUnit('left.service', '[Unit]\\nRequires=base.service right.service')
  await withUnit('right.service', '[Unit]\\nRequires=left.service')
  await Promise.all(nodes.map(on => withUnit('role.service', '[Unit]\\nPartOf=base.service', on)))
  await sh('systemctl start left role')
  const stopped = await inject(access, stopServiceKind, stopService(node, 'base'))
  await sh('systemctl start role', peer)
  await stopped.heal()
  expect(await sh('systemctl is-active left right role; :')).toBe('active\nactive\ninactive')
})

test("a kill by name hits only the unit with the endpoint's port, and the heal starts that unit", async () => {
  await withUnit('other.service', 'ExecStart=\\nExecStart=/usr/bin/python3 -m http.server 81')
  await sh('systemctl start other')
  const pidOf = (unit: string): Promise<string> => sh(`systemctl show --value -p MainPID ${unit}`)
  const [web, other] = await Promise.all(['web', 'other'].map(pidOf))
  await (await inject(access, killProcessKind, killProcess(node, 'python3'))).heal()
  expect(await pidOf('other')).toBe(other)
  expect([web, '0']).not.toContain(await pidOf('web'))
})

test('a real-time unit that a failover may start prevents a CPU quota', async () => {
  // systemd only keeps a unit loaded while it runs, or while another one refers to it.
  await withUnit('watchdog.service', 'CPUSchedulingPolicy=rr')
  await withUnit('manager.service', '[Unit]\\nAfter=watchdog.service')
  await sh('systemctl start manager')
  const root = access.root(node)
  const kernel = 'cat() { echo CONFIG_RT_GROUP_SCHED=y; }'
  const withRtGroups = new MemoryCluster({ root: { ...root, run: command => root.run(`${kernel}\n${command}`) } })
  await expect(inject(withRtGroups, throttleCpuKind, throttleCpu(node, 20))).rejects.toThrow(
    `${node} has real-time services (watchdog.service)`,
  )
})

test('a CPU quota is proven by the kernel, not by the exit code of systemctl', async () => {
  await (await inject(access, throttleCpuKind, throttleCpu(node, 20))).heal()
  const root = access.root(node)
  // As if the kernel had refused the quota, on a node so busy that a loop gets little of a processor.
  const refused = `systemctl() { [ "$1" = set-property ] || command systemctl "$@"; }
alias systemd-run='echo 0.1 0.0 1.0; :'`
  const busy = new MemoryCluster({ root: { ...root, run: command => root.run(`${refused}\n${command}`) } })
  await expect(inject(busy, throttleCpuKind, throttleCpu(node, 20))).rejects.toThrow(
    `the kernel of ${node} has no quota for system.slice`,
  )
})

test('a disabled service returns after a boot only if the start command names it, and all nodes ran it', async () => {
  // Without [Install], a unit is not disabled, but a helper that others start.
  const settings = '[Unit]\\nRequires=network-online.target\\n[Install]\\nWantedBy=multi-user.target'
  for (const name of ['agent', 'database', 'role'])
    await Promise.all(nodes.map(on => withUnit(`${name}.service`, settings, on)))
  await Promise.all(nodes.map(on => sh('systemctl start agent database', on)))
  await sh('systemctl start role')
  const generic = { ...target, promises: [], onNodes: { start: 'systemctl start agent role', services: ['sleep'] } }
  const lost = await lostAtBoot({ ...access, target: generic } as never, untilEnd())
  expect(lost?.why).toContain('`afterBoot: systemctl start database.service`')
  const files = runFiles()
  await noteServices(files.journal, { access, signal: untilEnd() })
  await (await inject(access, powerOffKind, powerOff(node), files)).heal()
  await startLostAtBoot({ ...files, access: { ...access, target: generic }, by: 'guardian' })
  expect(await sh('systemctl is-active agent database role; :')).toBe('active\ninactive\ninactive')
})
