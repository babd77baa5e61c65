// A fault that destroys a peer's database with the product's last-resort command. The software restarts empty.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { asRoot } from '../../../faults/on-node.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { restartedKind } from './restarted.ts'
import { rootRuns } from '../../../faults/planned.ts'

const command = 'clusterdb_destroy_and_purge_data.sh'

/** Destroys a peer's database with the product's own last-resort command. */
export function databaseDestroyed(node: NodeLike): Fault<Record<string, never>> {
  return { kind: 'database-destroyed', node: nameOf(node), parameters: {}, title: commandOn(command, node) }
}

export const databaseDestroyedKind: FaultKind<Record<string, never>> = {
  ...restartedKind,
  name: 'database-destroyed',
  mechanism: 'data-loss',
  what: 'Destroys a peer’s database (clusterdb_destroy_and_purge_data.sh), which restarts its software.',
  details: 'Healing waits until the web UI is back. The data comes from the other peers or from a backup.',
  needs: ['root-shell'],
  step: { destroys: true, make: node => databaseDestroyed(node) },
  async inject(_parameters, node, context) {
    await asRoot(node, command, context)
  },

  plan: (_parameters, node) => ({
    do: [rootRuns(node, command)],
    proof: [`${node} stops answering`],
  }),
}
