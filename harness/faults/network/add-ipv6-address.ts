// Makes a node dual-stack, so that the product and its certificates have to handle an IPv6 address too.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { message } from '../../message.ts'
import { asRoot, goneWithPower, unlessOff } from '../on-node.ts'
import { storedId } from '../../history/stored-ids.ts'
import { rootRuns } from '../planned.ts'

interface AddIpv6Address {
  /** with its prefix length */
  address: string
  /** found by `prepare`: the network card of the public address, and whether IPv6 was disabled on it */
  found?: { device: string; disabled: string }
}

/** From the range reserved for documentation (RFC 9637), so no other host has it. */
const ownAddress = '3fff::5/64'

/** Makes the node reachable over IPv6 as well as IPv4. */
export function addIpv6Address(node: NodeLike): Fault<AddIpv6Address> {
  return {
    kind: storedId('fault', 'add-ipv6-address'),
    node: nameOf(node),
    parameters: { address: ownAddress },
    title: message('fault.has-ipv6-address-beside-its-ipv4', 'add an IPv6 address to {node}', {
      node: nameOf(node),
    }),
  }
}

export const addIpv6AddressKind: FaultKind<AddIpv6Address> = {
  name: storedId('fault', 'add-ipv6-address'),
  what: "Adds an IPv6 address to a node's interface on the public network.",
  details: 'Nothing is routed to it: the product only has to cope with two addresses.',
  effect: () => 'unharmed',
  needs: ['root-shell'],
  step: { make: node => addIpv6Address(node) },

  async prepare({ address }, node, context) {
    const ipv4 = context.access.target.nodes.find(({ name }) => name === node)?.addresses.public ?? ''
    const said = await asRoot(
      node,
      `device=$(ip -o -4 address show | awk -v own=${ipv4} '{ split($4, part, "/"); if (part[1] == own) print $2 }'); [ -n "$device" ] && echo "$device $(cat /proc/sys/net/ipv6/conf/$device/disable_ipv6)"`,
      context,
    )
    const [device = '', disabled = ''] = said.trim().split(' ')
    if (!/^[\w.@-]+$/.test(device) || !/^[01]$/.test(disabled))
      throw new Error(`${node} has no network card with the address ${ipv4} that supports IPv6`)
    return { address, found: { device, disabled } }
  },

  async inject({ address, found }, node, context) {
    if (!found) throw new Error('the network card of the node is not known: call prepare first')
    await asRoot(node, add(address, found.device), context)
  },

  prove: ({ address, found }, node, context) => has(address, found, node, context),
  inForce: ({ address, found }, node, context) => has(address, found, node, context),

  async heal({ address, found }, node, context) {
    if (!found) return
    await unlessOff(node, context, () =>
      asRoot(
        node,
        `if [ -n "$(ip -6 -o address show dev ${found.device} to ${address})" ]; then ip -6 address del ${address} dev ${found.device}; fi\n${allow(found.device, found.disabled)}`,
        context,
      ),
    )
  },

  async proveHealed({ address, found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const left = await unlessOff(node, context, () =>
      asRoot(node, `ip -6 -o address show dev ${found.device} to ${address}`, context),
    )
    if (left === 'off') return goneWithPower
    return left.trim() === ''
      ? { proven: true, evidence: `${found.device} of ${node} has no ${address}` }
      : { proven: false, why: `${found.device} of ${node} still has ${address}` }
  },

  plan: ({ address }, node) => ({
    do: [rootRuns(node, add(address, 'DEVICE'))],
    proof: [rootRuns(node, 'ip -6 address lists it')],
  }),

  undo: ({ address, found }, node) =>
    `as root on ${node}: ip -6 address del ${address} dev ${found?.device ?? 'DEVICE'}; sysctl -w net.ipv6.conf.${found?.device ?? 'DEVICE'}.disable_ipv6=${found?.disabled ?? '1'}`,
}

/** Shell commands that enable or disable IPv6. In a container, /proc/sys may have to be remounted writable. */
function allow(device: string, disabled: string): string {
  const file = `/proc/sys/net/ipv6/conf/${device}/disable_ipv6`
  return `[ "$(cat ${file})" = ${disabled} ] || echo ${disabled} 2>/dev/null > ${file} || { mount -o remount,rw /proc/sys && echo ${disabled} > ${file}; }`
}

async function has(
  address: string,
  found: AddIpv6Address['found'],
  node: string,
  context: FaultContext,
): Promise<Proof> {
  if (!found) return { proven: false, why: 'the network card of the node is not known' }
  const seen = await asRoot(node, `ip -6 -o address show dev ${found.device} to ${address}`, context)
  return seen.includes(address)
    ? { proven: true, evidence: `${found.device} of ${node} has ${address}` }
    : { proven: false, why: `${found.device} of ${node} has no ${address}` }
}

function add(address: string, device: string): string {
  return `${allow(device, '0')}\nip -6 address replace ${address} dev ${device} nodad`
}
