// Clients that overwrite and read registers, the guarantees that they test, and workload modules.
import { checksOfRegisters } from '../../../checks/data/registers/index.ts'
import { registerChecks } from '../../../workload/register-ops.ts'
import type { Capability } from '../../contract/capability.ts'
import { capabilities } from '../capabilities.ts'
import type { Feature } from '../feature.ts'
import { lossWindowsOf } from '../replication/loss-windows.ts'
import type { GenericTarget, Guarantee } from '../target.ts'
import { validate } from './schema.ts'
import { topics } from './topics.ts'
import { trials } from './trials.ts'
import { registerKeys } from './keys.ts'

const guarantees = Object.values(registerChecks)

export const registers: Feature = {
  ...registerKeys,
  validate,
  capabilities: {
    ...Object.fromEntries(guarantees.map(name => [name, stating(name)])),
    ...Object.fromEntries(['workload', 'read-back', 'content'].map(name => [name, orByModule(capabilities[name])])),
  },
  topics,
  trials,
  checks: Object.values(checksOfRegisters(lossWindowsOf)),
}

function stating(guarantee: Guarantee): Capability<GenericTarget> {
  return {
    has: target => target.promises.includes(guarantee),
    called: `guarantee about reads (add \`${guarantee}\` to \`guarantees\`)`,
  }
}

/** A workload module gives the same capability as the client commands. */
function orByModule(byCommands: Capability<GenericTarget> | undefined): Capability<GenericTarget> {
  return { ...byCommands, has: target => target.workload?.module !== undefined || byCommands?.has(target) === true }
}
