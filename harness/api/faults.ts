// The entry point `haywire/faults`: the faults that work on any cluster. A fault does nothing until it is injected.
export { quote } from '../access.ts'
export { defineFault, type FaultDefinition } from '../custom/define-fault.ts'
export type { Fault } from '../fault.ts'
export * from '../faults/index.ts'
export { switchover, targetFault, targetFaultNames, targetFaultVictim } from '../systems/generic/operations/faults.ts'
