// Checks a cluster's capacity against Cisco's table for its version and size. Without a table, it is not checked.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { reportedCapacity } from '../access/reported-capacity.ts'
import { fillWithCalls } from '../workload/full-load.ts'
import type { Expressway } from './expectations.ts'
import { notChecked } from '../../../unreadable.ts'
import { systemUnit } from '../access/system-unit.ts'
import { capacityOf, type Capacity } from '../capacity-tables.ts'
import type { Platform } from '../facts/machine.ts'
import { sipOf } from '../access/peer-trust.ts'

type Kind = 'audio calls' | 'video calls'

/** Allowance for the calls that the probes' own SIP endpoints hold on each peer. */
const ownOfEachPeer = 4

/** Expects each peer to report the capacity that Cisco's table gives for its platform and this number of peers. */
export async function expectCapacity(
  expressway: Expressway,
  { rows, peers = expressway.cluster.nodes }: { rows: string[]; peers?: readonly ClusterNode[] },
): Promise<void> {
  const { console, story } = expressway
  for (const node of peers)
    await story.expect(
      message('step.what-says-that-cluster-carries', 'the cluster capacity that {node} reports', { node }),
      {
        check: 'console-as-documented',
        needs: ['capacity'],
        expected: `the capacity in Cisco’s table for ${peers.length} peers`,
        rows,
        look: async signal => {
          const { platform, registrations, calls } = await reportedCapacity(console, node, signal)
          const table = await tableFor(expressway, node, platform, signal)
          const expected = {
            registrations: table('registrations', peers.length),
            calls: table('audio calls', peers.length),
          }
          return {
            value: registrations,
            satisfied: registrations === expected.registrations && calls === expected.calls,
            observed:
              `${registrations} registrations and ${calls} calls; ` +
              `the table has ${expected.registrations} and ${expected.calls}`,
          }
        },
      },
    )
}

/**
 * Places calls on each peer in turn until it refuses them. Expects the first peer to accept the capacity of one, and
 * all together the capacity in Cisco's table.
 */
export async function expectToCarry(expressway: Expressway, kind: Kind, { rows }: { rows: string[] }): Promise<void> {
  const {
    cluster: { nodes, target },
    console,
    story,
  } = expressway
  const { small } = target
  const sip = sipOf(target)
  const [first] = nodes
  if (!sip || !first) return
  await story.expect(
    message('step.capacity-of-cluster', 'the number of {calls} that the cluster accepts', {
      calls: nested(
        kind === 'audio calls'
          ? message('step.audio-calls', 'audio calls')
          : message('step.video-calls', 'video calls'),
      ),
    }),
    {
      check: 'console-as-documented',
      // Real users could not place calls during this test.
      needs: ['full-load'],
      expected: 'the capacity in Cisco’s table, both for the cluster and for the first peer',
      rows,
      look: async signal => {
        const platform = small ? 'Small' : (await reportedCapacity(console, first, signal)).platform
        const table = await tableFor(expressway, first, platform, signal)
        const [ofOne, most] = [table(kind, 1), table(kind, nodes.length)]
        const filled = await fillWithCalls(nodes, sip, { most, video: kind === 'video calls' }, signal)
        const taken = filled.map(each => each.taken)
        const all = taken.reduce((sum, each) => sum + each, 0)
        const byPeer = nodes.map(({ name }, index) => `${taken[index]} by ${name}, ${filled[index]?.refusal}`)
        const isShare = (found: number, capacity: number): boolean =>
          found >= capacity - ownOfEachPeer * nodes.length && found <= capacity
        return {
          value: taken,
          satisfied: isShare(all, most) && isShare(taken[0] ?? 0, ofOne),
          observed: `${all} accepted; the table has ${most}, and ${ofOne} for one peer: ${byPeer.join('; ')}`,
        }
      },
    },
  )
}

/** The table for a peer's version. A figure that it lacks makes the assertion not checked. */
async function tableFor(
  expressway: Expressway,
  node: ClusterNode,
  platform: Platform,
  signal: AbortSignal,
): Promise<(what: keyof Capacity, peers: number) => number> {
  const version = (await systemUnit(expressway, node, 'Version', signal)) ?? ''
  return (what, peers) => {
    const figure = capacityOf(what, { version, platform, peers })
    if (figure !== undefined) return figure
    throw notChecked(`Haywire has no figure for the ${what} of ${platform} peers with ${version}`)
  }
}
