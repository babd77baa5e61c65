// The keys of a target file that define faults as the user's own commands.
import type { FaultEffect } from '../../../faults/custom.ts'

export interface OperationKeys {
  /** by name; `switchover` moves the primary role to another node */
  faults?: Record<string, CommandFault>
}

/** Each command runs as root on the node. Only a switchover may omit `prove` and `undo`. */
export interface CommandFault {
  do: string
  /** exits 0 once `do` has taken effect */
  prove?: string
  undo?: string
  /** exits 0 once `undo` has taken effect */
  proveUndone?: string
  effect?: FaultEffect
}
