// Reads the configuration of management-node HA from `zsha status-conf`, so that a run can detect changes to it.
import { firstAnswer, type Configuration } from '../contract/configuration.ts'
import { printedStatus } from './access/printed-status.ts'
import { nodeState } from './node-state.ts'

export const configuration: Configuration = {
  read: (access, signal) =>
    firstAnswer(
      access.target,
      async node => {
        const printed = await printedStatus(access, node, signal, 'zsha status-conf')
        return nodeState.read(() => printed.split('\n'), access.target).configuration as string[]
      },
      signal,
    ),
  undo: () => ['zsha export-config, correct the file, zsha import-config /tmp/current.config.json'],
}
