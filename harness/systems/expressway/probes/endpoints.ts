// Whether endpoints are served: each refreshes its registration and calls another one, every few seconds.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { SlowProbe } from '../../system.ts'
import { endpointsOf, type CallSample, type SipEndpoint } from '../sip-endpoints.ts'
import type { ExpresswayTarget } from '../target.ts'

export interface RegistrationSample {
  /** the peer with which the endpoint is registered */
  at: string
  /** the peer that had lost its registration since the last look */
  forgottenBy?: string
}

const periodMs = 2000
/** An endpoint without a peer looks for one soon again, in ms. */
const whileFailingMs = 1000

/** `node` is the peer with which the endpoint is at home. */
export function endpointProbes(target: ExpresswayTarget): SlowProbe<ExpresswayTarget>[] {
  const endpoints = endpointsOf(target)
  return endpoints.flatMap((endpoint): SlowProbe<ExpresswayTarget>[] => [
    {
      probe: 'registration',
      node: endpoint.home,
      awaited: true,
      start: ({ looking: sampling }) => watchRegistration(endpoint, sampling),
    },
    {
      probe: 'call',
      node: endpoint.home,
      awaited: true,
      // Whom it calls changes with each look.
      fact: value => (value as CallSample).status,
      start: ({ looking: sampling }) => watchCalls(endpoint, endpoints, sampling),
    },
  ])
}

function watchRegistration(endpoint: SipEndpoint, sampling: Sampling): void {
  sampleEvery(
    periodMs,
    { probe: 'registration', node: endpoint.home },
    async (signal): Promise<RegistrationSample> => {
      const at = await endpoint.register(signal)
      const { forgottenBy } = endpoint
      return { at, ...(forgottenBy === undefined ? {} : { forgottenBy }) }
    },
    sampling,
    whileFailingMs,
  )
  sampling.signal.addEventListener('abort', () => void endpoint.leave(), { once: true })
}

/** One after the other; an endpoint that has no peer is not called, and one that is alone calls itself. */
function watchCalls(endpoint: SipEndpoint, all: readonly SipEndpoint[], sampling: Sampling): void {
  let turn = all.indexOf(endpoint)
  sampleEvery(
    periodMs,
    { probe: 'call', node: endpoint.home },
    async signal => {
      const others = all.filter(other => other !== endpoint && other.registeredAt !== undefined)
      turn += 1
      return endpoint.call(others[turn % others.length] ?? endpoint, signal)
    },
    sampling,
    whileFailingMs,
  )
}
