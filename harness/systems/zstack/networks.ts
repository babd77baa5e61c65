// What hangs on each network of a ZStack cluster, by the names that they have in its target file.
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import { withAddress, withNodes, type Capability } from '../capability.ts'
import { askConsole } from './console.ts'
import type { Zstack } from './expectations.ts'
import type { ZstackTarget } from './target.ts'

/** Business VMs alone are on it. */
export const dataNetwork = 'data'
/** The name of the storage network in a target file. */
export const storageNetwork = 'storage'
/** The name of the management network in a target file. */
export const managementNetwork = 'management'

/** A cluster may have one network for all of it: then none can be lost alone. */
function apart(network: string): Capability<ZstackTarget> {
  return {
    has: ({ nodes }) => nodes.every(({ addresses }) => Object.keys(addresses).length > 1 && network in addresses),
    called: `network of its own for ${network} (an address called \`${network}\` on each node)`,
    remedy: {
      name: `an address called \`${network}\` on each node (\`addresses\`)`,
      apply: target => withAddress(target, network),
    },
  }
}

export const networkCapabilities: Record<string, Capability<ZstackTarget>> = {
  'data-network': apart(dataNetwork),
  'storage-network': apart(storageNetwork),
  'three-nodes': { has: ({ nodes }) => nodes.length === 3, called: 'three nodes, of which two are the majority' },
  'five-nodes': {
    has: ({ nodes }) => nodes.length >= 5,
    called: 'five nodes, of which two may be lost',
    remedy: { name: 'five nodes (`nodes`)', apply: target => withNodes(target, 5) },
  },
}

/** Those by which the cluster knows that a node is there. */
export function vitalNetworks({ addresses }: ClusterNode): string[] {
  return Object.keys(addresses).filter(network => network !== dataNetwork)
}

/**
 * The node runs no copy, by its own console: it is asked through the session that a cut leaves us. `needs`: what the
 * target has to have for that.
 */
export async function expectCopyEnded(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  { rows, needs = [] }: { rows: string[]; needs?: string[] },
): Promise<void> {
  await story.expect(
    message('step.copies-of-management-vm-by-its', 'copies of the management VM on {node}, by its own console', {
      node,
    }),
    {
      check: 'one-management-vm-at-a-time',
      expected: 'none',
      needs,
      rows,
      within: timeouts.ended,
      every: '500ms',
      look: async signal => {
        const { runsOn } = await askConsole(cluster.access, node, signal)
        return {
          value: runsOn,
          satisfied: !runsOn.includes(node.name),
          observed: runsOn.includes(node.name) ? 'one runs' : 'none',
        }
      },
    },
  )
}
