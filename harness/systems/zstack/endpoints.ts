// Where clients of ZStack come in: the web UI and the API of the management VM, whichever node it runs on.
import type { Endpoint } from '../../endpoints/endpoint.ts'
import type { ZstackTarget } from './target.ts'
import { wordingFor } from './words.ts'

/** By the doors' names, what people call them. */
export const called = { api: 'API', gui: 'web UI' } as const

/**
 * What the product's own tools ask without a login to know whether it is ready (`zstack-ctl status`). The answer names
 * the management node, by its address: the same at each start, so it does not tell who answered.
 */
export const isReady = JSON.stringify({ 'org.zstack.header.apimediator.APIIsReadyToGoMsg': {} })

/** An emulated machine has to answer, in ms: a tenth of what a VM needs to start. */
const everyMs = 100

export function endpointsOf({ managementVm: { ui, api }, ...target }: ZstackTarget): Endpoint[] {
  const { readyPath, uiReadyPath } = wordingFor(target)
  return [
    {
      name: 'api',
      ...placeOf(api),
      everyMs,
      http: { ...protocolOf(api), path: readyPath[0], post: isReady, everyMs: 500 },
    },
    { name: 'gui', ...placeOf(ui), everyMs: 250, http: { ...protocolOf(ui), path: uiReadyPath[0], everyMs: 1000 } },
  ]
}

/** Where a URL leads, also one without a port. */
export function placeOf(url: string): { host: string; port: number } {
  const { hostname, port, protocol } = new URL(url)
  return { host: hostname, port: Number(port || (protocol === 'https:' ? 443 : 80)) }
}

function protocolOf(url: string): { secure: boolean } {
  return { secure: url.startsWith('https:') }
}
