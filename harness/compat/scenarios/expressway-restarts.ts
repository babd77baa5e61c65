// The released builder `restarts()`: its checks and limits, around the steps of `restartPeers()`.
import { expresswayScenario, type ExpresswayScenario } from './expressway.ts'
import { restartPeers, type RestartOrder } from '../../systems/expressway/steps/restart-peers.ts'

interface Restarts extends RestartOrder {
  title: string
}

/**
 * Builds a scenario that restarts the peers one at a time, in a given order.
 *
 * @deprecated Use `scenario()` with `system`, and call `restartPeers()` in its body.
 */
export function restarts(id: `expressway/${string}`, { title, rows = [], order }: Restarts): ExpresswayScenario {
  return expresswayScenario(
    id,
    {
      title,
      covers: ['EXP-32', 'EXP-33', ...rows, 'EXP-54', 'EXP-58'],
      checks: ['console-as-documented'],
      limit: '60min',
      needs: ['second-peer', 'root-shell'],
    },
    expressway => restartPeers(expressway, { rows, order }),
  )
}
