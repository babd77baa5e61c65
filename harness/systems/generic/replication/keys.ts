// The keys of a target file for replication.

export interface ReplicationKeys {
  onNodes: {
    /** prints the node that this one replicates from, or nothing */
    replicatesFrom?: string
    /** like `clientCommands.read`, but from the node's own copy */
    read?: string
  }
}
