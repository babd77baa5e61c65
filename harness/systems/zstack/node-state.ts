// The ZStack-specific state that a scenario must leave unchanged on each node: the cluster's configuration.
import type { ProductNodeState } from '../../probes/node-state.ts'
import { parseStatus } from './parse/status.ts'

export const nodeState: ProductNodeState = {
  folders: { paths: [], mayChange: [] },
  sections: () => ({ configuration: 'zsha status-conf' }),
  read(lines) {
    const { configuration } = parseStatus(lines('configuration').join('\n'))
    return { configuration: JSON.stringify(configuration, undefined, 2).split('\n') }
  },
}
