// Checks that only the active server serves the GUI: a standby must refuse connections on its own address at all times.
import type { Tolerance } from '../../../tolerance.ts'
import type { Check, ScenarioView } from '../../../check.ts'
import { readConnected } from '../../../checks/analysis/answers.ts'
import { evidenceOf, nodesOf, readingsOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { fromTo } from '../../../checks/analysis/format.ts'
import { countBelow } from '../../../checks/analysis/sorted.ts'
import { missingFrom } from '../../../checks/analysis/windows.ts'
import { activeServers, gapMs } from './readings.ts'
import { always } from '../../../checks/rules.ts'

/**
 * How long the GUI may precede or outlast the VIP and database. The cluster moves them one at a time, 1 s each. A web
 * application that restarts beside a hung database also waits 2 s for it, which delays the VIP.
 */
const handingOverMs = 3000

const webOutlastsVip: Tolerance = {
  name: 'web-outlasts-vip',
  allows:
    `a GUI on a server's own address up to ${handingOverMs / 1000} s before it becomes active, or after it steps ` +
    `down`,
  reason: 'The cluster moves database, VIP and web application one after the other.',
}

export const standbyServesNoGui: Check = {
  name: 'standby-serves-no-gui',
  title: 'No web UI on the standby',
  topic: 'web UI',
  judges: always,
  required: 'always',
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
      readings.some(({ t, value }) => value?.ok && flight.samples[countBelow(flight.times, t) - 1]?.value === false),
    )
    return conclude({
      tolerated: [inHandover && webOutlastsVip],
      broken: endpoints.flatMap(({ node, readings, flight }) => servedAsStandby(view, node, readings, flight, skewMs)),
      missing: [
        ...missing,
        ...endpoints.flatMap(({ odd }) => odd),
        ...endpoints.flatMap(({ node, readings }) =>
          missingFrom(view, `sample of the web port on ${node}'s own address`, readings, gapMs['own-tcp']),
        ),
        // Silence is evidence only if an answer could have reached the probe.
        ...endpoints
          .filter(({ readings }) => readings.length > 0 && !readings.some(heard))
          .map(({ node }) =>
            finding(`${node}'s own address never accepted or refused a connection, so its silence proves nothing`),
          ),
        ...(refusals.every(({ count }) => count === 0)
          ? [finding('no server was probed while it was not active')]
          : []),
        ...(served.length === 0
          ? [finding("even the active server never served on its own address, so the standby's silence proves nothing")]
          : []),
      ],
      seen: () =>
        finding(
          `while not active ` +
            `${refusals.map(({ node, count }) => `${node} refused ${count} connections`).join(', ')}; active servers ` +
            `accepted ${served.length}`,
        ),
    })
  },
}

interface FlightRecord {
  samples: ProbeReading<boolean>[]
  /** The start time of each sample. */
  times: number[]
  /** The duration of the slowest sample. */
  longestMs: number
}

function recordOf(samples: ProbeReading<boolean>[]): FlightRecord {
  return {
    samples,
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
      `expected no GUI on ${node}'s own address while it was not active; it accepted ${wrong.length} connections ` +
        `${fromTo(first.t, last.end)} (${sinceFault(view, first.t)})`,
      first.t,
      last.end,
    ),
  ]
}

/** Whether the server itself accepted or refused. A timeout could be caused by anything on the path. */
function heard({ value, error }: ProbeReading<{ ok: boolean }>): boolean {
  return value?.ok === true || error === 'refused' || error === 'reset'
}

/** Whether the flight record shows the server up but not active, from shortly before this sample to shortly after. */
function notActive({ t, end }: ProbeReading<unknown>, flight: FlightRecord, skewMs: number): boolean {
  const [from, to] = [t - handingOverMs - skewMs, end + handingOverMs + skewMs]
  const around = flight.samples
    .slice(countBelow(flight.times, from - flight.longestMs), countBelow(flight.times, to, true))
    .filter(sample => sample.end >= from)
  // A frozen server has no record for the start of the window, so use its last earlier sample.
  const before = flight.samples[countBelow(flight.times, from) - 1]
  return (
    around.some(sample => sample.end <= t) &&
    around.some(sample => sample.t >= end) &&
    [...around, ...(before ? [before] : [])].every(({ value }) => value === false)
  )
}
