// What a cluster carries, by the product's table for four peers. More of them add resilience, and small machines together
// carry no more than one.
import type { ClusterNode } from '../../cluster.ts'
import { randomBytes } from 'node:crypto'
import { message, nested } from '../../message.ts'
import { limited } from '../../time/deadline.ts'
import { capacityTold } from './capacity-told.ts'
import { agentAt, expiresS } from './sip-endpoints.ts'
import type { Expressway } from './expectations.ts'
import type { RunningCall, UserAgent } from './sip/user-agent.ts'

interface Capacity {
  registrations: number
  'audio calls': number
  'video calls': number
}

type Kind = 'audio calls' | 'video calls'

/** Each takes some ms to begin, and some to end. */
const fillLimitMs = 180_000
/** A caller that is registered for a minute renews that meanwhile. */
const callsPerRegistration = 50
/** For each peer the run has endpoints of its own, which call each other. */
const ownOfEachPeer = 4

/** Of a cluster of four, by what the product calls the platform. Source: the document's table of capacities. */
const ofFour: Record<string, Capacity> = {
  ce1200: { registrations: 20_000, 'audio calls': 4000, 'video calls': 2000 },
  large: { registrations: 20_000, 'audio calls': 4000, 'video calls': 2000 },
  medium: { registrations: 10_000, 'audio calls': 800, 'video calls': 400 },
  small: { registrations: 2000, 'audio calls': 40, 'video calls': 40 },
}

function capacityOf(platform: string, peers: number): Capacity {
  const whole = ofFour[platform.toLowerCase()]
  if (!whole) throw new Error(`the table has no platform ${platform}`)
  const share = /^small$/i.test(platform) ? 1 : Math.min(peers, 4) / 4
  return {
    registrations: whole.registrations * share,
    'audio calls': whole['audio calls'] * share,
    'video calls': whole['video calls'] * share,
  }
}

/** Each peer says what the table has for its platform, and for as many peers. */
export async function expectCapacity(
  { cluster, console, story }: Expressway,
  { rows, peers = cluster.nodes }: { rows: string[]; peers?: readonly ClusterNode[] },
): Promise<void> {
  for (const node of peers)
    await story.expect(
      message('step.what-says-that-cluster-carries', 'what {node} says that the cluster carries', { node }),
      {
        check: 'console-as-documented',
        needs: ['capacity'],
        expected: `what the document’s table has for ${peers.length} peers`,
        rows,
        look: async signal => {
          const { platform, registrations, calls } = await capacityTold(console, node, signal)
          const expected = capacityOf(platform, peers.length)
          return {
            value: registrations,
            satisfied: registrations === expected.registrations && calls === expected['audio calls'],
            observed: `${registrations} registrations and ${calls} calls; by the table ${expected.registrations} and ${expected['audio calls']}`,
          }
        },
      },
    )
}

/** Each peer in turn gets calls until it refuses them. The first takes what one does, and all together what the table has. */
export async function expectToCarry(
  { cluster: { nodes, target }, console, story }: Expressway,
  kind: Kind,
  { rows }: { rows: string[] },
): Promise<void> {
  const { sip, small } = target
  const [first] = nodes
  if (!sip || !first) return
  await story.expect(
    message('step.capacity-of-cluster', 'how many {calls} all peers take together', {
      calls: nested(
        kind === 'audio calls'
          ? message('step.audio-calls', 'audio calls')
          : message('step.video-calls', 'video calls'),
      ),
    }),
    {
      check: 'console-as-documented',
      // Nobody else could call meanwhile.
      needs: ['full-load'],
      expected: 'no more than the document’s table has for them, and the first peer no more than for one',
      rows,
      look: async signal => {
        const platform = small ? 'small' : (await capacityTold(console, first, signal)).platform
        const alone = capacityOf(platform, 1)[kind]
        const most = capacityOf(platform, nodes.length)[kind]
        using limit = limited(fillLimitMs, signal)
        const tag = randomBytes(4).toString('hex')
        const agents: UserAgent[] = []
        const filled: Filled[] = []
        try {
          for (const { name, addresses } of nodes) {
            const alias = `${sip.prefix}-many-${name}-${tag}`
            const agent = await agentAt(
              addresses[sip.network] ?? '',
              sip,
              { alias, tag },
              limit.signal,
              () => undefined,
            )
            agents.push(agent)
            filled.push(await withCalls(agent, { alias, most, video: kind === 'video calls' }, limit.signal))
            limit.signal.throwIfAborted()
          }
        } finally {
          using farewell = limited(fillLimitMs)
          for (const { end } of filled) await end(farewell.signal)
          for (const agent of agents) agent.close()
        }
        const taken = filled.map(each => each.taken)
        const all = taken.reduce((sum, each) => sum + each, 0)
        const isShare = (found: number, whole: number): boolean =>
          found >= whole - ownOfEachPeer * nodes.length && found <= whole
        return {
          value: taken,
          satisfied: isShare(all, most) && isShare(taken[0] ?? 0, alone),
          observed: `${all} were taken, by the table ${most}, and ${alone} by one peer: ${nodes.map(({ name }, index) => `${taken[index]} by ${name}, ${filled[index]?.refusal}`).join('; ')}`,
        }
      },
    },
  )
}

interface Filled {
  taken: number
  /** why the peer took no more */
  refusal: string
  end(signal: AbortSignal): Promise<void>
}

interface Filling {
  alias: string
  /** Beyond that nobody asks for more. */
  most: number
  video: boolean
}

/** The endpoint calls itself. What has begun when the time is over can be ended, too. */
async function withCalls(agent: UserAgent, { alias, most, video }: Filling, signal: AbortSignal): Promise<Filled> {
  const calls: RunningCall[] = []
  let refusal = 'which took more than that'
  while (calls.length <= most)
    try {
      if (calls.length % callsPerRegistration === 0) await agent.register(expiresS, signal)
      calls.push(await agent.dial(alias, signal, { video }))
    } catch (error) {
      refusal = (error as Error).message
      break
    }
  return {
    taken: calls.length,
    refusal,
    async end(signal) {
      for (const call of calls) await call.hangUp(signal).catch(() => undefined)
      await agent.register(0, signal).catch(() => undefined)
    },
  }
}
