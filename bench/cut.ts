// Measures how long it takes to isolate a node and prove it, compared with plain nft and the same rules.
import type { FaultContext } from '../harness/fault.ts'
import type { Cut } from '../harness/faults/cut/firewall.ts'
import { ruleset, nftTable } from '../harness/faults/cut/nft.ts'
import { isolate, isolateKind } from '../harness/faults/isolate.ts'
import { roles, type Bench } from './bench.ts'
import type { Figure } from './figure.ts'
import { timeNft } from './nft-table.ts'

export async function cut(bench: Bench, times = 20): Promise<Figure> {
  // Isolate the standby, so that the primary is not disturbed.
  const { standby } = await roles(bench)
  const samplesMs: number[] = []
  const alone: number[] = []
  for (let round = 0; round < times; round += 1) {
    const { provenMs, nftMs } = await cutOnce(standby, `bench${round}`, bench)
    samplesMs.push(provenMs)
    alone.push(nftMs)
  }
  return {
    name: 'isolate a node and prove it',
    samplesMs,
    shown: 0.95,
    primitive: { name: 'nft alone', samplesMs: alone },
    // Plain nft proves nothing. The proof adds commands on this node and on its peers.
    mostRatio: 5,
  }
}

async function cutOnce(node: string, lease: string, bench: Bench): Promise<{ provenMs: number; nftMs: number }> {
  const { provenMs, cut } = await isolateOnce(node, lease, bench)
  return { provenMs, nftMs: await timeNft(node, { name: nftTable(lease, 'drop'), rules: ruleset(cut) }, bench) }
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
