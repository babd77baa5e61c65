// The document shows the product twice. What differs between those two is the version, and where servers, heartbeat and VIP are: the last
// numbers of their addresses.
import type { Variant } from '../twin.ts'
import { centralHost, products } from './surroundings.ts'

export const nodeNames = ['primary-node', 'secondary-node'] as const

/** The release to which each is upgraded. */
export const nextVersions = { '8-202006': '8-202008', '8-202105': '8-202108', '9-202406': '9-202407' } as const

interface SsmVariant extends Variant {
  version: keyof typeof nextVersions
  nodes: typeof nodeNames
}

type NodeName = (typeof nodeNames)[number]

/** On the public network, the same in both. */
const around = {
  client: 100,
  'software-central': centralHost,
  ...Object.fromEntries(products.map(product => [product.name, product.public])),
}

function variant(
  version: SsmVariant['version'],
  publicHosts: Record<NodeName | 'VIP', number>,
  heartbeatHosts: Record<NodeName, number>,
): SsmVariant {
  return {
    version,
    nodes: nodeNames,
    networks: {
      // The host is the gateway that servers ask whether it is they who are cut off.
      public: { hosts: { gateway: 1, ...publicHosts, ...around } },
      // The first address is a server's.
      heartbeat: { internal: true, gateway: 254, hosts: heartbeatHosts },
    },
  }
}

export const variants = {
  A: variant(
    '8-202006',
    { 'primary-node': 5, 'secondary-node': 10, VIP: 12 },
    { 'primary-node': 4, 'secondary-node': 5 },
  ),
  B: variant(
    '8-202105',
    { 'primary-node': 11, 'secondary-node': 9, VIP: 14 },
    { 'primary-node': 1, 'secondary-node': 2 },
  ),
  // No document shows it. It says the same in the words of newer parts, and its pages have another markup: who reads it
  // can read what we did not build.
  'release-9': variant(
    '9-202406',
    { 'primary-node': 31, 'secondary-node': 32, VIP: 33 },
    { 'primary-node': 31, 'secondary-node': 32 },
  ),
} as const

export type VariantName = keyof typeof variants
