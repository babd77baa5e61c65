// Starts the sidecars for network faults on pods before a scenario needs them.
import { startNetworkSidecar } from '../../harness/faults/network/in-pod.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { wouldDo } from '../catalogue/dry-run.ts'
import type { Session } from './session.ts'

/**
 * A fault would start its sidecar by itself, but those seconds would count towards the failover, and the parts of a
 * partition would begin at different times. It is also the fault that reports a sidecar that cannot start.
 */
export async function startNetworkSidecars(
  scenario: Scenario,
  { access }: Session,
  signal: AbortSignal,
): Promise<void> {
  const { target } = access
  const areNeeded = await wouldDo(
    target,
    scenario,
    event => event.does === 'fault' && faultKinds[event.fault.kind]?.usesPodNetwork === true,
  )
  if (areNeeded) await Promise.allSettled(target.nodes.map(({ name }) => startNetworkSidecar(name, { access, signal })))
}
