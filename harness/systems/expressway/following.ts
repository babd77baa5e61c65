// After whatever was done to a cluster its peers follow the primary again.
import type { ClusterNode } from '../../cluster.ts'
import { milliseconds } from '../../time/duration.ts'
import { message } from '../../message.ts'
import type { Expressway } from './expectations.ts'
import { deniedOn } from './settings.ts'

/** Consoles are asked every 3 s: so long a peer may be in touch before its first look, and after its last, in ms. */
export const unseenMs = 7000

/**
 * No peer has an alarm, each has what was changed on the primary, and none what was changed elsewhere: it is changed
 * elsewhere once more for that, and must not spread. Lasts for a copy cycle at least: only of a peer that was in touch for
 * so long can it be said that it keeps up.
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
    message('step.what-was-changed-goes-to-no', 'what was changed on {node} goes to no other peer', { node: last }),
    {
      check: 'configuration-follows-the-primary',
      expected: message('reason.none-of-others', 'none of the others has it at any time'),
      rows: ['EXP-32'],
      for: `${milliseconds(timeouts.copy) + unseenMs}ms`,
      every: '1s',
      look: async signal => {
        const others = nodes.filter(node => node !== last)
        const denied = await Promise.all(others.map(node => deniedOn(console, node, signal)))
        const having = others.filter((_, index) => denied[index]?.some(({ name }) => name === again))
        return { value: having, satisfied: having.length === 0, observed: having.join(' and ') || 'none has it' }
      },
    },
  )
  await expressway.expectToLack(nodes, [...own, again], { rows: ['EXP-32'] })
}
