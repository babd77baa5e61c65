// What `target check` tries of the registers and the workload module. It writes nothing.
import { readEverywhere, type RegisterStore } from '../../../workload/register-store.ts'
import type { CommandInspection } from '../../contract/setup.ts'
import { afterSetup, prefix as trialPrefix } from '../command-tests.ts'
import type { GenericTarget } from '../target.ts'
import { commandRegisters } from './commands.ts'
import { ModuleWriter } from './module-writer.ts'
import { statedGuarantees } from './schema.ts'

export function trials(target: GenericTarget): CommandInspection<GenericTarget>[] {
  const module = target.workload?.module
  if (module !== undefined) return [{ key: 'workload.module', see: (_, signal) => tryModule(target, module, signal) }]
  const store = commandRegisters(target)
  return store ? [{ key: 'onThisHost.get', see: afterSetup(() => tryGet(target, store)) }] : []
}

async function tryModule(target: GenericTarget, path: string, signal: AbortSignal): Promise<string> {
  const writer = new ModuleWriter(target, path)
  try {
    const store = await writer.registers()
    const [guarantee] = statedGuarantees(target)
    if (!store && guarantee) throw new Error(`the guarantee ${guarantee} needs \`set\` and \`get\` in the module`)
    if (await writer.needsSetup(trialPrefix, signal))
      return 'it connects; `read` fails until a run has executed `setup`'
    return `it connects, and \`read\` works${store ? `; \`get\`: ${await tryGet(target, store)}` : ''}`
  } finally {
    await writer.close()
  }
}

/** Reads a register that does not exist. */
async function tryGet(target: GenericTarget, store: RegisterStore): Promise<string> {
  const { values, failed, observed } = await readEverywhere(store, `${trialPrefix}register`)
  if (values.length === 0 || values.some(value => value !== null))
    throw new Error(`expected success and no value for a name that does not exist; ${observed}`)
  if (failed.some(place => place?.endpoint))
    throw new Error(`${observed}. If an endpoint does not serve this data, list the others in \`workload.readAt\``)
  const unused = statedGuarantees(target).length === 0 ? '; it is not used until `guarantees` has one about reads' : ''
  return observed + unused
}
