// The keys of a target file for topology.

export interface TopologyKeys {}
