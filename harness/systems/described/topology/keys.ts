// The keys of a target file that say which nodes serve what.

export interface TopologyKeys {
  /** commands that run on each witness, in place of `onNodes` */
  onWitnesses?: { healthCheck?: string }
}
