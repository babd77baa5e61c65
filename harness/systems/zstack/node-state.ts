// The ZStack-specific state that a scenario must leave unchanged on each node: the cluster's configuration.
import type { ProductNodeState } from '../../probes/node-state.ts'
import type { Target } from '../../target/target.ts'
import { configurationFact, configurationRead } from './facts/configuration.ts'
import { Sections } from './facts/sections.ts'

export const nodeState: ProductNodeState = {
  folders: { paths: [], mayChange: [] },
  sections: (target): Record<string, string> => (isBuiltIn(target) ? { configuration: 'zsha status-conf' } : {}),
  read(lines, target) {
    if (!isBuiltIn(target)) return { configuration: [] }
    const printed = new Sections(lines('configuration').join('\n'), target)
    return { configuration: configurationLines(configurationFact.builtIn(printed)) }
  },
}

export function configurationLines(configuration: object | null = null): string[] {
  return JSON.stringify(configuration, undefined, 2).split('\n')
}

/** An owner's source is compared with the other readings instead. */
function isBuiltIn({ readings, unwatched }: Target): boolean {
  const { name } = configurationFact
  return (readings?.[name] ?? readings?.[configurationRead] ?? unwatched?.[name]) === undefined
}
