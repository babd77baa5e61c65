// The nodes' addresses over time: a pod's address changes when it is replaced, and may pass to another member.
import type { ScenarioView } from '../../check.ts'
import { isRecord, memoized, readingsOf, targetNodes } from './evidence.ts'

/** The run's nodes with their addresses at `t`. A member without a pod keeps its last, unless it is taken. */
export function nodesAt(view: ScenarioView, t: number): ReturnType<typeof targetNodes> {
  const known = addressesIn(view).filter(one => one.t <= t && one.value)
  return targetNodes(view).map(node => {
    const address = known.findLast(one => one.node === node.name)?.value
    if (!address) return node
    const isOwn = known.findLast(({ value }) => value === address)?.node === node.name
    return { ...node, addresses: { ...(isOwn && { public: address }) } }
  })
}

const addressesIn = memoized(view => readingsOf(view, { probe: 'pod-address' }, readAddress).readings)

function readAddress(value: unknown): string | null {
  return isRecord(value) && typeof value.address === 'string' ? value.address : null
}
