// Measures a partition of a user's container, compared with the same work by hand in the same sidecar: nft with the same
// rules, and then a command that shows that the node can still be reached.
import { join } from 'node:path'
import { attach } from '../app/targets/containers/attach.ts'
import { readTargetFile } from '../app/targets/target-file.ts'
import { nft } from '../harness/faults/network/partition/nft.ts'
import { asRoot } from '../harness/faults/on-node.ts'
import { accessTo } from '../harness/systems/index.ts'
import { isolateOnce } from './cut.ts'
import type { Figure } from './figure.ts'

const idleContainers = join(import.meta.dirname, '../test/on-cluster/containers/target.yaml')

export async function containerCut(say: (line: string) => void, signal: AbortSignal, times = 20): Promise<Figure[]> {
  await using attached = await attach(readTargetFile(idleContainers), { say, signal })
  const { target } = attached
  const bench = { target, access: accessTo(target), signal }
  const node = target.nodes[0]?.name ?? ''
  const [injected, proven, alone]: [number[], number[], number[]] = [[], [], []]
  try {
    for (let round = 0; round < times; round += 1) {
      const { injectedMs, provenMs, cut } = await isolateOnce(node, `bench${round}`, bench)
      injected.push(injectedMs)
      proven.push(provenMs)
      const began = performance.now()
      for (const command of [nft.begin(cut), '/bin/true']) await asRoot(node, command, bench)
      alone.push(performance.now() - began)
      await asRoot(node, nft.undo(cut.lease, cut.manner), bench)
    }
  } finally {
    await bench.access.close()
  }
  const common = { shown: 0.5, primitive: { name: 'nft and a second command', samplesMs: alone } }
  return [
    { name: 'partition a container', samplesMs: injected, ...common, mostRatio: 2 },
    { name: 'partition a container and prove it', samplesMs: proven, ...common },
  ]
}
