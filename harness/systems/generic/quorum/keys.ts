// The keys of a target file for quorum, and for testing a node that has lost its data.
import { z } from 'zod'
import { command, type ValuesOf } from '../../../target/keys/fields.ts'

export const quorumKeys = {
  keys: {
    quorumReturnsWith: z
      .enum(['majority', 'all-members'])
      .optional()
      .describe('Which nodes must be back before a cluster that has lost quorum serves again. Default: `majority`.'),
    voters: z
      .enum(['all', 'witnesses'])
      .optional()
      .describe('Which nodes elect the primary: `witnesses` if they are a lock service or monitors. Default: `all`.'),
    lockServicePorts: z
      .array(z.int().min(1).max(32_767, 'must be below 32768, because clients connect from the ports above'))
      .optional()
      .describe(
        'The TCP ports of a service outside the nodes that elects the primary, such as etcd. A node that is ' +
          'partitioned from its peers loses it too, and a pod also loses the API server.',
      ),
  },
  onNodes: {
    wipe: command.optional().describe('Deletes the data of a stopped standby, and prepares it to rejoin.'),
    isEmpty: command.optional().describe('Exits 0 if the node has no data.'),
  },
}

export type QuorumKeys = ValuesOf<typeof quorumKeys.keys> & { onNodes: ValuesOf<typeof quorumKeys.onNodes> }
