// After an upgrade in the wrong order, the primary is upgraded again with the same package.
import { scenario } from 'haywire'
import { upgrade, upgradeInWrongOrder, wrongOrderOptions } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Subordinate upgraded before the primary: replication fails until the primary is upgraded again',
    disruption: 'procedure',
    ...wrongOrderOptions,
    covers: ['EXP-59', 'EXP-61'],
  },
  async t => {
    await upgradeInWrongOrder(t.expressway, {
      row: 'EXP-61',
      remedy: (expressway, primary) => upgrade(expressway, primary, { rows: ['EXP-61'] }),
    })
  },
)
