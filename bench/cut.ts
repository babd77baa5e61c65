// Measures how long it takes to isolate a node and prove it, compared with the same work by hand.
import type { FaultContext } from '../harness/fault.ts'
import type { Cut } from '../harness/faults/network/partition/firewall.ts'
import { nft } from '../harness/faults/network/partition/nft.ts'
import { packets, sendTo } from '../harness/faults/network/partition/test-packets.ts'
import { isolate, isolateKind } from '../harness/faults/network/isolate.ts'
import { asRoot } from '../harness/faults/on-node.ts'
import { roles, type Bench } from './bench.ts'
import type { Figure } from './figure.ts'

export async function cut(bench: Bench, times = 20): Promise<Figure> {
  // Isolate the standby, so that the primary is not disturbed.
  const { standby } = await roles(bench)
  const samplesMs: number[] = []
  const byHand: number[] = []
  for (let round = 0; round < times; round += 1) {
    const { provenMs, cut: made } = await isolateOnce(standby, `bench${round}`, bench)
    samplesMs.push(provenMs)
    byHand.push(await timeByHand(standby, made, bench))
  }
  return {
    name: 'isolate a node and prove it',
    samplesMs,
    shown: 0.95,
    primitive: { name: 'nft and a test packet', samplesMs: byHand },
    mostRatio: 2,
  }
}

/** Loads the same rules, sends a packet each way and reads the counters, in the same SSH sessions. Returns ms. */
async function timeByHand(node: string, made: Cut, bench: Bench): Promise<number> {
  const links = made.plan.links.flatMap(({ known }) => known ?? [])
  const peers = links.flatMap(link => link.peers.map(({ address }) => address))
  const began = performance.now()
  // An error ends the benchmark, which removes the twin with these rules.
  await asRoot(node, nft.begin(made), bench)
  await Promise.all(sendTo(links, false, bench))
  await asRoot(node, `${packets(peers)}; ${nft.counters(made.lease, made.manner)}`, bench)
  const tookMs = performance.now() - began
  await asRoot(node, nft.undo(made.lease, made.manner), bench)
  return tookMs
}

/** Isolates the node and heals it. The times start when its undo is armed. */
export async function isolateOnce(
  node: string,
  lease: string,
  bench: Bench,
): Promise<{ injectedMs: number; provenMs: number; cut: Cut }> {
  let armedAt = 0
  const context: FaultContext = {
    ...bench,
    lease,
    deadlineMs: 60_000,
    armed: () => {
      armedAt = performance.now()
    },
  }
  const prepared = (await isolateKind.prepare?.(isolate(node).parameters, node, context)) ?? isolate(node).parameters
  await isolateKind.inject(prepared, node, context)
  const injectedMs = performance.now() - armedAt
  const proof = await isolateKind.prove(prepared, node, context)
  const provenMs = performance.now() - armedAt
  await isolateKind.heal(prepared, node, context)
  const healed = await isolateKind.proveHealed(prepared, node, context)
  // If this throws, the node removes the partition by itself within a minute.
  if (!proof.proven) throw new Error(proof.why)
  if (!healed.proven) throw new Error(healed.why)
  const { direction, plan } = prepared
  if (!plan) throw new Error(`the links of ${node} are not known`)
  return { injectedMs, provenMs, cut: { lease, direction, manner: 'drop', plan } }
}
