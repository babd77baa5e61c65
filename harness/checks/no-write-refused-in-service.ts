// While writes are being acknowledged, none is refused. Other checks judge outages and stalls.
import type { Check, ScenarioView } from '../check.ts'
import type { EndpointAnalysis } from './analysis/availability.ts'
import { ended, faultsOf, sinceFault } from './analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import { attemptsOf, type Operation } from './analysis/ledger.ts'
import { waitOf } from './analysis/refusals.ts'
import { limitOf, fromTo } from './analysis/say.ts'
import type { TimeWindow } from './analysis/watch.ts'
import { outagesAmong, stallsOf } from './analysis/write-stalls.ts'
import type { Writes } from '../presentation.ts'
import type { Tolerance } from '../tolerance.ts'

/**
 * A longer pause between acknowledgements ends a period of service. At a low rate, the limit is `usualPauses` times the
 * median pause.
 */
const pauseMs = 500
const usualPauses = 5
/** Writes may fail this close to either end of a period of service. */
const edgeMs = 500

/** A service that has just moved may fail again for this long. */
const settlesMs = 3000

const aroundAnOutage: Tolerance = {
  name: 'writes-around-an-outage',
  allows:
    `writes that fail during an outage, or within ${edgeMs} ms of one; ` +
    'all writes may be refused once when a fault begins and once when it ends, ' +
    `and for ${settlesMs / 1000} s around that`,
  reason: 'Requests are in flight when the service moves. Other checks limit the outage and the stall.',
}

export interface WritersFacts {
  statement: string
  /** each kind of record that clients create, the workload's own first */
  allWrites: [Writes, ...Writes[]]
  doors: EndpointAnalysis
}

export function noWriteRefusedInService({ statement, allWrites, doors: endpoints }: WritersFacts): Check {
  return {
    name: 'no-write-refused-in-service',
    title: 'No failed writes outside an outage',
    statement,
    bounds: [],
    needs: ['workload'],
    tolerances: [aroundAnOutage],
    // It needs a steady load: a single attempt says nothing about service.
    applies: view => limitOf(view, 'loadPerSecond') !== undefined && attemptsOf(view, allWrites[0]).length > 0,
    judge(view) {
      // Skip the kinds of record that no client tried to create.
      const services = allWrites
        .map(writes => serviceOf(view, writes, endpoints))
        .filter(({ attempts }) => attempts.length > 0)
      return conclude({
        tolerated: [
          services.some(
            ({ attempts, refused }) => attempts.filter(({ outcome }) => outcome !== 'ok').length > refused.length,
          ) && aroundAnOutage,
        ],
        broken: [
          ...services.flatMap(service => refusedAgain(view, service, endpoints)),
          ...services.flatMap(({ writes: { thing }, within, refused }) =>
            refused.slice(0, 1).map(first => {
              const found = violation(
                `every ${thing} to be acknowledged while others are`,
                `${refused.length} of ${within} were not, ` +
                  `the first ${fromTo(first.invoked, first.completed)} (${sinceFault(view, first.completed)}): ` +
                  `${first.error ?? 'no reason given'}`,
                first.invoked,
                first.completed,
              )
              return refused.length === 1 && first.error?.endsWith('timeout') ? tooLate(waitOf(first), found) : found
            }),
          ),
        ],
        missing:
          services.length === 0
            ? [finding('no write was attempted')]
            : services
                .filter(({ stretches }) => stretches.length === 0)
                .map(({ writes: { thing } }) =>
                  finding(`${thing}s were never acknowledged for longer than ${2 * edgeMs} ms without a pause`),
                ),
        seen: () =>
          finding(
            services
              .map(
                ({ writes: { thing }, within, stretches }) =>
                  `none of ${within} ${thing}s was refused in ` +
                  `${(stretches.reduce((sum, { from, to }) => sum + to - from, 0) / 1000).toFixed(1)} s of ` +
                  'service',
              )
              .join('; '),
          ),
      })
    },
  }
}

/** Further times in which all writes were refused, after the one interruption that each end of a fault may cause. */
function refusedAgain(view: ScenarioView, { writes, attempts }: Service, endpoints: EndpointAnalysis): Finding[] {
  const stalls = outagesAmong(stallsOf(view, writes, []))
  const turns = faultsOf(view).flatMap(fault => [fault.began, ended(fault) - settlesMs])
  const byTurn = Map.groupBy(stalls, ({ from }) => Math.max(...turns.filter(turn => turn <= from + settlesMs / 3)))
  const interruptions: TimeWindow[] = [
    ...[...byTurn.values()].flatMap(longestFirst => longestFirst.slice(0, 1)),
    ...endpoints.servicesOf(view).flatMap(({ interruptions: seen }) => seen),
  ]
  const refusals = attempts.filter(({ outcome, error }) => outcome === 'fail' && !error?.endsWith('timeout'))
  const again = stalls
    .filter(({ from, to }) => !interruptions.some(one => from <= one.to + settlesMs && to >= one.from - settlesMs))
    .filter(({ from, to }) => refusals.some(({ completed }) => completed > from && completed < to))
    .toSorted((a, b) => a.from - b.from)
  return again
    .slice(0, 1)
    .map(({ from, to }) =>
      violation(
        `a fault to interrupt ${writes.thing}s only when it begins and when it ends`,
        `further interruptions with refusals: ${again.length}, ` +
          `the first ${fromTo(from, to)} (${sinceFault(view, from)})`,
        from,
        to,
      ),
    )
}

interface Service {
  writes: Writes
  attempts: Operation[]
  stretches: TimeWindow[]
  /** the number of attempts in those periods, and the ones that were refused */
  within: number
  refused: Operation[]
}

function serviceOf(view: ScenarioView, writes: Writes, endpoints: EndpointAnalysis): Service {
  const attempts = attemptsOf(view, writes)
  const stretches = stretchesOf(
    attempts.flatMap(({ outcome, completed }) => (outcome === 'ok' ? [completed] : [])),
    endpoints.silencesOf(view),
  )
  const within = attempts.filter(({ invoked, completed }) =>
    stretches.some(({ from, to }) => invoked >= from && completed <= to),
  )
  return { writes, attempts, stretches, within: within.length, refused: within.filter(isRefused) }

  function isRefused({ outcome, error, invoked, completed }: Operation): boolean {
    if (outcome === 'ok' || !error?.endsWith('timeout')) return outcome !== 'ok'
    // A write that was sent and timed out, while a later one was acknowledged, counts as refused.
    return (
      outcome === 'info' &&
      within.some(other => other.outcome === 'ok' && other.invoked > invoked && other.completed < completed)
    )
  }
}

/** The periods in which acknowledgements came without a pause and without any outage, less `edgeMs` at each end. */
function stretchesOf(acknowledged: number[], outages: { after: number; before: number }[]): TimeWindow[] {
  const times = acknowledged.toSorted((a, b) => a - b)
  const pauses = times
    .slice(1)
    .map((t, index) => t - (times[index] as number))
    .sort((a, b) => a - b)
  const limitMs = Math.max(pauseMs, usualPauses * (pauses[Math.floor(pauses.length / 2)] ?? 0))
  const stretches: TimeWindow[] = []
  for (const t of times) {
    const last = stretches.at(-1)
    if (last && t - last.to <= limitMs && !outages.some(({ after, before }) => before > last.to && after < t))
      last.to = t
    else stretches.push({ from: t, to: t })
  }
  return stretches.map(({ from, to }) => ({ from: from + edgeMs, to: to - edgeMs })).filter(({ from, to }) => to > from)
}
