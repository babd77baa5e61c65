// The entry point `haywire/checks`: what a check is written with, and the groups of checks that scenarios ask for.
export { fail, pass, unknown, type Check, type ScenarioView, type Verdict } from '../check.ts'
export { defineCheck, type CheckDefinition } from '../custom/define-check.ts'
export { injectedFaults, observations, type InjectedFault, type Observation } from '../checks/observations.ts'
export { nodeLossChecks } from '../systems/shared/node-loss-checks.ts'
