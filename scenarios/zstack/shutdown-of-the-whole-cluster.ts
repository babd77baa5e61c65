// The whole cluster is shut down for maintenance and restarted in the manual's order. A step that comes too early must
// be refused.
import { message, scenario } from 'haywire'
import { shutDown, stopService } from 'haywire/faults'
import {
  savePlatformState,
  expectPlatform,
  expectRefused,
  expectStartRefused,
  expectVm,
  outageWithoutMajority,
  setHaSwitchByHand,
  setHostsByHand,
  startVmByHand,
  vmOfEachLevel,
  zshaStop,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Cluster shut down and restarted in the documented order: the management VM returns, then business VMs by HA level',
    needs: ['power', 'root-shell', 'business-vms'],
    disruption: { failure: 'graceful-stop', affects: 'all' },
    checks: ['no-primary-without-quorum', 'business-vms-by-their-level'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time', 'service-responds'],
        during: 'fault',
        why: message('exemption.vm-stopped', 'the scenario stops the management VM on purpose'),
      },
    ],
    limits: { outageMs: outageWithoutMajority },
    covers: ['ZST-54', 'ZST-55', 'ZST-56', 'ZST-57', 'ZST-58', 'ZST-59', 'ZST-60', 'ZST-61', 'ZST-62', 'ZST-63'],
    timeout: '15min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const { nodes } = cluster
    const first = await zstack.primary()

    t.stage('steady')
    const { neverStop, none } = await vmOfEachLevel(zstack)
    const both = (state: string) => ({ vms: { [neverStop.name]: { state }, [none.name]: { state } } })

    t.stage('fault')
    await using hands = await cluster.inject(savePlatformState(cluster))
    await setHaSwitchByHand(zstack, false, { rows: ['ZST-54'] })
    await setHostsByHand(zstack, nodes, 'Maintenance', { rows: ['ZST-55'] })
    await expectPlatform(
      zstack,
      message('step.maintenance-mode-has-stopped-all-vms', 'maintenance mode has stopped all VMs'),
      both('Stopped'),
      { rows: ['ZST-55'] },
    )
    await expectStartRefused(zstack, none)
    await using stop = await cluster.inject(zshaStop(first), { for: '60min' })
    // `zsha stop` leaves consul running.
    const status = { runsOn: [], services: [], alive: nodes.map(({ name }) => name) }
    for (const node of nodes) await zstack.expectStatus(node, status, { within: timeouts.moved, rows: ['ZST-56'] })
    await zstack.expectNoApi({ for: '5s', rows: ['ZST-56'] })
    await using off = new AsyncDisposableStack()
    const losses = []
    for (const node of nodes) losses.push({ node, loss: off.use(await cluster.inject(shutDown(node))) })

    t.stage('heal')
    await losses.find(({ node }) => node === first)?.loss.heal()
    t.stage('observe')
    // Only on a twin: the manual gives the order, but does not say what happens in a different order.
    if (cluster.target.twin)
      await expectRefused(zstack, first, 'zsha start', {
        called: message('step.zsha-start-too-early', 'zsha start before the other nodes are up'),
        rows: ['ZST-58'],
      })
    t.stage('heal')
    await Promise.all(losses.map(({ loss }) => loss.heal()))
    t.stage('observe')
    await zstack.expectNowhere(first, { for: timeouts.takenOver, rows: ['ZST-57'] })
    const [other] = zstack.othersThan(first)
    t.stage('fault')
    // Only on a twin: on a real cluster, consul may not be a separate service, or may itself wait for `zsha start`.
    await using consul = cluster.target.twin
      ? await cluster.inject(stopService(other, 'consul', { untilStarted: true }))
      : undefined
    t.stage('heal')
    await stop.heal()
    t.stage('observe')
    await zstack.expectStatus(first, { alive: status.alive }, { within: timeouts.rejoined, rows: ['ZST-58'] })
    await consul?.heal()
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-after-zsha-start', 'the VM accepts new zones after zsha start'),
      { rows: ['ZST-58'] },
    )
    const primary = await zstack.primary()
    await zstack.expectHealthy(primary, { by: first, within: timeouts.rejoined, rows: ['ZST-59'] })
    const maintained = nodes.map(({ name }) => [name, { state: 'Maintenance' }] as const)
    await zstack.expectHosts(Object.fromEntries(maintained), { within: timeouts.hosts, rows: ['ZST-59'] })
    for (const node of nodes) await setHostsByHand(zstack, [node], 'Enabled', { rows: ['ZST-60'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-60'] })
    await expectPlatform(
      zstack,
      message('step.no-vm-starts-while-ha-switch', 'no VM starts while the HA switch is off'),
      both('Stopped'),
      {
        for: timeouts.untouched,
      },
    )
    await setHaSwitchByHand(zstack, true, { rows: ['ZST-61'] })
    await expectVm(zstack, neverStop, 'runs again', { within: timeouts.restarted, rows: ['ZST-62'] })
    await expectVm(zstack, none, 'stays stopped', { for: timeouts.untouched, rows: ['ZST-63'] })
    await startVmByHand(zstack, none, { rows: ['ZST-63'] })
    await hands.heal()
  },
)
