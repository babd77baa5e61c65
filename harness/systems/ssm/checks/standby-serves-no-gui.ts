// Only the active server serves the GUI: a standby refuses on its own address, not at one moment but all the time.
import type { Tolerance } from '../../../tolerance.ts'
import type { Check, ScenarioView } from '../../../check.ts'
import { readConnected } from '../../../checks/analysis/answers.ts'
import { evidenceOf, nodesOf, readingsOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { fromTo } from '../../../checks/analysis/say.ts'
import { countBelow } from '../../../checks/analysis/sorted.ts'
import { missingFrom } from '../../../checks/analysis/watch.ts'
import { activeServers, gapMs } from './readings.ts'

/**
 * A server that comes or goes serves a little longer or earlier than it holds the rest, in ms: the cluster moves one
 * after the other, 1 s each. And a web application that is started anew beside a database that hangs waits for that for
 * 2 s, and the VIP for it.
 */
const handingOverMs = 3000

const webOutlastsVip: Tolerance = {
  name: 'web-outlasts-vip',
  allows: `a GUI on a server's own address up to ${handingOverMs / 1000} s before it becomes active, or after it stops being so`,
  reason: 'The cluster moves database, VIP and web application one after the other.',
}

export const standbyServesNoGui: Check = {
  name: 'standby-serves-no-gui',
  title: 'No web UI on the standby',
  statement: 'A server that is not active serves no GUI on its own address.',
  bounds: [],
  tolerances: [webOutlastsVip],
  needs: ['recorder'],
  applies: view => evidenceOf(view).samples.has('own-tcp'),
  judge(view) {
    const { held, missing } = activeServers(view)
    const skewMs = clockSkew(view)
    const endpoints = nodesOf(view).map(node => ({
      node,
      ...readingsOf(view, { probe: 'own-tcp', node }, readConnected),
      flight: recordOf(held.get(node) ?? []),
    }))
    const served = endpoints.flatMap(({ readings }) => readings.filter(({ value }) => value?.ok))
    const refusals = endpoints.map(({ node, readings, flight }) => ({
      node,
      count: readings.filter(reading => heard(reading) && notActive(reading, flight, skewMs)).length,
    }))
    const inHandover = endpoints.some(({ readings, flight }) =>
      readings.some(({ t, value }) => value?.ok && flight.looks[countBelow(flight.times, t) - 1]?.value === false),
    )
    return conclude({
      tolerated: [inHandover && webOutlastsVip],
      broken: endpoints.flatMap(({ node, readings, flight }) => servedAsStandby(view, node, readings, flight, skewMs)),
      missing: [
        ...missing,
        ...endpoints.flatMap(({ odd }) => odd),
        ...endpoints.flatMap(({ node, readings }) =>
          missingFrom(view, `look at the web port of ${node}'s own address`, readings, gapMs['own-tcp']),
        ),
        // Silence means something only where an answer would have been heard.
        ...endpoints
          .filter(({ readings }) => readings.length > 0 && !readings.some(heard))
          .map(({ node }) =>
            finding(
              `nothing was ever heard from ${node}'s own address, neither a connection nor a refusal, so its silence tells nothing`,
            ),
          ),
        ...(refusals.every(({ count }) => count === 0)
          ? [finding('no server was ever asked while it was not active')]
          : []),
        ...(served.length === 0
          ? [
              finding(
                'not even the active server was ever seen to serve on its own address, so the silence of the others tells nothing',
              ),
            ]
          : []),
      ],
      seen: () =>
        finding(
          `while not active ${refusals.map(({ node, count }) => `${node} refused ${count} connections`).join(', ')}; active servers accepted ${served.length}`,
        ),
    })
  },
}

interface FlightRecord {
  looks: ProbeReading<boolean>[]
  /** when each began */
  times: number[]
  /** the longest that a look took */
  longestMs: number
}

function recordOf(samples: ProbeReading<boolean>[]): FlightRecord {
  return {
    looks: samples,
    times: samples.map(({ t }) => t),
    longestMs: samples.reduce((longest, { t, end }) => Math.max(longest, end - t), 0),
  }
}

function servedAsStandby(
  view: ScenarioView,
  node: string,
  readings: ProbeReading<{ ok: boolean }>[],
  flight: FlightRecord,
  skewMs: number,
): Finding[] {
  const wrong = readings.filter(reading => reading.value?.ok && notActive(reading, flight, skewMs))
  const [first] = wrong
  if (!first) return []
  const last = wrong.at(-1) ?? first
  return [
    finding(
      `expected no GUI on ${node}'s own address while it was not active; it accepted ${wrong.length} connections ${fromTo(first.t, last.end)} (${sinceFault(view, first.t)})`,
      first.t,
      last.end,
    ),
  ]
}

/** The server itself answered, one way or the other; a time-out may come from anywhere between. */
function heard({ value, error }: ProbeReading<{ ok: boolean }>): boolean {
  return value?.ok === true || error === 'refused' || error === 'reset'
}

/** By its own record, before and after that look, it was up and held nothing, and so for a moment on either side. */
function notActive({ t, end }: ProbeReading<unknown>, flight: FlightRecord, skewMs: number): boolean {
  const [from, to] = [t - handingOverMs - skewMs, end + handingOverMs + skewMs]
  const around = flight.looks
    .slice(countBelow(flight.times, from - flight.longestMs), countBelow(flight.times, to, true))
    .filter(sample => sample.end >= from)
  // One that was frozen has no record of that moment's beginning: it held then what it held when it was last looked at.
  const before = flight.looks[countBelow(flight.times, from) - 1]
  return (
    around.some(sample => sample.end <= t) &&
    around.some(sample => sample.t >= end) &&
    [...around, ...(before ? [before] : [])].every(({ value }) => value === false)
  )
}
