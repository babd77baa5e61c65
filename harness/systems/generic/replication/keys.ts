// The keys of a target file for replication.
import { command, type ValuesOf } from '../../../target/keys/fields.ts'
import { source } from '../../../target/keys/source.ts'

export const replicationKeys = {
  onNodes: {
    replicatesFrom: source.optional().meta({
      need: { id: 'upstream', called: "command that prints a node's upstream" },
      description: "Prints the node's upstream as a name or address, or nothing if it has none.",
    }),
    read: command
      .optional()
      .describe("Like `clientCommands.read`, but reads the node's own copy, to compare the replicas."),
  },
}

export type ReplicationKeys = { onNodes: ValuesOf<typeof replicationKeys.onNodes> }
