// Enforces TLS verification between the peers. It is set once, replicates to all, and takes effect as each one
// restarts.
import { message, scenario } from 'haywire'
import {
  changeClustering,
  enforce,
  expectFollowing,
  expectGreen,
  expectLogged,
  expectModeEverywhere,
  logsFrom,
  restartAlarm,
  restartAlarms,
  restartInOrder,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'TLS verification enforced on the primary: set on every peer at once, with an alarm until each restarts',
    needs: ['second-peer', 'peers-by-name'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
    ],
    covers: ['EXP-32', 'EXP-33', 'EXP-35', 'EXP-37', 'EXP-58', 'EXP-67'],
    timeout: '90min',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const primary = await expressway.primary()
    const logs = await Promise.all(cluster.nodes.map(node => logsFrom(expressway, node, 'event')))
    const saving = await logsFrom(expressway, primary, 'event')

    t.stage('steady')
    await expectGreen(expressway, cluster.nodes)

    await using enforced = await cluster.inject(changeClustering(primary, enforce))
    await expectModeEverywhere(expressway, 'Enforce', { rows: ['EXP-35'] })
    await expressway.expectAlarms(cluster.nodes, [restartAlarm], {
      besides: restartAlarms,
      rows: ['EXP-35', 'EXP-67'],
      within: timeouts.alarms,
    })
    for (const log of logs)
      await expectLogged(
        expressway,
        log,
        [
          /tls_verify - changed from: Permissive to: Enforcing/,
          /alternatesConfiguration - Changed/,
          /Event="Alarm Raised" Id="20007" UUID="e2b8e3d1-b731-4d7d-b606-4682a8f0c2e6"/,
        ],
        {
          what: message('step.new-mode-and-alarm', 'the new mode and the alarm'),
          mayBeReworded: true,
          rows: ['EXP-35', 'EXP-67'],
          within: timeouts.alarms,
        },
      )
    await expectLogged(
      expressway,
      saving,
      [/configuration\/cluster\/tls_verify - changed from: 'Permissive' to: 'Enforcing'" Src-ip="[^"]+".* User="/],
      { what: message('step.who-changed-mode', 'who changed the mode'), mayBeReworded: true, rows: ['EXP-35'] },
    )
    await restartInOrder(expressway, primary, { rows: ['EXP-37'] })
    await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-37'] })
    const change = await expressway.change(primary, 'enforced')
    await expressway.expectToHave(cluster.nodes, change, { rows: ['EXP-33'] })

    t.stage('heal')
    await enforced.heal()
    await expectModeEverywhere(expressway, 'Permissive', { rows: ['EXP-35'] })
    await restartInOrder(expressway, primary, { rows: ['EXP-37'] })
    t.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
  },
)
