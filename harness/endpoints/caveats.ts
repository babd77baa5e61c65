// Lists what a result does not prove about a cluster's endpoints, because their probes check too little.
import type { ScenarioView } from '../check.ts'
import type { EndpointEvidence, NotedEndpoint } from './endpoint.ts'

export interface EndpointCaveat {
  /** a stable id */
  name: keyof typeof wording
  endpoint: string
  /** `endpoint web: only the HTTP status is checked` */
  says: string
  /** what to write in the target file to close the gap */
  remedy: string
}

const wording = {
  'status-only': ['only the HTTP status is checked', 'add `expect`'],
  // Only a stored run has such an endpoint.
  'any-reply': ['any reply counts as service', 'add `expect`'],
  'through-jump-host': ['probed through the jump host', 'add `via: direct` if this host can reach it'],
  'new-connections-only': ['keep-alive connections are not checked', 'set `keepAlive: true`'],
} as const

const weakEvidence: Partial<Record<EndpointEvidence, EndpointCaveat['name']>> = {
  status: 'status-only',
  reply: 'any-reply',
}

/** The caveats of each endpoint that the run event names, once for an endpoint that every node has. */
export function endpointCaveats(view: Pick<ScenarioView, 'run'>): EndpointCaveat[] {
  return endpointCaveatsOf(endpointsOf(view))
}

/** Whether no endpoint has a command or a condition on its answer. */
export function checksNoContent(view: Pick<ScenarioView, 'run'>): boolean {
  return endpointsOf(view).every(({ evidence = 'connection' }) => evidence !== 'content' && evidence !== 'command')
}

export function endpointCaveatsOf(endpoints: NotedEndpoint[]): EndpointCaveat[] {
  return [...new Map(endpoints.map(one => [one.name, one]))].flatMap(([endpoint, noted]) => {
    // Older runs do not record their evidence, and checked no content.
    const { http, request, kept, via, onPrimary, evidence = http ? 'status' : 'connection' } = noted
    const weak = weakEvidence[evidence]
    const couldKeep = http !== undefined || request === 'reply'
    return [
      ...(weak ? [weak] : []),
      ...(couldKeep && !kept ? (['new-connections-only'] as const) : []),
      ...(via === undefined ? [] : (['through-jump-host'] as const)),
    ].map(name => {
      const [says, remedy] = wording[name]
      const where = name === 'through-jump-host' ? ` ${via}` : ''
      const way =
        onPrimary && name === 'new-connections-only'
          ? 'add an endpoint at an address that moves with the primary'
          : remedy
      return { name, endpoint, says: `endpoint ${endpoint}: ${says}${where}`, remedy: way }
    })
  })
}

function endpointsOf({ run }: Pick<ScenarioView, 'run'>): NotedEndpoint[] {
  const noted: unknown = run?.target?.doors
  return (Array.isArray(noted) ? noted : []).filter((one?: Partial<NotedEndpoint>) => one?.name) as NotedEndpoint[]
}
