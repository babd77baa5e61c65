// A partition whose rules are on the other nodes only, so that it lasts while the partitioned node reboots.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind, Proof, FaultPlan, PlannedAction } from '../../../fault.ts'
import { isolate, isolateKind } from '../../../faults/network/isolate.ts'
import { message } from '../../../message.ts'

type Isolation = ReturnType<typeof isolate>['parameters']

interface PartitionAtPeers {
  rules: { peer: string; isolation: Isolation }[]
}

export function partitionAtPeers(node: NodeLike, peers: readonly NodeLike[]): Fault<PartitionAtPeers> {
  return {
    kind: 'partition-at-peers',
    node: nameOf(node),
    parameters: {
      rules: peers.map(peer => ({ peer: nameOf(peer), isolation: isolate(peer, { peers: [node] }).parameters })),
    },
    title: message('fault.partition-at-peers', 'block {node} on all other nodes', { node: nameOf(node) }),
  }
}

export const partitionAtPeersKind: FaultKind<PartitionAtPeers> = {
  name: 'partition-at-peers',
  what: 'Network partition that lasts while the partitioned node reboots.',
  details:
    'Every other node drops the packets from and to this node. Clients still reach it, and it still receives ' +
    'multicast. The node must be running when the partition begins.',
  effect: () => 'cut-apart',
  mechanism: 'blocked-by-peers',
  drops: ({ rules }) => ({ direction: 'both', peers: rules.map(({ peer }) => peer) }),
  needs: ['packet-filter'],
  whyImpossible: ({ rules: [first] }, _node, target) =>
    first && isolateKind.whyImpossible?.(first.isolation, first.peer, target),
  step: { make: (node, _, { t }) => [t.partitionAtPeers(node)] },

  async prepare(parameters, _node, context) {
    const rules = await onEach(parameters, async (isolation, peer) => ({
      peer,
      isolation: await isolateKind.prepare(isolation, peer, context),
    }))
    return { rules }
  },
  async inject(parameters, _node, context) {
    await onEach(parameters, (isolation, peer) => isolateKind.inject(isolation, peer, context))
  },
  prove: (parameters, _node, context) =>
    provenOnEach(parameters, (isolation, peer) => isolateKind.prove(isolation, peer, context)),
  inForce: (parameters, _node, context) =>
    provenOnEach(parameters, (isolation, peer) => isolateKind.inForce(isolation, peer, context)),
  alsoHealsOn: ({ rules }) => rules.map(({ peer }) => peer),
  async heal(parameters, _node, context) {
    await onEach(parameters, (isolation, peer) => isolateKind.heal(isolation, peer, context))
  },
  proveHealed: (parameters, _node, context) =>
    provenOnEach(parameters, (isolation, peer) => isolateKind.proveHealed(isolation, peer, context)),
  plan({ rules }, _node, target) {
    const plans = rules.map(({ isolation, peer }) => isolateKind.plan(isolation, peer, target))
    const all = (part: keyof FaultPlan): PlannedAction[] => [...new Set(plans.flatMap(plan => plan[part] ?? []))]
    return {
      do: all('do'),
      proof: all('proof'),
      undo: all('undo'),
      undoProof: all('undoProof'),
    }
  },

  undo({ rules }, node, lease, target) {
    const undos = rules.map(({ isolation, peer }) => isolateKind.undo(isolation, peer, lease, target))
    return `to unblock ${node}, ${undos.join('; then ')}`
  },
}

type Action<T> = (isolation: Isolation, peer: string) => Promise<T>

/** Waits for all peers even if one fails, so that a heal never overtakes an injection. */
async function onEach<T>({ rules }: PartitionAtPeers, act: Action<T>): Promise<T[]> {
  const actions = rules.map(({ peer, isolation }) => act(isolation, peer))
  await Promise.allSettled(actions)
  return Promise.all(actions)
}

async function provenOnEach(parameters: PartitionAtPeers, prove: Action<Proof>): Promise<Proof> {
  const proofs = await onEach(parameters, async (isolation, peer) => ({ peer, ...(await prove(isolation, peer)) }))
  const doubts = proofs.flatMap(proof => (proof.proven ? [] : `${proof.peer}: ${proof.why}`))
  const evidence = proofs.flatMap(proof => (proof.proven ? `${proof.peer}: ${proof.evidence}` : []))
  return doubts.length > 0 ? { proven: false, why: doubts.join('; ') } : { proven: true, evidence: evidence.join('; ') }
}
