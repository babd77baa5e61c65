// Replaces the host names of a target's nodes by IP addresses, and discovers the addresses that its file omits.
import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import { quote, type Access } from '../../harness/access.ts'
import { lacksShell, nodeOf, shellOn } from '../../harness/own-commands.ts'
import { isIndirect, type Target, type TargetNode } from '../../harness/target/target.ts'
import { ExitError, exitCodes } from '../exit.ts'

const limitMs = 20_000

/** Throws an AccessError if a node does not answer, and ExitError 3 if an address is not found or not unique. */
export async function nodesWithAddresses(access: Access, signal: AbortSignal): Promise<TargetNode[]> {
  const nodes = await Promise.all(
    access.target.nodes.map(async ({ discoverAddress, ...node }) => {
      if (discoverAddress) return { ...node, addresses: { public: await discovered(node.name, access, signal) } }
      const found = Object.entries(node.addresses).map(async ([network, written]) => [
        network,
        isIP(written) || written === '' ? written : await resolved(written, node, access, signal),
      ])
      return { ...node, addresses: Object.fromEntries(await Promise.all(found)) as TargetNode['addresses'] }
    }),
  )
  const owners = new Map<string, string>()
  for (const { name, addresses } of nodes)
    for (const address of Object.values(addresses).filter(one => isIP(one))) {
      const other = owners.get(address) ?? name
      if (other !== name) throw unfit(`${other} and ${name} have the same address, ${address}`)
      owners.set(address, name)
    }
  return nodes
}

/** Takes the addresses that an earlier run has found, for nodes that may not answer now. */
export function withAddressesOf(earlier: Target, target: Target): Target {
  const nodes = target.nodes.map(node =>
    Object.values(node.addresses).every(address => isIP(address))
      ? node
      : { ...node, addresses: nodeOf(earlier, node.name)?.addresses ?? node.addresses },
  )
  return { ...target, nodes }
}

/** The two ends of Haywire's SSH connection, as the node sees them. Empty if the node does not say. */
export async function sessionOf(
  node: string,
  access: Access,
  signal: AbortSignal,
): Promise<{ from: string; at: string }> {
  if (lacksShell(access.target, node)) return { from: '', at: '' }
  const { stdout } = await shellOn(access, node).run('echo "$SSH_CONNECTION"', { signal, timeoutMs: limitMs })
  const [from = '', , at = ''] = stdout.trim().split(' ')
  return { from, at }
}

async function discovered(node: string, access: Access, signal: AbortSignal): Promise<string> {
  const { at } = await sessionOf(node, access, signal)
  if (isOnNetwork(at)) return at
  throw unfit(`the address of ${node} cannot be discovered, as SSH reaches it at ${at || 'an unknown address'}`)
}

/** A name behind a jump host is the lab's to resolve. A node often resolves its own name to 127.0.1.1. */
async function resolved(name: string, node: TargetNode, access: Access, signal: AbortSignal): Promise<string> {
  const here = isIndirect(node.ssh?.openSsh)
    ? []
    : await lookup(name, { all: true, order: 'ipv4first' }).catch(() => [])
  let found = here.map(({ address }) => address).find(isOnNetwork)
  for (const asked of new Set([node.name, ...access.target.nodes.map(other => other.name)])) {
    if (found !== undefined) break
    if (lacksShell(access.target, asked)) continue
    const command = `getent ahostsv4 ${quote(name)} || getent hosts ${quote(name)}`
    const { stdout } = await shellOn(access, asked).run(command, { signal, timeoutMs: limitMs })
    found = stdout.split(/\s+/).find(isOnNetwork)
  }
  if (found !== undefined) return found
  throw unfit(`the host name ${name} of ${node.name} resolves to no address that other nodes can reach`)
}

function isOnNetwork(address: string): boolean {
  return isIP(address) !== 0 && !/^(?:127\.|::1$|fe80:)/i.test(address)
}

function unfit(what: string): ExitError {
  return new ExitError(exitCodes.unfit, `${what}. Write each node's IP address under \`addresses\` in the target file`)
}
