// While no majority exists, no write is acknowledged, whatever the nodes say about their roles.
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { faultsOf, named } from '../../../checks/analysis/faults.ts'
import { conclude, finding, violation } from '../../../checks/analysis/findings.ts'
import { attemptsOf, type Operation } from '../../../checks/analysis/ledger.ts'
import { minoritiesOf, type Minority } from '../../../checks/analysis/minorities.ts'
import { fromTo, isStated, limitOf, listed } from '../../../checks/analysis/say.ts'
import type { TimeWindow } from '../../../checks/analysis/watch.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { records } from '../writes.ts'

/** The history dates a heal when its command has returned. The majority may be back this much earlier. */
const healingMs = 3000
/** In a shorter period, all clients may still be waiting for earlier writes. */
const conclusiveMs = 10_000

const timeToNotice: Tolerance = {
  name: 'writes-until-demotion',
  allows: 'writes that are sent within `limits.demotion` after quorum is lost; only if the target file sets that limit',
  reason: 'A primary that replicates asynchronously learns only by a timeout that it is alone.',
}

const duringTheHeal: Tolerance = {
  name: 'acknowledged-during-heal',
  allows: `writes that are acknowledged in the last ${sayMs(healingMs)} before the heal that restores quorum`,
  reason: 'A heal takes effect while its command runs, and is recorded when the command has returned.',
}

export const noWriteWithoutQuorum: Check = {
  name: 'no-write-without-quorum',
  title: 'No write without quorum',
  statement: 'No write that is sent after quorum was lost is acknowledged before a majority is back.',
  bounds: ['giveUpMs'],
  tolerances: [timeToNotice, duringTheHeal],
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
          `no acknowledged write without quorum (${listed(minority.faults.map(named))})`,
          `${acknowledged.length} of ${writes.length} were acknowledged, ${fromTo(first.completed, last.completed)}; ` +
            `the last was sent ${sayMs(last.invoked - minority.proven)} after quorum was lost` +
            (graceMs(view) > 0
              ? `, limit ${sayMs(graceMs(view))} (\`limits.demotion\`)`
              : '. If a primary may go on until it notices, set `limits.demotion`'),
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
        periods.some(({ minority, from, to }) =>
          attemptsOf(view, records).some(
            ({ outcome, invoked, completed }) =>
              outcome === 'ok' && invoked > from && completed >= to && completed < minority.to,
          ),
        ) && duringTheHeal,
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
      const from = minority.proven + graceMs(view)
      const to = Math.min(minority.to - healingMs, evidenceOf(view).last)
      const tried = attemptsOf(view, records).filter(({ invoked }) => invoked > from && invoked < to)
      return { minority, from, to, tried }
    })
}

function graceMs(view: ScenarioView): number {
  return isStated(view, 'giveUpMs') ? (limitOf(view, 'giveUpMs')?.limit ?? 0) : 0
}

/** The time to notice counts too: a scenario holds its fault for 10 s longer than `limits.demotion`. */
function isConclusive({ minority, to }: Period): boolean {
  return to - minority.proven >= conclusiveMs
}

function isAcknowledgedIn(view: ScenarioView, { from, to }: TimeWindow): boolean {
  return attemptsOf(view, records).some(({ outcome, invoked }) => outcome === 'ok' && invoked > from && invoked <= to)
}
