// Asserts that a peer's developer log shows a replication cycle, in the words of Cisco's document.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { milliseconds } from '../../../time/duration.ts'
import type { Expressway } from './expectations.ts'
import { expectLogged, logsFrom } from './logged.ts'

/** The document does not show what a subordinate logs in a cycle that copies a change. */
const results = {
  primary: {
    lines: [/This peer is the cluster master, local configuration has already been replicated to the other peers/],
    rows: ['EXP-54'],
  },
  'idle subordinate': {
    lines: [/This peer is not the cluster master, local configuration is already up to date/],
    rows: ['EXP-55'],
  },
  subordinate: { lines: [], rows: [] },
}

/** Expects a peer to log a whole replication cycle. A subordinate is idle if nothing changes the configuration. */
export async function expectReplicationCycle(
  expressway: Expressway,
  node: ClusterNode,
  role: 'primary' | 'subordinate' | 'idle subordinate',
): Promise<void> {
  const { lines, rows } = results[role]
  await expectLogged(
    expressway,
    await logsFrom(expressway, node, 'developer'),
    [
      /Detail="Starting synchronisation"/,
      /AlternateIPAddresses=.*ConfigurationMasterIndex="\d" LocalPeerIndex="\d"/,
      ...lines,
      /Detail="Synchronisation completed successfully"/,
    ],
    {
      what: message('step.each-copy', 'a complete replication cycle'),
      mayBeReworded: true,
      rows,
      within: `${2 * milliseconds(expressway.timeouts.copy)}ms`,
    },
  )
}
