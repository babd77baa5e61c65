// Reads the configuration of management-node HA from `zsha status-conf`, so that a run can detect changes to it.
import { firstAnswer, type Configuration } from '../contract/configuration.ts'
import { ifChecked } from '../../unreadable.ts'
import { readFacts } from '../shared/facts/read-facts.ts'
import { statusOrigin } from './access/printed-status.ts'
import { configurationFact } from './facts/configuration.ts'
import { configurationLines } from './node-state.ts'

export const configuration: Configuration = {
  read: (access, signal) =>
    firstAnswer(
      access.target,
      async node => {
        const origin = statusOrigin({ access, node, signal }, 'zsha status-conf')
        const shown = await readFacts({ configuration: configurationFact }, origin)
        return configurationLines(ifChecked(() => shown.configuration))
      },
      signal,
    ),
  undo: () => ['zsha export-config, correct the file, zsha import-config /tmp/current.config.json'],
}
