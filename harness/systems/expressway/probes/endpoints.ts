// Probes SIP service: every few seconds, each SIP endpoint refreshes its registration and calls another one.
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import type { SlowProbe } from '../../contract/system.ts'
import { endpointsOf, type CallSample, type SipEndpoint } from '../workload/sip-endpoints.ts'
import type { ExpresswayTarget } from '../target.ts'

export interface RegistrationSample {
  /** the peer with which the SIP endpoint is registered */
  at: string
  /** the peer that lost the registration since the last sample */
  forgottenBy?: string
}

const periodMs = 2000
/** An unregistered SIP endpoint retries sooner. In ms. */
const whileFailingMs = 1000

/** In each probe, `node` is the SIP endpoint's home peer. */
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
      // The callee changes with each sample, so only the status counts.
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

/** Calls the other registered SIP endpoints in turn, or itself if there is none. */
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
