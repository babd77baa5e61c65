// Released readers of an SSM history: the servers' flight records, and the answers at the VIP and their own addresses.
import type { ScenarioView } from '../check.ts'
import { readConnected } from '../checks/analysis/answers.ts'
import { isRecord, nodesOf, memoized, readingsOf, type ProbeReading } from '../checks/analysis/evidence.ts'
import type { FaultTimeline } from '../checks/analysis/faults.ts'
import type { Finding } from '../checks/analysis/findings.ts'
import { skewMs } from '../checks/analysis/joint-faults.ts'
import { attemptsOf, type Operation } from '../checks/analysis/ledger.ts'
import { roleSamplesOf, recordsOf, spansOf, type RoleSamples, type Span } from '../checks/analysis/roles.ts'
import type { ProbeInterruption } from '../checks/analysis/interruptions.ts'
import { usualGapMs, type EndpointProbe } from '../checks/analysis/endpoint-probes.ts'
import { missingFrom, recordGapMs } from '../checks/analysis/windows.ts'
import { vip } from '../systems/ssm/checks/endpoints.ts'
import { gapMs } from '../systems/ssm/checks/readings.ts'
import { accounts } from '../systems/ssm/workload/writes.ts'

/** A database answer that is older than this says nothing about the present. */
const outdatedMs = 200

export const gapLimitMs = {
  ...gapMs,
  'vip-tcp': usualGapMs.tcp,
  'vip-ping-cached': usualGapMs.ping,
  'vip-ping-fresh': usualGapMs.ping,
  flight: recordGapMs,
} as const

export interface Flight {
  vip: boolean
  role: 'primary' | 'standby' | 'down'
  writable: boolean
  outdated: boolean
}

export function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.vip !== 'boolean' || typeof value.writable !== 'boolean') return undefined
  const { vip, writable, role, databaseAgeMs } = value
  const outdated = typeof databaseAgeMs === 'number' && databaseAgeMs > outdatedMs
  return role === 'primary' || role === 'standby' || role === 'down' ? { vip, writable, role, outdated } : undefined
}

export function holds({ vip, writable, role }: Flight): boolean {
  return vip || writable || role === 'primary'
}

export function surelyHolds(flight: Flight): boolean {
  return flight.vip || (holds(flight) && !flight.outdated)
}

export const flightsOf = memoized(view => recordsOf(view, readFlight))

export function servingServers(view: ScenarioView): { held: RoleSamples; missing: Finding[] } {
  const endpoints = nodesOf(view).map(node => ({
    node,
    ...readingsOf(view, { probe: 'own-tcp', node }, readConnected),
  }))
  return {
    held: roleSamplesOf(
      new Map(
        // A refusal or a timeout counts as not serving.
        endpoints.map(({ node, readings }) => [
          node,
          readings.map(({ value, ...sample }) => ({ ...sample, value: value ?? { ok: false } })),
        ]),
      ),
      ({ ok }) => ok,
    ),
    missing: endpoints.flatMap(({ node, odd, readings }) => [
      ...odd,
      ...missingFrom(view, `look at the web port of ${node}'s own address`, readings, gapMs['own-tcp']),
    ]),
  }
}

/** `flightsOf` of the first release, which called the records `flights`. */
export function firstFlightsOf(view: ScenarioView): {
  flights: Map<string, ProbeReading<Flight>[]>
  missing: Finding[]
} {
  const { records, missing } = flightsOf(view)
  return { flights: records, missing }
}

export function activeSpans(flights: Map<string, ProbeReading<Flight>[]>): Span[] {
  return spansOf(roleSamplesOf(flights, holds))
}

export function vipSpans(flights: Map<string, ProbeReading<Flight>[]>): Span[] {
  return spansOf(roleSamplesOf(flights, flight => flight.vip))
}

export const surfacesOf = (view: ScenarioView): EndpointProbe[] => vip.surfacesOf(view)
export const silencesOf = (view: ScenarioView): ProbeInterruption[] => vip.silencesOf(view)
export const createsOf = (view: ScenarioView): Operation[] => attemptsOf(view, accounts)

export function faultBehind(faults: FaultTimeline[], { before, failed }: ProbeInterruption): FaultTimeline | undefined {
  const from = failed?.first ?? before
  return faults.findLast(fault => fault.began <= from + skewMs)
}
