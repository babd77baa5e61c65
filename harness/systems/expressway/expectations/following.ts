// The closing assertion of most scenarios: all peers replicate from the primary again.
import type { ClusterNode } from '../../../cluster.ts'
import { milliseconds } from '../../../time/duration.ts'
import { message } from '../../../message.ts'
import type { Expressway } from './expectations.ts'
import { deniedOn } from '../access/settings.ts'

/**
 * How long a peer may be connected before its first sample and after its last, in ms. Consoles are sampled every 3 s.
 */
export const unseenMs = 7000

/**
 * Expects that no peer has an alarm, and that every peer has the primary's `changes` and none of the subordinates'
 * `own`. It also makes a new change on a subordinate, which must not spread. It lasts at least one replication cycle,
 * because only then can the checks tell that a peer stays in sync.
 */
export async function expectFollowing(
  expressway: Expressway,
  primary: ClusterNode,
  { changes = [], own = [] }: { changes?: string[]; own?: string[] } = {},
): Promise<void> {
  const { cluster, console, timeouts, story } = expressway
  const { nodes } = cluster
  await expressway.expectAlarms(nodes, [], { rows: ['EXP-58'] })
  if (changes.length > 0) await expressway.expectToHave(nodes, changes, { rows: ['EXP-33'] })
  const last = nodes.findLast(node => node !== primary) ?? primary
  const again = await expressway.change(last, 'on-a-subordinate-again')
  await story.expect(
    message('step.what-was-changed-goes-to-no', 'the change on {node} does not replicate to other peers', {
      node: last,
    }),
    {
      check: 'configuration-follows-the-primary',
      expected: message('reason.none-of-others', 'no other peer ever has it'),
      rows: ['EXP-32'],
      for: `${milliseconds(timeouts.copy) + unseenMs}ms`,
      every: '1s',
      look: async signal => {
        const others = nodes.filter(node => node !== last)
        const denied = await Promise.all(others.map(node => deniedOn(console, node, signal)))
        const having = others.filter((_, index) => denied[index]?.some(({ name }) => name === again))
        return {
          value: having,
          satisfied: having.length === 0,
          observed: having.join(' and ') || 'no other peer has it',
        }
      },
    },
  )
  await expressway.expectToLack(nodes, [...own, again], { rows: ['EXP-32'] })
}
