// The keys of a target file for operations.

export interface OperationKeys {}
