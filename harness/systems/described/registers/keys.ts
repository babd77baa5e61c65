// The keys of a target file for registers.

export interface RegisterKeys {}
