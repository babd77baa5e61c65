// Proves a partition: on every link with a known peer, its rules must have counted a dropped packet.
import { setTimeout as pause } from 'node:timers/promises'
import type { FaultContext, Proof } from '../../../fault.ts'
import { eventually } from '../../../time/eventually.ts'
import { asRoot, proofOf } from '../../on-node.ts'
import { ways, type Cut, type Firewall } from './firewall.ts'
import type { Link, Plan } from './survey.ts'
import { packets, pings, sendTo } from './test-packets.ts'

/** A packet on a LAN needs less than 1 ms, but a node with overloaded CPUs needs seconds to send and count one. */
const countedWithin = '20s'
/** A command on another node takes some 8 ms to send its packet. */
const sentWithinMs = 15
/** A blocked ping keeps its sender busy for a second, so peers ping only after this many rounds without a proof. */
const roundsWithoutPings = 10

const filterAdvice =
  'The test packets are pings and UDP to port 9. If a firewall or security group is between the nodes, allow one of them'

export async function proveCut(tool: Firewall, cut: Cut, node: string, context: FaultContext): Promise<Proof> {
  const { plan, direction, manner } = cut
  const known = plan.links.flatMap(({ known }) => known ?? [])
  const inbound = direction === 'out' ? [] : known
  const count = `${packets(direction === 'in' ? [] : destinations(plan))}; sleep 0.001; ${tool.counters(cut.lease, manner)}\n${tool.bypass?.list ?? ''}`
  // The rounds below do not wait for these links.
  await Promise.allSettled(
    sendTo(
      inbound.filter(link => mayBeIdle(link, plan)),
      false,
      context,
    ),
  )
  const busyPeers = new Set<string>()
  let rounds = 0
  let bypass: string | undefined
  const send = (to: string[]): string => (rounds > roundsWithoutPings ? `${packets(to)}\n${pings(to)}` : packets(to))
  const proof = await proofOf(
    eventually(
      'a packet was dropped on every link, in every blocked direction',
      async () => {
        rounds += 1
        // A packet that arrives after the count costs another round, which takes longer than this sleep. Failed sends
        // are ignored: a peer may be down, and the counters show whether any packet arrived.
        await Promise.race([
          Promise.allSettled(sendTo(inbound, !plan.peers, context, busyPeers, send)),
          pause(sentWithinMs, undefined, { signal: context.signal }),
        ])
        const said = await asRoot(node, count, context)
        const counted = tool.counted(said)
        bypass = tool.bypass?.find(said, cut)
        const parts = plan.links.map((link, index) => describeLink(link, index, cut, counted))
        return {
          value: counted,
          satisfied: bypass !== undefined || parts.every(({ satisfied }) => satisfied),
          observed: parts.map(({ observed }) => observed).join('; '),
        }
      },
      { within: countedWithin, every: '20ms', signal: context.signal },
    ),
  )
  if (bypass) return { proven: false, why: `${node}, ${bypass}` }
  if (!proof.proven) return direction === 'out' ? proof : { ...proof, why: `${proof.why}\n${filterAdvice}` }
  const spared = plan.peers?.spared?.join(', ')
  const limits = [
    tool.shortOf(manner),
    spared && `not blocked by IP address, as it may move to another node: ${spared}`,
  ]
  return { ...proof, evidence: [proof.evidence, ...limits.flatMap(limit => (limit ? `(${limit})` : []))].join(' ') }
}

function destinations({ links, ssh, peers }: Plan): string[] {
  return links.flatMap(({ known, ours }) =>
    known ? [...known.peers.map(({ address }) => address), ...(ours && !peers ? [ssh.harness] : [])] : [],
  )
}

/**
 * Whether an unlisted network may have no packet to drop: no peer answered on it before, or the rules drop every packet
 * on it and do not need the peers to stay up.
 */
function mayBeIdle({ unlisted }: NonNullable<Link['known']>, { peers }: Plan): boolean {
  return unlisted === 'silent' || (unlisted !== undefined && !peers)
}

function describeLink(
  { device, known }: Link,
  index: number,
  { direction, plan }: Cut,
  counted: Map<string, number>,
): { satisfied: boolean; observed: string } {
  if (!known)
    return { satisfied: true, observed: `${device}: has the same rules, but no peer can send a test packet there` }
  const counts = ways(direction).map(way => ({
    way: way === 'in' ? 'inbound' : 'outbound',
    packets: counted.get(`packets_${way}_${index}`) ?? 0,
    questions: counted.get(`questions_${way}_${index}`) ?? 0,
  }))
  const dropped = counts.map(({ way, packets, questions }) =>
    packets > 0 || questions === 0
      ? `${packets} packets dropped ${way}`
      : `no test packet was sent, but ${questions} address lookups (ARP or NDP) were dropped ${way}`,
  )
  return {
    satisfied: mayBeIdle(known, plan) || counts.every(({ packets, questions }) => packets > 0 || questions > 0),
    observed: `${device} (${known.network}${known.unlisted ? ', not in the target file' : ''}): ${dropped.join(', ')}`,
  }
}
