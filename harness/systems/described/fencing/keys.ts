// The keys of a target file for fencing.

export interface FencingKeys {}
