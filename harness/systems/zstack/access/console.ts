// Runs `zsha status` on a node, and translates the addresses in its output into node names.
import type { Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Target } from '../../../target/target.ts'
import { digestOf } from './cluster-configuration.ts'
import { errorAboutVm, parseStatus } from '../parse/status.ts'
import { printedStatus, type StatusCommand } from './printed-status.ts'
import { wordingFor } from '../labels.ts'
import { Unanswered } from '../../../access/unanswered.ts'

/** A node's `zsha status`. Lists are in the target's node order; an unknown node comes last, as its address. */
export interface ZshaWord {
  /** The nodes that run a copy of the management VM. */
  runsOn: string[]
  /** The nodes that run the HA services. */
  services: string[]
  /** The consul members that are alive, or null if the console does not print them. */
  alive: string[] | null
  /** `done.` if the shared volume is writable, or null if the console does not print it. */
  hostIo: string | null
  /** A digest of the cluster's configuration. Only `zsha status-conf` prints it. */
  configuration?: string
}

/** Runs the status command and parses its output. Rejects with NotUnderstood if the output cannot be parsed. */
export async function askConsole(
  access: Access,
  node: NodeLike,
  signal: AbortSignal,
  command?: StatusCommand,
): Promise<ZshaWord> {
  return wordOf(await printedStatus(access, nameOf(node), signal, command), access.target)
}

/** Returns the address and the name by which zsha knows a node, which may differ from those in the target file. */
export async function addressedAs(
  access: Access,
  asked: string,
  node: string,
  signal: AbortSignal,
): Promise<{ address: string; name: string }> {
  const { services, members } = parseStatus(await printedStatus(access, asked, signal), access.target)
  // A lost node stays in consul's member list.
  const known = [
    ...services,
    ...(members ?? []).map(({ node, address }) => ({ name: node, address: address.replace(/:\d+$/, '') })),
  ]
  const found = known.find(({ address }) => nodeAt(access.target, address) === node)
  if (!found) throw new Error(`zsha status on ${asked} does not list ${node}`)
  return found
}

export function wordOf(transcript: string, target: Pick<Target, 'nodes' | 'words'>): ZshaWord {
  const wording = wordingFor(target)
  const { managementVm, services, members, hostIo, configuration, errors } = parseStatus(transcript, target)
  const running = managementVm.filter(({ state }) => wording.running.includes(state))
  // A list that is empty because of an error does not mean that nothing runs.
  const error = running.length === 0 && (errorAboutVm(transcript, target) ?? (services.length === 0 && errors?.[0]))
  if (error) throw new Unanswered('zsha status', error)
  const alive = members?.filter(({ status }) => status === 'alive')
  return {
    runsOn: called(
      running.map(({ node }) => node),
      target,
    ),
    services: called(
      services.map(({ address }) => address),
      target,
    ),
    alive: alive
      ? called(
          alive.map(({ address }) => address.replace(/:\d+$/, '')),
          target,
        )
      : null,
    hostIo: hostIo !== null && wording.hostIoWorks.includes(hostIo) ? 'done.' : hostIo,
    ...(configuration ? { configuration: digestOf(configuration) } : {}),
  }
}

/** Converts addresses to node names and sorts them, because consul's order changes as members come and go. */
function called(addresses: string[], target: Pick<Target, 'nodes'>): string[] {
  const places = target.nodes.map(({ name }) => name)
  const placeOf = (name: string): number => (places.includes(name) ? places.indexOf(name) : places.length)
  return addresses.map(address => nodeAt(target, address) ?? address).toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** Finds a node by its name or any of its addresses. */
export function nodeAt({ nodes }: Pick<Target, 'nodes'>, address: string): string | undefined {
  return nodes.find(({ name, addresses }) => name === address || Object.values(addresses).includes(address))?.name
}
