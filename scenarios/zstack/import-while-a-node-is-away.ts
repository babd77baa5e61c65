// A configuration is imported while a node is down. That node must have it when it returns, and so must a management VM
// that another node starts.
import { powerOff } from 'haywire/faults'
import {
  configured,
  currentConfiguration,
  expectConfiguration,
  expectNameServer,
  haltVm,
  withNameServer,
  zstackScenario,
} from 'haywire/zstack'

export default zstackScenario(
  'zstack/import-while-a-node-is-away',
  {
    title: 'Configuration imported while a node is down: the node catches up, and any node starts the VM with it',
    covers: ['ZST-41'],
    checks: ['one-configuration'],
    limit: '10min',
    needs: ['power', 'vm-login'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [away, present] = zstack.othersThan(primary)
    const configuration = await currentConfiguration(zstack, present)
    const changed = withNameServer(configuration)

    story.stage('fault')
    await using absence = await cluster.inject(powerOff(away))
    // Until the node is reported lost, consul may have no leader and reject writes.
    const alive = zstack.othersThan(away).map(({ name }) => name)
    await zstack.expectStatus(present, { alive }, { within: timeouts.ended })
    await using imported = await cluster.inject(configured(present, changed))
    story.stage('heal')
    await absence.heal()
    story.stage('observe')
    await expectConfiguration(zstack, { ...configuration, ...changed }, { within: timeouts.rejoined, rows: ['ZST-41'] })
    await zstack.expectSteady({ within: timeouts.rejoined })

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    story.stage('observe')
    const successor = await zstack.expectMovedFrom(primary, { rows: ['ZST-41'] })
    await expectNameServer(zstack, { asked: true, rows: ['ZST-41'] })

    story.stage('heal')
    await loss.heal()
    await imported.heal()
    await using halted = await cluster.inject(haltVm(successor))
    story.stage('settle')
    await expectNameServer(zstack, { asked: false, rows: ['ZST-41'] })
    await halted.heal()
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
