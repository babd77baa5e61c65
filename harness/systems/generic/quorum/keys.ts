// The keys of a target file for the return of quorum, and for testing a node that has lost its data.

export interface QuorumKeys {
  /** which nodes must be back before a cluster that has lost quorum serves again; default: `majority` */
  quorumReturnsWith?: 'majority' | 'all-members'
  onNodes: {
    /** deletes the data of a standby whose services are stopped, and prepares it to rejoin */
    wipe?: string
    /** exits 0 if the node has no data */
    isEmpty?: string
  }
}
