// The steps of a rolling restart. In any order, replication from the primary must continue.
import type { ClusterNode } from '../../../cluster.ts'
import { milliseconds } from '../../../time/duration.ts'
import { message } from '../../../message.ts'
import { restartEach } from '../expectations/clustering.ts'
import { expectFollowing } from '../expectations/following.ts'
import { expectLogged, logsFrom } from '../expectations/logged.ts'
import type { Expressway } from '../expectations/expectations.ts'

/** The options of `restartPeers()`. */
export interface RestartOrder {
  /** the requirements that a healthy cluster after each restart proves */
  rows?: string[]
  order: (primary: ClusterNode, others: ClusterNode[]) => ClusterNode[]
}

/** Restarts the peers one at a time, in a given order, and expects replication to continue. */
export async function restartPeers(expressway: Expressway, { rows = [], order }: RestartOrder): Promise<void> {
  const { cluster, story, timeouts } = expressway
  const { primary, others } = await expressway.roles()

  story.stage('fault')
  // Pause so that the probes sample a healthy cluster between two restarts.
  await restartEach(expressway, order(primary, others), { rows, pause: '10s' })
  const change = await expressway.change(primary, 'after-the-restarts')
  story.stage('settle')
  await expectFollowing(expressway, primary, { changes: [change] })
  for (const node of cluster.nodes) {
    const isPrimary = node === primary
    await expectLogged(
      expressway,
      await logsFrom(expressway, node, 'developer'),
      [
        /Detail="Starting synchronisation"/,
        /AlternateIPAddresses=.*ConfigurationMasterIndex="\d" LocalPeerIndex="\d"/,
        isPrimary
          ? /This peer is the cluster master, local configuration has already been replicated to the other peers/
          : /This peer is not the cluster master, local configuration is already up to date/,
        /Detail="Synchronisation completed successfully"/,
      ],
      {
        what: message('step.each-copy', 'a complete replication cycle'),
        rows: [isPrimary ? 'EXP-54' : 'EXP-55'],
        within: `${2 * milliseconds(timeouts.copy)}ms`,
      },
    )
  }
}
