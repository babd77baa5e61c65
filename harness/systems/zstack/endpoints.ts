// The endpoints that Haywire probes: the management VM's web UI and API, on whichever node the VM runs.
import type { Endpoint, EndpointHttp } from '../../endpoints/endpoint.ts'
import type { ZstackTarget } from './target.ts'
import { wordingFor } from './labels.ts'

/** The display name of each endpoint. */
export const called = { api: 'API', gui: 'web UI' } as const

/**
 * The readiness request that `zstack-ctl status` sends, which needs no login. The response identifies the management
 * node by its address, which is the same after every start, so it cannot show which copy responded.
 */
export const isReady = JSON.stringify({ 'org.zstack.header.apimediator.APIIsReadyToGoMsg': {} })

/** The probe interval. It is long enough for an emulated machine, and a tenth of the time that a VM takes to start. */
const everyMs = 100
/** One failed request leaves a gap of two intervals, which must be shorter than the limit `recoveryGap`. */
const httpEveryMs = 500

export function endpointsOf({ managementVm: { ui, api }, ...target }: ZstackTarget): Endpoint[] {
  const { readyPath, uiReadyPath } = wordingFor(target)
  return [
    {
      name: 'api',
      ...placeOf(api),
      everyMs,
      http: { ...protocolOf(api, target), path: readyPath[0], post: isReady, everyMs: httpEveryMs },
    },
    {
      name: 'gui',
      ...placeOf(ui),
      everyMs: 250,
      http: { ...protocolOf(ui, target), path: uiReadyPath[0], everyMs: httpEveryMs },
    },
  ]
}

/** The host and port of a URL, with the protocol's default port if it has none. */
export function placeOf(url: string): { host: string; port: number } {
  const { hostname, port, protocol } = new URL(url)
  return { host: hostname, port: Number(port || (protocol === 'https:' ? 443 : 80)) }
}

function protocolOf(
  url: string,
  { trustedCertificates }: Partial<ZstackTarget>,
): Pick<EndpointHttp, 'secure' | 'pinned'> {
  return { secure: url.startsWith('https:'), pinned: trustedCertificates }
}
