// A node loses its disk and is replaced by a newly installed machine. Installing the HA suite may restart the VM.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  convergence,
  currentConfiguration,
  expectConfiguration,
  expectRunsAgain,
  hostLate,
  install,
  installationStall,
  moveVm,
  outage,
  reconnect,
  replace,
  viewsAgree,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Node replaced after losing its disk: the newly installed machine joins and can run the management VM',
    needs: ['workload', 'suite', 'power', 'reinstall'],
    disruption: 'procedure',
    checks: [
      'no-split-brain',
      'content-is-intact',
      'no-data-loss',
      'write-stall-within-limit',
      'cluster-converges',
      'one-configuration',
      'console-as-documented',
      'gui-as-documented',
      'every-fault-proven-and-healed',
    ],
    limits: {
      outageMs: outage,
      writeStallMs: installationStall,
      convergenceMs: convergence,
      viewsAgreeMs: viewsAgree,
      hostLateMs: hostLate,
    },
    covers: ['ZST-73'],
    timeout: '14min',
    destroys: 'for a while',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const first = await zstack.primary()
    const [lost, healthy] = zstack.othersThan(first)

    t.stage('observe')
    await replace(zstack, lost, ['ZST-73'])
    await zstack.expectStatus(healthy, { runsOn: [first.name] }, { rows: ['ZST-73'] })
    const configuration = await currentConfiguration(zstack, healthy)
    await install(zstack, healthy, { configuration, rows: ['ZST-73'] })
    const elected = await expectRunsAgain(zstack, healthy, { rows: ['ZST-73'] })
    await zstack.expectHealthy(elected, { by: lost, within: timeouts.rejoined, rows: ['ZST-73'] })
    await reconnect(zstack, lost, ['ZST-73'])
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-73'] })
    await expectConfiguration(zstack, configuration, { within: timeouts.shown, rows: ['ZST-73'] })

    // The VM must fail over from an old node, so that the quorum of a three-node cluster depends on the new one.
    const isOnNewNode = elected.name === lost.name
    const primary = isOnNewNode ? first : elected
    if (isOnNewNode) await moveVm(zstack, elected, { to: primary, by: 'address', rows: ['ZST-73'] })
    t.stage('fault')
    await using loss = await cluster.inject(powerOff(primary))
    t.stage('observe')
    await zstack.expectMovedFrom(primary, { rows: ['ZST-73'] })
    await zstack.expectAcknowledged(
      message(
        'step.zones-acknowledged-with-new-node-in-majority',
        'the VM accepts new zones with the new node in the quorum',
      ),
      { rows: ['ZST-73'] },
    )
    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await zstack.expectSteady({ within: timeouts.rejoined, rows: ['ZST-73'] })
    const last = await zstack.primary()
    if (last.name !== lost.name) await moveVm(zstack, last, { to: lost, by: 'address', rows: ['ZST-73'] })
  },
)
