// Measures how long client commands and modules have no CPU, if they run on the test host or in a pod.
import { hostPeriodMs, processStallMs } from '../../harness/checks/analysis/stalls.ts'
import { stallsIn, type NodeStalls } from '../../harness/engine/node-stalls.ts'
import { clientsKey } from '../../harness/history/vocabulary.ts'
import { relayOf } from '../../harness/kubernetes/clients/relay.ts'
import type { Crowd } from '../../harness/probes/cpu-wait.ts'
import { clientCommandsOf, runsInClientPod } from '../../harness/systems/generic/client-command.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import type { Target } from '../../harness/target/target.ts'

const podPressure = '/sys/fs/cgroup/cpu.pressure'

/** A client container is measured with the nodes. */
export function watchClientStalls(target: Target, crowd: Pick<Crowd, 'waitMs'>): NodeStalls {
  const generic = target as GenericTarget
  if (target.system !== 'described') return () => ({})
  const hasCommands = clientCommandsOf(generic).length > 0
  if (hasCommands && runsInClientPod(generic)) return stallsInPod(generic)
  if (target.clientContainer || !(hasCommands || generic.workload?.module)) return () => ({})
  return () => ({ [clientsKey]: Math.round(processStallMs(crowd.waitMs())) })
}

/** Each call reports what the previous one has asked for, so that the probes never wait for the pod. */
function stallsInPod(target: GenericTarget): NodeStalls {
  let pressure = ''
  const stalls = stallsIn(new Map([[clientsKey, podPressure]]), () => pressure)
  return () => {
    void relayOf(target)
      .run(`cat ${podPressure}`, { env: {}, limitMs: hostPeriodMs })
      .then(({ stdout }) => (pressure = stdout || pressure))
    return stalls()
  }
}
