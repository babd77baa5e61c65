// While no majority exists, no write is acknowledged, whatever the nodes say about their roles.
import type { Check, ScenarioView } from '../../../check.ts'
import { demotionLimit } from '../../../checks/analysis/demotions.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { faultsOf, describeFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, violation } from '../../../checks/analysis/findings.ts'
import { allAttemptsOf, type Operation } from '../../../checks/analysis/ledger.ts'
import { minoritiesOf, steppedDownAt, type Minority } from '../../../checks/analysis/minorities.ts'
import { fromTo, listed } from '../../../checks/analysis/format.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { primaries } from '../checks/readings.ts'
import { records } from '../writes.ts'

/** In a shorter period, all clients may still be waiting for earlier writes. */
const conclusiveMs = 10_000

const timeToNotice: Tolerance = {
  name: 'writes-until-demotion',
  allows:
    'writes to a primary that has lost quorum, until it steps down and for at most `limits.demotion`; ' +
    'only if the target file sets that limit',
  reason: 'A primary that replicates asynchronously learns only by a timeout that it is alone.',
}

export const noWriteWithoutQuorum: Check = {
  name: 'no-write-without-quorum',
  title: 'No write without quorum',
  topic: 'quorum',
  judges: ({ affects, failure }) => affects === 'several' || failure === 'overlapping',
  failureIsFinal: () => 'at-once',
  statement: 'No write that is sent after quorum was lost is acknowledged before a majority is back.',
  bounds: ['giveUpMs'],
  tolerances: [timeToNotice],
  needs: ['workload', 'majority'],
  optIn: 'majority',
  applies: () => false,
  unwatched(view) {
    if (faultsOf(view).length === 0) return undefined
    const periods = periodsOf(view)
    if (periods.length === 0) return 'a majority of the nodes remained, or no node kept running'
    return periods.some(period => period.tried.length > 0 || isConclusive(period))
      ? undefined
      : 'quorum was lost too briefly to try a write'
  },
  judge(view) {
    const periods = periodsOf(view)
    const tried = periods.flatMap(period => period.tried)
    return conclude({
      broken: periods.flatMap(({ minority, to, tried: writes }) => {
        const acknowledged = writes.filter(({ outcome, completed }) => outcome === 'ok' && completed < to)
        const [first, last] = [acknowledged[0], acknowledged.at(-1)]
        if (!first || !last) return []
        return violation(
          `no acknowledged write without quorum (${listed(minority.faults.map(describeFault))})`,
          `${acknowledged.length} of ${writes.length} were acknowledged, ${fromTo(first.completed, last.completed)}; ` +
            `the last was sent ${sayMs(last.invoked - minority.proven)} after quorum was lost` +
            sayLimit(view, minority, last),
          first.completed,
          last.completed,
        )
      }),
      missing: [
        ...periods
          .filter(period => period.tried.length === 0 && isConclusive(period))
          .map(({ from, to }) => finding(`no write was tried without quorum, ${fromTo(from, to)}`, from, to)),
        ...(tried.length === 0 ? [finding('no write was tried while quorum was lost')] : []),
      ],
      tolerated: [
        periods.some(({ minority, from }) => isAcknowledgedIn(view, { from: minority.proven, to: from })) &&
          timeToNotice,
      ],
      seen: () =>
        finding(
          `none of ${tried.length} writes was acknowledged without quorum, ` +
            periods.map(({ from, to }) => fromTo(from, to)).join(', '),
          ...periods.map(({ from }) => from),
        ),
    })
  },
}

/** A time in which nodes certainly ran without a majority anywhere, with the writes that were sent in it. */
interface Period extends TimeWindow {
  minority: Minority
  tried: Operation[]
}

function periodsOf(view: ScenarioView): Period[] {
  return minoritiesOf(view)
    .filter(({ isAlone, nodes }) => isAlone && nodes.some(({ until }) => until === Infinity))
    .map(minority => {
      const from = Math.min(
        minority.proven + (demotionLimit(view)?.limit ?? 0),
        steppedDownAt(view, minority, primaries(view).held),
      )
      const to = Math.min(minority.healing, evidenceOf(view).last)
      const tried = allAttemptsOf(view, records).filter(({ invoked }) => invoked > from && invoked < to)
      return { minority, from, to, tried }
    })
}

function sayLimit(view: ScenarioView, minority: Minority, { invoked }: Operation): string {
  if (invoked > steppedDownAt(view, minority, primaries(view).held)) return ', when no primary from before was left'
  const limit = demotionLimit(view)
  return limit
    ? `, limit ${sayMs(limit.limit)} (\`limits.demotion\`)`
    : '. If a primary may go on until it notices, set `limits.demotion`'
}

/** The time to notice counts too: a scenario holds its fault for 10 s longer than `limits.demotion`. */
function isConclusive({ minority, to }: Period): boolean {
  return to - minority.proven >= conclusiveMs
}

function isAcknowledgedIn(view: ScenarioView, { from, to }: TimeWindow): boolean {
  return allAttemptsOf(view, records).some(
    ({ outcome, invoked }) => outcome === 'ok' && invoked > from && invoked <= to,
  )
}
