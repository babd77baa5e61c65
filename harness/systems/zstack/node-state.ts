// The ZStack-specific state that a scenario must leave unchanged on each node: the cluster's configuration.
import type { ProductNodeState } from '../../probes/node-state.ts'
import { parseStatus } from './parse/status.ts'
import { Unanswered } from '../../access/unanswered.ts'

export const nodeState: ProductNodeState = {
  folders: { paths: [], mayChange: [] },
  sections: () => ({ configuration: 'zsha status-conf' }),
  read(lines, target) {
    const { configuration, errors: [error] = [] } = parseStatus(lines('configuration').join('\n'), target)
    if (configuration === null && error !== undefined) throw new Unanswered('zsha status-conf', error)
    return { configuration: JSON.stringify(configuration, undefined, 2).split('\n') }
  },
}
