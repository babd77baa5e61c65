// The keys of a target file for quorum.

export interface QuorumKeys {}
