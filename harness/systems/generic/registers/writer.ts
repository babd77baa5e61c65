// Chooses the clients of a generic cluster: its workload module, or else its client commands.
import { hasRegisterLeft, isRegisterPrefix } from '../../../workload/register-store.ts'
import type { Writer } from '../../../workload/workload.ts'
import { CommandWriter } from '../records.ts'
import type { GenericTarget } from '../target.ts'
import { commandRegisters } from './commands.ts'
import { ModuleWriter } from './module-writer.ts'

export function writerOf(target: GenericTarget): Writer {
  const module = target.workload?.module
  return withRegistersRemoved(
    module === undefined
      ? Object.assign(new CommandWriter(target), { registers: async () => commandRegisters(target) })
      : new ModuleWriter(target, module),
  )
}

/** `read` need not list registers, so `get` has to prove that `remove` deleted them. */
function withRegistersRemoved(writer: Writer): Writer {
  const removeListed = writer.remove.bind(writer)
  writer.remove = async (prefix, signal, gone) => {
    const pass = await removeListed(prefix, signal, gone)
    const store = pass.left === 0 && isRegisterPrefix(prefix) ? await writer.registers?.() : undefined
    if (!store || !(await hasRegisterLeft(store, prefix))) return pass
    return { ...pass, left: 1, why: '`remove` must also delete the registers that `set` wrote' }
  }
  return writer
}
