// The steps of a rolling restart. In any order, replication from the primary must continue.
import type { ClusterNode } from '../../../cluster.ts'
import { restartEach } from '../expectations/clustering.ts'
import { expectFollowing } from '../expectations/following.ts'
import { expectReplicationCycle } from '../expectations/replication-cycle.ts'
import type { Expressway } from '../expectations/expectations.ts'

/** The options of `restartPeers()`. */
export interface RestartOrder {
  /** the requirements that a healthy cluster after each restart proves */
  rows?: string[]
  order: (primary: ClusterNode, others: ClusterNode[]) => ClusterNode[]
}

/** Restarts the peers one by one, in a given order. Expects no cluster alarm after each, and replication to continue. */
export async function restartPeers(expressway: Expressway, { rows = [], order }: RestartOrder): Promise<void> {
  const { cluster, story } = expressway
  const { primary, others } = await expressway.roles()

  story.stage('fault')
  // The probes must sample a healthy cluster between two restarts. A peer that tried to replicate while the primary was
  // down has an alarm until its next cycle.
  await restartEach(expressway, order(primary, others), { rows, untilAlarmsClear: true, pause: '10s' })
  const change = await expressway.change(primary, 'after-the-restarts')
  story.stage('settle')
  await expectFollowing(expressway, primary, { changes: [change] })
  for (const node of cluster.nodes)
    await expectReplicationCycle(expressway, node, node === primary ? 'primary' : 'subordinate')
}
