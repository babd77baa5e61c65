// Probes whether a continuous call through each peer is still up.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { SlowProbe } from '../../contract/system.ts'
import { LongCall, type LongCallSample } from '../workload/long-call.ts'
import type { ExpresswayTarget } from '../target.ts'
import { sipOf } from '../access/peer-trust.ts'

const periodMs = 2000

export function longCallProbes(target: ExpresswayTarget): SlowProbe<ExpresswayTarget>[] {
  const { nodes, alone } = target
  const sip = sipOf(target)
  if (!sip || alone) return []
  return nodes.map(node => ({
    probe: 'long-call',
    node: node.name,
    awaited: true,
    fact: value => (value as LongCallSample).state === 'over',
    start: ({ looking: sampling }) => watch(new LongCall(node, sip), node.name, sampling),
  }))
}

function watch(call: LongCall, node: string, sampling: Sampling): void {
  sampleEvery(periodMs, { probe: 'long-call', node }, signal => call.look(signal), sampling)
  sampling.signal.addEventListener('abort', () => void call.leave(), { once: true })
}
