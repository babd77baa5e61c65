// The doors as the run's event names them: each cluster has its own.
import { analyzeEndpoints, type EndpointFacts } from '../../../checks/analysis/availability.ts'
import { isRecord, lacks } from '../../../checks/analysis/evidence.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import type { ScenarioView } from '../../../check.ts'
import { message } from '../../../message.ts'

/** Ten connections in vain to ask in time, and ten requests. In ms. */
const gapMs = { tcp: 1000, http: 5000 }

export function endpointsIn(view: ScenarioView): EndpointFacts[] {
  const named: unknown = view.run?.target?.doors
  return (Array.isArray(named) ? named : []).flatMap((endpoint: unknown): EndpointFacts[] => {
    if (!isRecord(endpoint) || typeof endpoint.name !== 'string') return []
    const { name, node, http, request, kept, harnessOnly } = endpoint
    return [
      {
        name,
        called: typeof node === 'string' ? `the door ${name} of ${node}` : `the door ${name}`,
        ...(typeof node === 'string' ? { node } : {}),
        ...(http === 'http' || http === 'https' ? { http } : {}),
        ...(request === 'reply' || request === 'udp' || request === 'command' ? { request } : {}),
        ...(kept === true ? { kept } : {}),
        ...(harnessOnly === true ? { harnessOnly } : {}),
        gapMs,
      },
    ]
  })
}

/** Whether the cluster goes by majority: only then it may close its doors without one. */
export function byMajority(view: ScenarioView): boolean {
  return !lacks(view, 'majority')
}

export const endpoints = analyzeEndpoints(
  endpointsIn,
  {
    when: view => (byMajority(view) ? withoutMajority(view) : []),
    until: message('reason.majority-of-nodes-was-back', 'a majority of the nodes was back'),
  },
  { nodesNeedEachOther: true },
)
