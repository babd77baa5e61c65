// A configuration is imported while a node is down. That node must have it when it returns, and so must a management VM
// that another node starts.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  importConfig,
  currentConfiguration,
  expectConfiguration,
  expectNameServer,
  haltVm,
  withNameServer,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Configuration imported while a node is down: the node catches up, and any node starts the VM with it',
    needs: ['power', 'vm-login'],
    disruption: { failure: 'node-loss', affects: 'standby', primary: 'may-move', checkSurvivors: false },
    checks: ['one-configuration'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time', 'service-responds'],
        during: 'fault',
        why: message('exemption.vm-stopped', 'the scenario stops the management VM on purpose'),
      },
    ],
    covers: ['ZST-41'],
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [away, present] = zstack.othersThan(primary)
    const configuration = await currentConfiguration(zstack, present)
    const changed = withNameServer(configuration)

    t.stage('fault')
    await using absence = await cluster.inject(powerOff(away))
    // Until the node is reported lost, consul may have no leader and reject writes.
    const alive = zstack.othersThan(away).map(({ name }) => name)
    await zstack.expectStatus(present, { alive }, { within: timeouts.ended })
    await using imported = await cluster.inject(importConfig(present, changed))
    t.stage('heal')
    await absence.heal()
    t.stage('observe')
    await expectConfiguration(zstack, { ...configuration, ...changed }, { within: timeouts.rejoined, rows: ['ZST-41'] })
    await zstack.expectSteady({ within: timeouts.rejoined })

    t.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    t.stage('observe')
    const successor = await zstack.expectMovedFrom(primary, { rows: ['ZST-41'] })
    await expectNameServer(zstack, { asked: true, rows: ['ZST-41'] })

    t.stage('heal')
    await loss.heal()
    await imported.heal()
    await using halted = await cluster.inject(haltVm(successor))
    t.stage('settle')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    await halted.heal()
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
