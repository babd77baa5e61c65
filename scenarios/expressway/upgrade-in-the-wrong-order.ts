// After an upgrade in the wrong order the primary is upgraded once more, with the same package.
import { upgrade, wrongOrder } from 'haywire/expressway'

export default wrongOrder('expressway/upgrade-in-the-wrong-order', {
  title: 'A peer that was upgraded before the primary is in conflict with it until the primary is upgraded once more',
  row: 'EXP-61',
  remedy: (expressway, primary) => upgrade(expressway, primary, { rows: ['EXP-61'] }),
})
