// After an upgrade in the wrong order, the primary is upgraded again with the same package.
import { upgrade, wrongOrder } from 'haywire/expressway'

export default wrongOrder('expressway/upgrade-in-the-wrong-order', {
  title: 'Subordinate upgraded before the primary: replication fails until the primary is upgraded again',
  row: 'EXP-61',
  remedy: (expressway, primary) => upgrade(expressway, primary, { rows: ['EXP-61'] }),
})
