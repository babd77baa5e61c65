// The variants of the SSM twin. The product's document shows two deployments, which differ in their version and in the
// last octets of the server, heartbeat and VIP addresses.
import type { Variant } from '../twin.ts'
import { centralHost, products } from './surroundings.ts'

export const nodeNames = ['primary-node', 'secondary-node'] as const

/** The release that each version is upgraded to. */
export const nextVersions = { '8-202006': '8-202008', '8-202105': '8-202108', '9-202406': '9-202407' } as const

interface SsmVariant extends Variant {
  version: keyof typeof nextVersions
  nodes: typeof nodeNames
}

type NodeName = (typeof nodeNames)[number]

/** The other machines on the public network, which are the same in all variants. */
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
      // The servers ping the gateway, which is the host, to find out whether they are isolated.
      public: { hosts: { gateway: 1, ...publicHosts, ...around } },
      // A server may have the address .1, so the gateway gets .254.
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
  // Not from any document. It shows the same facts with newer wording and different markup, to test that Haywire can
  // read an installation that differs from the twin.
  'release-9': variant(
    '9-202406',
    { 'primary-node': 31, 'secondary-node': 32, VIP: 33 },
    { 'primary-node': 31, 'secondary-node': 32 },
  ),
} as const

export type VariantName = keyof typeof variants
