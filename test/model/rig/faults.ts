// The fault kinds as changes to the model. They keep what they declare, such as their effect and their needs.
//
// The others run unchanged: power loss, shutdown, reboot, graceful stop, wipe, upgrade, switchover and custom faults.
import { setTimeout as pause } from 'node:timers/promises'
import type { FaultKind, Proof } from '../../../harness/fault.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import type { Harm } from '../cluster/cluster.ts'
import { act } from './access.ts'
import { replace } from './replace.ts'
import type { World } from './world.ts'

const kindsByHarm: [Harm | undefined, string[]][] = [
  ['off', ['kernel-crash']],
  ['frozen', ['freeze-node']],
  ['isolated', ['isolate']],
  ['partitioned', ['partition-at-peers', 'bond-down']],
  ['stopped', ['delete-pod', 'evict-pod', 'drain-worker', 'stop-service']],
  ['killed', ['kill-service', 'kill-process']],
  ['hung', ['pause-process']],
  ['disk-failed', ['disk-full', 'disk-stall']],
  ['impaired', ['bond-link-down', 'break-dns', 'clock-jump', 'impair-links']],
  ['impaired', ['disk-latency', 'disk-traffic', 'limit-memory', 'throttle-cpu']],
  ['blip', ['flap-links']],
  // The model's partitions have both directions, so the peers' half adds nothing.
  [undefined, ['drop-from-peer']],
]

interface FaultParameters {
  peers?: string[]
  widthsMs?: number[]
  pauseMs?: number
}

export function modelFaults(world: World): Disposable {
  const kinds = kindsByHarm.flatMap(([harm, names]) =>
    names.map(name => {
      const real = faultKinds[storedId('fault', name)] ?? world.unmodelled(`the fault ${name}`)
      return [real.name, modelled(real, harm, world)] as const
    }),
  )
  return replace(faultKinds, Object.fromEntries(kinds))
}

function modelled(real: FaultKind, harm: Harm | undefined, { cluster, faults }: World): FaultKind<FaultParameters> {
  const { prepare: _prepare, untilNoticed: _untilNoticed, afterwards: _afterwards, ...declared } = real
  const change = (how: 'impose' | 'lift', node: string, { peers }: FaultParameters): void => {
    if (harm === 'isolated' && peers) cluster[how](node, 'partitioned', peers)
    else if (harm) cluster[how](node, harm)
  }
  const prove: FaultKind['prove'] = async (_parameters, _node, { lease }) => proof(faults.has(lease))
  return {
    ...declared,
    async inject(parameters, node, { lease, signal }) {
      faults.set(lease, `${node} ${real.name}`)
      if (!parameters.widthsMs) return act(() => change('impose', node, parameters), signal)
      for (const widthMs of parameters.widthsMs) {
        change('impose', node, parameters)
        await pause(widthMs)
        change('lift', node, parameters)
        await pause(parameters.pauseMs, undefined, { signal })
      }
    },
    prove,
    ...(real.inForce && { inForce: prove }),
    async heal(parameters, node, { lease, signal }) {
      await act(() => change('lift', node, parameters), signal)
      faults.delete(lease)
    },
    // A crashed node has to boot, which the real proof waits for.
    proveHealed: harm === 'off' ? real.proveHealed : async (_parameters, _node, { lease }) => proof(!faults.has(lease)),
  }
}

function proof(proven: boolean): Proof {
  return proven ? { proven, evidence: 'the model confirms it' } : { proven, why: 'the model denies it' }
}
