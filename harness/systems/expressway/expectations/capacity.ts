// Checks a cluster's capacity against Cisco's table for four peers. Further peers add only resilience, and a cluster of
// small VMs has the capacity of one.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { reportedCapacity } from '../access/reported-capacity.ts'
import { fillWithCalls } from '../workload/full-load.ts'
import type { Expressway } from './expectations.ts'

interface Capacity {
  registrations: number
  'audio calls': number
  'video calls': number
}

type Kind = 'audio calls' | 'video calls'

/** Allowance for the calls that the probes' own SIP endpoints hold on each peer. */
const ownOfEachPeer = 4

/**
 * The capacity of four peers, by the product's name for the platform. Source: the capacity table in Cisco's document.
 */
const ofFour: Record<string, Capacity> = {
  ce1200: { registrations: 20_000, 'audio calls': 4000, 'video calls': 2000 },
  large: { registrations: 20_000, 'audio calls': 4000, 'video calls': 2000 },
  medium: { registrations: 10_000, 'audio calls': 800, 'video calls': 400 },
  small: { registrations: 2000, 'audio calls': 40, 'video calls': 40 },
}

function capacityOf(platform: string, peers: number): Capacity {
  const table = ofFour[platform.toLowerCase()]
  if (!table) throw new Error(`Cisco’s capacity table has no platform ${platform}`)
  const share = /^small$/i.test(platform) ? 1 : Math.min(peers, 4) / 4
  return {
    registrations: table.registrations * share,
    'audio calls': table['audio calls'] * share,
    'video calls': table['video calls'] * share,
  }
}

/** Expects each peer to report the capacity that Cisco's table gives for its platform and this number of peers. */
export async function expectCapacity(
  { cluster, console, story }: Expressway,
  { rows, peers = cluster.nodes }: { rows: string[]; peers?: readonly ClusterNode[] },
): Promise<void> {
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
          const expected = capacityOf(platform, peers.length)
          return {
            value: registrations,
            satisfied: registrations === expected.registrations && calls === expected['audio calls'],
            observed:
              `${registrations} registrations and ${calls} calls; ` +
              `the table has ${expected.registrations} and ${expected['audio calls']}`,
          }
        },
      },
    )
}

/**
 * Places calls on each peer in turn until it refuses them. Expects the first peer to accept the capacity of one, and
 * all together the capacity in Cisco's table.
 */
export async function expectToCarry(
  { cluster: { nodes, target }, console, story }: Expressway,
  kind: Kind,
  { rows }: { rows: string[] },
): Promise<void> {
  const { sip, small } = target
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
        const platform = small ? 'small' : (await reportedCapacity(console, first, signal)).platform
        const ofOne = capacityOf(platform, 1)[kind]
        const most = capacityOf(platform, nodes.length)[kind]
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
