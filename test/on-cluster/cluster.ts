// Runs the fault contract on the cluster whose target file HAYWIRE_CONTRACT_TARGET names.
import { readTargetFile } from '../../app/targets/target-file.ts'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import type { Fault } from '../../harness/fault.ts'
import { openHealth } from '../../harness/systems/shared/health.ts'
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import type { Duration } from '../../harness/time/duration.ts'
import { eventually } from '../../harness/time/eventually.ts'
import { faultContract, type ContractOptions } from '../harness/faults/contract.ts'
import { untilEnd } from '../until-end.ts'

const targetFile = process.env.HAYWIRE_CONTRACT_TARGET
if (!targetFile) throw new Error('HAYWIRE_CONTRACT_TARGET is not set. Run these tests with `npm run contracts`.')

export const target = readTargetFile(targetFile)
export const nodes = target.nodes.map(({ name }) => name)

export interface OnCluster extends Omit<ContractOptions, 'open'> {
  fault: Fault
  /** the keys of the target that differ for this contract */
  keys?: Partial<Target>
  /** A shell command that exits 0 on that node only while the fault is in force. */
  seen?: { on: string; by: string }
}

export function contractOnCluster({ title, fault, seen, keys, ...options }: OnCluster): void {
  faultContract({
    timeoutMs: 180_000,
    ...options,
    title: `on a cluster, ${title}`,
    async open() {
      const access = accessTo({ ...target, ...keys })
      if (!seen) return { access, fault }
      return { access, fault, inForce: async () => (await access.root(seen.on).run(seen.by)).code === 0 }
    },
  })
}

/** For `seen`: the second node cannot ping the first on that network. */
export function unreachable(network: string): NonNullable<OnCluster['seen']> {
  return { on: nodes[1] ?? '', by: `! ping -c 1 -W 0.5 ${target.nodes[0]?.addresses[network]}` }
}

/** For `seen`: a command on the first node. */
export function onNode(by: string): NonNullable<OnCluster['seen']> {
  return { on: nodes[0] ?? '', by }
}

/** Resolves once the cluster passes the health check that precedes every run. */
export async function untilHealthy(within: Duration = '60s', signal = untilEnd()): Promise<void> {
  const access = accessTo(target)
  const browser = new KeptBrowser()
  try {
    await using opened = await openHealth(systemOf(target), { access, browser })
    await eventually('the cluster is healthy', opened.health, { within, every: '250ms', signal })
  } finally {
    await browser.close()
    await access.close()
  }
}
