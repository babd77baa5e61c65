// The released builder `lostPeers()`: its checks and limits, around the steps of `losePeers()`.
import type { Need } from '../../target/needs.ts'
import type { ChecksAndLimits } from '../released-names.ts'
import { expresswayScenario, type ExpresswayScenario } from './expressway.ts'
import { losePeers, type PeerLoss } from '../../systems/expressway/steps/lose-peers.ts'

interface LostPeers extends Pick<ChecksAndLimits, 'checks' | 'promises'>, PeerLoss {
  title: string
  cutsCalls?: true
  smoke?: true
  needs: Need[]
}

/**
 * Builds a scenario in which some peers lose contact with the others, keep serving and raise alarms.
 *
 * @deprecated Use `scenario()` with `system`, and call `losePeers()` in its body.
 */
export function lostPeers(
  id: `expressway/${string}`,
  { rows, lost, fault, runOn, away, checks = [], needs, ...definition }: LostPeers,
): ExpresswayScenario {
  return expresswayScenario(
    id,
    {
      ...definition,
      covers: [
        ...new Set([
          ...rows,
          'EXP-32',
          'EXP-33',
          ...(away ? ['EXP-57', 'EXP-81'] : []),
          'EXP-58',
          ...(runOn ? [] : ['EXP-66']),
        ]),
      ],
      checks: [...checks, ...(runOn ? [] : ['console-as-documented'])],
      // If the target allows SIP endpoints, check where they move.
      ...(runOn ? {} : { uses: ['sip'] }),
      limit: '30min',
      needs: ['second-peer', ...needs],
    },
    expressway => losePeers(expressway, { rows, lost, fault, runOn, away }),
  )
}
