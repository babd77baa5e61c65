// After an upgrade in the wrong order, the primary is upgraded again with the same package.
import { scenario } from 'haywire'
import { repaired, upgrade, upgradeInWrongOrder } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Subordinate upgraded before the primary: replication fails until the primary is upgraded again',
    needs: ['second-peer', 'upgrade'],
    disruption: 'procedure',
    checks: ['console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    limits: { repairMs: repaired },
    covers: ['EXP-59', 'EXP-61'],
    timeout: '240min',
    destroys: 'for good',
  },
  async t => {
    await upgradeInWrongOrder(t.expressway, {
      row: 'EXP-61',
      remedy: (expressway, primary) => upgrade(expressway, primary, { rows: ['EXP-61'] }),
    })
  },
)
