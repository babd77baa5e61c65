// The released signatures of functions that take other arguments today.
import type { Access } from '../access.ts'
import type { ScenarioView } from '../check.ts'
import * as availability from '../checks/analysis/availability.ts'
import type { Finding } from '../checks/analysis/findings.ts'
import * as latency from '../checks/analysis/latency.ts'
import { probeStreams, type Stream } from '../checks/analysis/streams.ts'
import type { Source } from '../sources/keys.ts'
import { readLimitS, type Output } from '../sources/output.ts'
import type { Place } from '../sources/placeholders.ts'
import * as command from '../sources/read-command.ts'
import type { GenericTarget } from '../systems/generic/target.ts'

export type Latency = Required<latency.Latency>

export function latencyOf(view: ScenarioView, of: availability.EndpointAnalysis | Stream): Latency {
  const streams = 'attempts' in of ? [of] : probeStreams(view, of)
  const all = streams.map(stream => latency.latencyOf(view, stream))
  return {
    broken: all.flatMap(({ broken = [] }) => broken),
    missing: all.flatMap(({ missing = [] }) => missing),
    tolerated: all.flatMap(({ tolerated = [] }) => tolerated),
  }
}

/** Surfaces that are slower than before. */
export function slowed(view: ScenarioView, endpoints: availability.EndpointAnalysis): Finding[] {
  return latencyOf(view, endpoints).broken
}

export function unasked(
  view: ScenarioView,
  endpoints: availability.EndpointAnalysis,
  so: Parameters<typeof availability.unsampledProbes>[2],
  spoke: (surface: availability.EndpointProbe) => boolean = () => true,
): Finding[] {
  return availability.unsampledProbes(
    view,
    { ...endpoints, surfacesOf: () => endpoints.surfacesOf(view).filter(spoke) },
    so,
  )
}

export function readOnNode(source: Source, place: Place, access: Access, signal: AbortSignal): Promise<Output> {
  return command.readOnNode(source, place, access, { signal, limitS: readLimitS })
}

export function readOnThisHost(
  source: Source,
  place: Place,
  target: GenericTarget,
  signal: AbortSignal,
): Promise<Output> {
  return command.readOnThisHost(source, place, target, { signal, limitS: readLimitS })
}
