// The endpoints of a generic cluster, as the run's first event lists them.
import { analyzeEndpoints, type EndpointAnalysis, type EndpointFacts } from '../../../checks/analysis/availability.ts'
import { isRecord, lacks, memoized } from '../../../checks/analysis/evidence.ts'
import type { ScenarioView } from '../../../check.ts'
import { message } from '../../../message.ts'
import { withoutQuorum } from '../quorum/outages.ts'
import { notedServicesOf } from '../topology/members.ts'
import { shardFailoversIn } from '../topology/shard-failovers.ts'
import { shardsIn } from '../topology/shard-members.ts'
import { records } from '../writes.ts'

/** The longest gap between samples: ten missed connection attempts, and ten missed requests. In ms. */
const gapMs = { tcp: 1000, http: 5000 }

export function endpointsIn(view: ScenarioView): EndpointFacts[] {
  const named: unknown = view.run?.target?.doors
  const services = notedServicesOf(view.run?.target)
  return (Array.isArray(named) ? named : []).flatMap((endpoint: unknown): EndpointFacts[] => {
    if (!isRecord(endpoint) || typeof endpoint.name !== 'string') return []
    const { name, node, http, request, kept, harnessOnly, onAnyNode, onPrimary, backends } = endpoint
    const [owner, ...sharers] = services.filter(service => service.endpoints.includes(name))
    return [
      {
        name,
        ...(owner && sharers.length === 0 && services.length > 1 ? { service: owner.name } : {}),
        called: typeof node === 'string' ? `the endpoint ${name} of ${node}` : `the endpoint ${name}`,
        ...(typeof node === 'string' ? { node } : {}),
        ...(http === 'http' || http === 'https' ? { http } : {}),
        ...(request === 'reply' || request === 'udp' || request === 'ping' || request === 'command' ? { request } : {}),
        ...(kept === true ? { kept } : {}),
        ...(harnessOnly === true ? { harnessOnly } : {}),
        ...(onAnyNode === true ? { onAnyNode } : {}),
        ...(onPrimary === true ? { onPrimary } : {}),
        ...(typeof backends === 'number' ? { backends } : {}),
        gapMs,
      },
    ]
  })
}

/** Whether the cluster needs a quorum. Only then may its endpoints stop answering without a majority. */
export function byMajority(view: ScenarioView): boolean {
  return !lacks(view, 'majority')
}

export const endpoints: EndpointAnalysis = {
  ...analyzeEndpoints(
    endpointsIn,
    {
      when: withoutQuorum,
      until: message('reason.quorum-was-back', 'quorum was back'),
    },
    { nodesNeedEachOther: true, usersClients: true },
  ),
  writes: records,
  shardCountIn: view => shardsIn(view).length,
  shardFailoversIn: memoized(view => shardFailoversIn(view, endpoints.silencesOf(view))),
}
