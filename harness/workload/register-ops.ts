// The names that the register clients and their checks share.

/** The operations on a register, by their names in a history. `finalGet` reads after all writes have stopped. */
export const registerOps = { set: 'set', get: 'get', finalGet: 'final-get' } as const

/** The ids of the checks. A target file states a guarantee by the same name. */
export const registerChecks = {
  stale: 'no-stale-reads',
  durable: 'reads-are-durable',
  linearizable: 'linearizable',
} as const
