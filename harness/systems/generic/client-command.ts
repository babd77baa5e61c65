// Runs a command that acts as the cluster's client: in the client container if there is one, or else on this host.
import { runInClient } from '../../access/container/client.ts'
import { runHere, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import { knownAddressOf } from '../../host/host-names.ts'
import { clientVariables } from '../../own-commands.ts'
import { hasContainers } from '../../target/target.ts'
import { isOnEachNode } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

export type ClientSettings = Pick<GenericTarget, 'onThisHost'> &
  Partial<Pick<GenericTarget, 'nodes' | 'doors' | 'clientContainer'>>

export async function runAsClient(
  { onThisHost, nodes = [], doors = {}, clientContainer }: ClientSettings,
  command: string,
  options: CommandLimits & { env?: Record<string, string> },
): Promise<CommandExit> {
  const endpoints = sharedTcpUrls(doors).map(
    ({ hostname, port }) => `${clientContainer ? hostname : knownAddressOf(hostname)}:${port}`,
  )
  const env = { ...clientVariables({ nodes, onThisHost }), HAYWIRE_ENDPOINTS: endpoints.join(' '), ...options.env }
  return clientContainer
    ? runInClient(clientContainer, command, { ...options, env })
    : runHere(command, { ...options, env, folder: onThisHost.folder })
}

export function needsClientContainer({ nodes = [], onThisHost }: Partial<GenericTarget>): boolean {
  return onThisHost?.inImage === true && hasContainers({ nodes })
}

function sharedTcpUrls(endpoints: GenericTarget['doors']): URL[] {
  return Object.values(endpoints)
    .flatMap(endpoint => ('url' in endpoint && !isOnEachNode(endpoint) ? new URL(endpoint.url) : []))
    .filter(({ protocol }) => protocol === 'tcp:')
}
