// Runs a command that acts as the cluster's client: in the client container or pod, or else on this host.
import { runInClient } from '../../access/container/client.ts'
import { runHere, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import { knownAddressOf } from '../../host/host-names.ts'
import { clientVariables, forTestHost } from '../../own-commands.ts'
import { addressOf, hasContainers, noAddress } from '../../target/target.ts'
import { withMemo } from './client-memo.ts'
import { nodesWith, sharedUrlOf } from './endpoint.ts'
import { voterAddressesIn } from '../../target/untested.ts'
import { bracketed } from '../../text/ip-address.ts'
import type { GenericTarget } from './target.ts'
import { relayOf } from '../../kubernetes/clients/relay.ts'

export type ClientSettings = Pick<GenericTarget, 'onThisHost'> &
  Partial<Pick<GenericTarget, 'nodes' | 'doors' | 'clientContainer' | 'kubernetes' | 'untested'>>

type Options = CommandLimits & { env?: Record<string, string> }

export function runAsClient(client: ClientSettings, command: string, options: Options): Promise<CommandExit> {
  return withMemo(client.onThisHost, HAYWIRE_MEMO =>
    runWhereClientsAre(client, command, { ...options, env: { HAYWIRE_MEMO, ...options.env } }),
  )
}

/** The command learns of no other server than this node. Without a node, it gets an address that leads nowhere. */
export function runAsClientOf(
  name: string | undefined,
  client: ClientSettings,
  command: string,
  options: Options,
): Promise<CommandExit> {
  const { nodes = [], doors = {} } = client
  const node = nodes.find(one => one.name === name)
  const address = node ? addressOf(node) : noAddress
  const [server = ''] = serversOf({ nodes: node ? [node] : nodes, doors })
  // An empty list would send a client that knows only the endpoints to its default server, perhaps on the test host.
  const knowsNodes = /HAYWIRE_(?:ADDRESS|SERVERS)/.test(JSON.stringify([command, client.onThisHost.env]))
  const ports = sharedTcpUrls(doors).map(({ port }) => port)
  const env = {
    HAYWIRE_ADDRESS: address,
    HAYWIRE_ADDRESSES: address,
    HAYWIRE_SERVERS: node ? server : server.replace(/.*:/, `${noAddress}:`),
    HAYWIRE_ENDPOINTS: knowsNodes ? '' : ports.map(port => `${bracketed(address)}:${port}`).join(' '),
    HAYWIRE_WITNESSES: '',
  }
  // It has a memo of its own, so that the other clients do not follow it to this node.
  return withMemo({}, HAYWIRE_MEMO =>
    runWhereClientsAre(client, command, { ...options, env: { ...options.env, ...env, HAYWIRE_MEMO } }),
  )
}

async function runWhereClientsAre(client: ClientSettings, command: string, options: Options): Promise<CommandExit> {
  const { onThisHost, nodes = [], clientContainer, kubernetes } = client
  const env = { ...variablesFor(client), ...options.env }
  if (runsInClientPod(client)) return relayOf({ kubernetes, nodes }).run(command, { ...options, env })
  return clientContainer
    ? runInClient(clientContainer, command, { ...options, env })
    : runHere(command, { ...options, env: forTestHost(env, { nodes }), folder: onThisHost.folder, isClient: true })
}

/** What every client command gets. A pod's address can change during a run. */
export function variablesFor(client: ClientSettings): Record<string, string> {
  const { onThisHost, nodes = [], doors = {}, clientContainer, kubernetes, untested = [] } = client
  const endpoints = sharedTcpUrls(doors).map(
    ({ hostname, port }) => `${clientContainer ? hostname : knownAddressOf(hostname)}:${port}`,
  )
  return {
    ...clientVariables({ kubernetes, nodes, onThisHost }),
    HAYWIRE_ENDPOINTS: endpoints.join(' '),
    HAYWIRE_SERVERS: serversOf({ nodes, doors }).join(' '),
    HAYWIRE_WITNESSES: nodes
      .filter(({ role }) => role === 'witness')
      .map(addressOf)
      .concat(voterAddressesIn(untested))
      .join(' '),
  }
}

export function needsClientContainer({ nodes = [], onThisHost }: Partial<GenericTarget>): boolean {
  return onThisHost?.inImage === true && hasContainers({ nodes })
}

/** The test host cannot reach pods, so for them `inImage` is the default. */
export function runsInClientPod({ kubernetes, onThisHost }: Partial<GenericTarget>): boolean {
  return kubernetes !== undefined && onThisHost?.inImage !== false
}

/** The commands that `inImage` applies to, each with its place in the target. */
export function clientCommandsOf({
  doors: endpoints,
  onThisHost,
}: GenericTarget): { path: string[]; command: string }[] {
  const { once, write, writeEach, read, readContent, set, get, remove, logIn, useLogin, logOut } = onThisHost
  return [
    ...Object.entries(endpoints).flatMap(([name, one]) =>
      'url' in one || one.onAnyNode ? [] : { path: ['doors', name], command: one.command },
    ),
    ...Object.entries({ once, write, writeEach, read, readContent, set, get, remove, logIn, useLogin, logOut }).flatMap(
      ([key, command]) => (command === undefined ? [] : { path: ['onThisHost', key], command }),
    ),
  ]
}

function sharedTcpUrls(endpoints: GenericTarget['doors']): URL[] {
  return Object.values(endpoints)
    .flatMap(endpoint => sharedUrlOf(endpoint) ?? [])
    .filter(({ protocol }) => protocol === 'tcp:')
}

/** HOST:PORT of the first TCP endpoint that each node has. */
function serversOf({ nodes, doors }: Pick<GenericTarget, 'nodes' | 'doors'>): string[] {
  const endpoint = Object.values(doors)
    .filter(one => 'url' in one)
    .find(({ url }) => url.startsWith('tcp://NODE:'))
  if (!endpoint) return []
  const { port } = new URL(endpoint.url)
  return nodesWith(endpoint, nodes).map(node => `${bracketed(addressOf(node))}:${endpoint.ports?.[node.name] ?? port}`)
}
