// The networks of a ZStack cluster, by their names in the target file, and the needs that depend on them.
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import { withAddress, withNodes, type Capability } from '../contract/capability.ts'
import { askConsole } from './access/console.ts'
import { statusPolling } from './access/printed-status.ts'
import type { Zstack } from './expectations/expectations.ts'
import type { ZstackTarget } from './target.ts'
import { storedId } from '../../history/stored-ids.ts'

/** The name of the data network in a target file. Only business VMs use this network. */
export const dataNetwork = 'data'
/** The name of the storage network in a target file. */
export const storageNetwork = 'storage'
/** The name of the management network in a target file. */
export const managementNetwork = 'management'

/** The need for a separate network. If one network carries all traffic, a scenario cannot cut only one kind. */
function apart(network: string): Capability<ZstackTarget> {
  return {
    has: ({ nodes }) => nodes.every(({ addresses }) => Object.keys(addresses).length > 1 && network in addresses),
    called: `separate ${network} network (an address called \`${network}\` on each node)`,
    remedy: {
      name: `an address called \`${network}\` on each node (\`addresses\`)`,
      apply: target => withAddress(target, network),
    },
  }
}

export const networkCapabilities: Record<string, Capability<ZstackTarget>> = {
  'data-network': apart(dataNetwork),
  'storage-network': apart(storageNetwork),
  'address-per-node': {
    has: ({ managementVm }) => managementVm.addressPerNode === true,
    called: 'management VM with an address for each node (`managementVm.addressPerNode`)',
    remedy: {
      name: 'nodes in several subnets, with a VM address for each (`managementVm.addressPerNode`)',
      apply: target => ({ ...target, managementVm: { ...target.managementVm, addressPerNode: true } }),
    },
  },
  'three-nodes': { has: ({ nodes }) => nodes.length === 3, called: 'three-node cluster' },
  'five-nodes': {
    has: ({ nodes }) => nodes.length >= 5,
    called: 'five-node cluster',
    remedy: { name: 'five nodes (`nodes`)', apply: target => withNodes(target, 5) },
  },
}

/** Returns the networks on which the cluster detects a node: all except the data network. */
export function vitalNetworks({ addresses }: ClusterNode): string[] {
  return Object.keys(addresses).filter(network => network !== dataNetwork)
}

/**
 * Expects the node's own console to report no running copy of the management VM. The node is asked over the SSH session
 * that a partition leaves open. `needs` lists what the target must support for that.
 */
export async function expectCopyEnded(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  { rows, needs = [] }: { rows: string[]; needs?: string[] },
): Promise<void> {
  await story.expect(
    message(
      'step.copies-of-management-vm-by-its',
      'copies of the management VM on {node}, according to its own console',
      {
        node,
      },
    ),
    {
      check: storedId('check', 'no-split-brain', 'zstack'),
      expected: 'none',
      needs,
      rows,
      within: timeouts.ended,
      ...statusPolling,
      look: async signal => {
        const { runsOn } = await askConsole(cluster.access, node, signal)
        return {
          value: runsOn,
          satisfied: !runsOn.includes(node.name),
          observed: runsOn.includes(node.name) ? 'one is running' : 'none',
        }
      },
    },
  )
}
