// The names of the systems, apart from their registry, which imports every system.

/** The `system` of a target file. */
export type SystemName = 'ssm' | 'zstack' | 'expressway' | 'described'
