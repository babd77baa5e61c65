// The released builder `wrongOrder()`: its checks and limits, around the steps of `upgradeInWrongOrder()`.
import { repaired } from '../../systems/expressway/limits.ts'
import { plainScenario, type ExpresswayScenario } from './expressway.ts'
import { upgradeInWrongOrder, type Remedy } from '../../systems/expressway/steps/upgrade-in-wrong-order.ts'

interface WrongOrder extends Remedy {
  title: string
}

/**
 * Builds a scenario that upgrades a subordinate peer before the primary, and then applies a remedy.
 *
 * @deprecated Use `scenario()` with `system`, and call `upgradeInWrongOrder()` in its body.
 */
export function wrongOrder(id: `expressway/${string}`, { title, row, remedy }: WrongOrder): ExpresswayScenario {
  return plainScenario(
    id,
    {
      title,
      destroys: 'for good',
      covers: ['EXP-59', row],
      checks: ['console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
      limits: { repairMs: repaired },
      limit: '240min',
      needs: ['second-peer', 'upgrade'],
    },
    expressway => upgradeInWrongOrder(expressway, { row, remedy }),
  )
}
