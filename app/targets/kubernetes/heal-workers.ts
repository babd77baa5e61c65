// Heals what outlives a namespace that is gone or out of reach: the faults of workers.
import { healOpenLeases, type Healing, type HealReport } from '../../../harness/leases/heal.ts'
import { openLeases } from '../../../harness/leases/journal.ts'

/** Power needs no context. A cordon is left to the user, because the context may lead to another cluster. */
export async function healWorkers(healing: Healing): Promise<HealReport> {
  const { healed } = await healOpenLeases(healing, { only: ({ fault }) => fault.kind === 'power-off' })
  return { healed, left: workerTasks(healing) }
}

/** How to undo by hand each fault that a worker may still have. */
export function workerTasks({ journal, kinds }: Pick<Healing, 'journal' | 'kinds'>): string[] {
  return openLeases(journal.read())
    .filter(({ fault }) => ['power-off', 'drain-worker'].includes(fault.kind) && 'worker' in Object(fault.parameters))
    .map(({ id, fault: { kind, parameters, node } }) => `by hand: ${kinds[kind]?.undo(parameters, node, id)}`)
}
