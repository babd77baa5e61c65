// Runs `zsha status` on a node, and reads its facts.
import type { Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { attemptToRead, ifReadable, partlyReadable, Unreadable, unreadableIn } from '../../../unreadable.ts'
import { readFacts } from '../../shared/facts/read-facts.ts'
import { addressesIn, memberRows, serviceRows, type Member } from '../facts/rows.ts'
import { Sections } from '../facts/sections.ts'
import { isStatusReplaced, nodeAt, statusFacts } from '../facts/status.ts'
import { digestOf, shownBy } from './cluster-configuration.ts'
import { printedStatus, statusOrigin, type StatusCommand } from './printed-status.ts'
import { configurationFact } from '../facts/configuration.ts'

export { nodeAt }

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

type Listed = Pick<Member, 'address' | 'name'>

/** A field that Haywire cannot read throws `Unreadable` when it is used. Rejects with that if it can read none. */
export async function askConsole(
  access: Access,
  node: NodeLike,
  signal: AbortSignal,
  command: StatusCommand = 'zsha status',
): Promise<ZshaWord> {
  const { target } = access
  const at = { access, node: nameOf(node), signal }
  const facts = statusFacts(target)
  if (command === 'zsha status') return requireSome(await readFacts(facts, statusOrigin(at, command)))
  // An owner's selector is meant for the output of `zsha status`, and could also match in the configuration.
  const origin = statusOrigin(at, command)
  const [word, shown] = await Promise.all([
    readFacts(facts, isStatusReplaced(target) ? statusOrigin(at, 'zsha status') : origin),
    readFacts({ configuration: configurationFact }, origin),
  ])
  const configuration = ifReadable(() => shown.configuration)
  return Object.assign(requireSome(word), configuration && { configuration: digestOf(configuration) })
}

/**
 * Returns the address and the name by which zsha knows a node, which may differ from those in the target file. Rejects
 * unless `zsha status`, or else the configuration, lists the node exactly once.
 */
export async function addressedAs(
  access: Access,
  asked: string,
  node: string,
  signal: AbortSignal,
): Promise<{ address: string; name: string }> {
  const { target } = access
  const sections = new Sections(await printedStatus(access, asked, signal), target)
  const lists: (Listed[] | Unreadable)[] = [
    attemptToRead(() => serviceRows(sections, target)),
    // A lost node stays in consul's member list.
    attemptToRead(() => memberRows(sections.optional('members') ?? [], target)),
  ]
  const isIt = ({ address }: Listed): boolean => nodeAt(target, address) === node
  let found = lists.map(rows => (rows instanceof Unreadable ? [] : rows.filter(isIt))).find(({ length }) => length > 0)
  if (lists[0] instanceof Unreadable || (!found && (lists[1] instanceof Unreadable || sections.hasUnknown)))
    found = configuredNodes((await shownBy(access, asked, signal)).Node).filter(isIt)
  const [only, second] = found ?? []
  if (!only) throw new Error(`zsha status on ${asked} does not list ${node}`)
  const unclear = (): never => {
    throw new Unreadable(`zsha on ${asked} does not show exactly one address and name for ${node}`)
  }
  if (second) unclear()
  const { address, name = '' } = only
  return partlyReadable({ address: () => address, name: () => (/^\w[\w.-]*$/.test(name) ? name : unclear()) })
}

function requireSome(word: ZshaWord): ZshaWord {
  const reasons = unreadableIn(word)
  const reason = reasons.find(({ isLeftOut }) => !isLeftOut)
  if (reason && reasons.length === Object.keys(word).length) throw reason
  return word
}

/** Each entry is an address and a name: `192.168.255.205 nfs-1`. */
function configuredNodes(entries: unknown): Listed[] {
  return (Array.isArray(entries) ? entries : []).flatMap(entry => {
    const [first = '', name] = String(entry).trim().split(/\s+/)
    return addressesIn(first).map(address => ({ address, name }))
  })
}
