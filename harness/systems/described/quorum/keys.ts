// The keys of a target file for testing a node that has lost its data.

export interface QuorumKeys {
  onNodes: {
    /** deletes the data of a standby whose services are stopped, and prepares it to rejoin */
    wipe?: string
    /** exits 0 if the node has no data */
    isEmpty?: string
  }
}
