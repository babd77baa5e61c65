// The keys of a target file for replication.

export interface ReplicationKeys {}
