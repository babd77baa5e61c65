// Kills in a container, where a service may be PID 1 or may take PID 1 with it. The container then ends, and its
// restart policy decides what happens next.
import type { FaultContext, FaultKind } from '../../fault.ts'
import { isAlive, type ProcessIdentity } from '../../host/process-identity.ts'
import { eventually, NotObserved } from '../../time/eventually.ts'
import { powerOffKind } from '../node/power-off.ts'

/** PID 1 is gone only after all other processes of its container. */
const endsWithin = '5s'

export interface KilledInContainer {
  found?: { processes: ProcessIdentity[] }
  /** PID 1 of the node's container before the kill, as the engine's host knows it */
  main?: ProcessIdentity
}

/** The same kill, but it also works if the node is a container. Healing starts a container that has stayed down. */
export function alsoInContainers<P extends KilledInContainer>(kind: FaultKind<P>): FaultKind<P> {
  return {
    ...kind,

    async prepare(parameters, node, context) {
      const prepared = (await kind.prepare?.(parameters, node, context)) ?? parameters
      const main = await context.access.container?.(node)?.mainProcess()
      return main ? { ...prepared, main } : prepared
    },

    async inject(parameters, node, context) {
      const { main, found } = parameters
      if (!main) return kind.inject(parameters, node, context)
      if (found?.processes.some(({ pid }) => pid === 1)) return context.access.container?.(node)?.signalMain('KILL')
      await unlessEnded(main, context, () => kind.inject(parameters, node, context))
    },

    async prove(parameters, node, context) {
      const { main } = parameters
      if (!main) return kind.prove(parameters, node, context)
      const hitsMain = parameters.found?.processes.some(({ pid }) => pid === 1)
      const proof = hitsMain || !isAlive(main) ? undefined : await kind.prove(parameters, node, context)
      if (proof?.proven) return proof
      if (await ends(main, context)) return { proven: true, evidence: `the container of ${node} has exited` }
      return proof ?? { proven: false, why: `PID 1 of ${node} still runs` }
    },

    async heal(parameters, node, context) {
      if (parameters.main && !isAlive(parameters.main)) {
        const booted = await powerOffKind.proveHealed({}, node, context)
        if (!booted.proven) throw new Error(booted.why)
      }
      return kind.heal(parameters, node, context)
    },
  }
}

/** The sidecar ends with the container, so the command that killed the service may get no answer. */
async function unlessEnded(main: ProcessIdentity, context: FaultContext, kill: () => Promise<unknown>): Promise<void> {
  try {
    await kill()
  } catch (error) {
    if (!(await ends(main, context))) throw error
  }
}

async function ends(main: ProcessIdentity, { signal }: FaultContext): Promise<boolean> {
  const observe = async () => ({ value: undefined, satisfied: !isAlive(main), observed: 'it runs' })
  try {
    await eventually('PID 1 has ended', observe, { within: endsWithin, every: '20ms', signal })
    return true
  } catch (error) {
    if (error instanceof NotObserved) return false
    throw error
  }
}
