// The steps in which a subordinate is upgraded before the primary. Their system keys then differ, and replication
// fails until one of Cisco's remedies is applied.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { expectGreen } from '../expectations/clustering-shown.ts'
import { ownAlarms } from '../expectations/alarms.ts'
import type { Expressway } from '../expectations/expectations.ts'
import { upgrade } from '../expectations/upgrade.ts'
import type { ProductOptions } from '../../../scenario/product-scenario.ts'
import { repaired } from '../limits.ts'
import { notChecked } from '../../../unreadable.ts'

/** The scenario options that go with these steps. */
export const wrongOrderOptions: Omit<ProductOptions, 'system' | 'title'> = {
  needs: ['second-peer', 'upgrade'],
  checks: ['console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
  limits: { repairMs: repaired },
  timeout: '240min',
  destroys: 'for good',
}

/** The options of `upgradeInWrongOrder()`. */
export interface Remedy {
  /** the requirement that describes the remedy */
  row: string
  remedy: (expressway: Expressway, primary: ClusterNode) => Promise<unknown>
}

/** Upgrades a subordinate peer before the primary, and then applies a remedy. */
export async function upgradeInWrongOrder(expressway: Expressway, { row, remedy }: Remedy): Promise<void> {
  const { cluster, console, story, timeouts } = expressway
  const { primary, lastPeer: peer } = await expressway.roles()

  const before = await expressway.change(primary, 'before-the-upgrade')
  await expressway.expectToHave(peer, before)

  story.stage('fault')
  await upgrade(expressway, peer)
  await upgrade(expressway, primary)
  story.stage('observe')
  await expressway.expectAlarms(peer, ['20011', '40055'], { besides: ['20012'], rows: ['EXP-59', row] })
  await expressway.expectAlarms(primary, [], { by: ownAlarms, rows: [row] })
  await story.expect(message('step.what-alarm-asks', 'what the alarm of {node} asks for', { node: peer }), {
    check: 'console-as-documented',
    expected: 'a manual synchronization',
    rows: ['EXP-59'],
    look: async signal => {
      const said = await console.enter(peer, 'xStatus Alarm', signal)
      // The id of the alarm has shown the fact, so this can differ only in wording.
      if (!/manual\s+synchroni[sz]ation/i.test(said)) throw notChecked('no alarm mentions a manual synchronization')
      return { value: said, satisfied: true, observed: 'a manual synchronization' }
    },
  })
  const change = await expressway.change(primary, 'in-conflict')

  story.stage('heal')
  await remedy(expressway, primary)
  story.stage('settle')
  await expressway.expectToHave(cluster.nodes, [before, change], { rows: [row], within: timeouts.repaired })
  await expressway.expectAlarms(cluster.nodes, [], { rows: [row] })
  await expectGreen(expressway, cluster.nodes, { rows: [row] })
}
