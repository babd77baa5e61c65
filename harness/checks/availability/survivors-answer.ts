// After a failover, the pages and commands of the other nodes answer, show their settings, and credit no lost node.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, readingsOf } from '../analysis/evidence.ts'
import {
  findingWithDiffs,
  differencesIn,
  allowedDifferencesOf,
  snapshotIn,
  snapshotsOf,
  idOf,
  placeOf,
  unanswered,
  type StateSnapshot,
} from '../analysis/snapshots.ts'
import { ended, describeFault, type FaultTimeline } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { faultsSurvivedAt, isDown, lossesOf } from '../analysis/losses.ts'
import { atTime, limitOf } from '../analysis/format.ts'
import type { ReactiveCheck } from '../judge.ts'
import { changingFacts } from '../recovery/same-output-after-recovery.ts'
import { hasSurvivors } from '../rules.ts'
import { baselineAt } from '../analysis/deliberate-changes.ts'

export const survivorProbe = 'survivor'

/** One reading of the table. A bad entry is read again, so its last attempt decides. */
interface Round {
  faults: FaultTimeline[]
  attempts: StateSnapshot[]
  latest: StateSnapshot[]
}

const wereRead = (view: ScenarioView): boolean =>
  (evidenceOf(view).samples.get(survivorProbe) ?? []).some(({ t }) => faultsSurvivedAt(view, t).length > 0)

export const survivorsAnswer: ReactiveCheck = {
  name: 'survivors-answer',
  title: 'Surviving nodes respond',
  topic: 'responsiveness of nodes',
  judges: hasSurvivors,
  evidence: ['output-of-survivors'],
  statement:
    'While a node is lost, every page and command of the other nodes answers, and shows the same settings as before.',
  bounds: [],
  tolerances: [changingFacts],
  applies: wereRead,
  alsoIf: wereRead,
  judge(view) {
    const { readings, odd: invalid } = readingsOf(view, { probe: survivorProbe }, snapshotIn)
    const rounds = roundsOf(
      view,
      readings.flatMap(({ t, node, value }) => (value ? [{ ...value, t, node, at: 'during' as const }] : [])),
    )
    const { before } = snapshotsOf(view)
    const all = rounds.flatMap(({ latest }) => latest)
    // A scenario that does not name this check may heal a loss before the cluster has failed over.
    const due = view.begin?.promises?.includes(survivorsAnswer.name) === false ? [] : lossesOf(view)
    return conclude({
      broken: rounds.flatMap(round => [...wrongIn(view, round), ...creditedIn(view, round)]),
      missing: [
        ...new Map(invalid.map(one => [one.why, one])).values(),
        ...readings.flatMap(({ t, error }) => (error === undefined ? [] : finding(error, t))),
        ...(due.length + rounds.length === 0 ? [finding('no node was lost')] : []),
        ...due
          .filter(loss => !rounds.some(({ faults }) => faults.includes(loss)))
          .map(loss => finding(`the other nodes were not read during ${describeFault(loss)}`, loss.began)),
      ],
      seen: () => finding(`${all.length} pages and commands answered while a node was lost`, all[0]?.t ?? 0),
      tolerated: rounds.map(
        ({ latest }) =>
          differencesIn(before, latest, []).length > differencesIn(before, latest, allowedDifferencesOf(view)).length &&
          changingFacts,
      ),
    })
  },
}

function roundsOf(view: ScenarioView, snapshots: StateSnapshot[]): Round[] {
  const inForce = (t = 0): FaultTimeline[] => faultsSurvivedAt(view, t)
  return Array.from(Map.groupBy(snapshots, ({ t }) => String(inForce(t).map(({ id }) => id))).values(), attempts => ({
    faults: inForce(attempts[0]?.t),
    attempts,
    latest: [...new Map(attempts.map(snapshot => [idOf(snapshot), snapshot])).values()],
  })).filter(({ faults }) => faults.length > 0)
}

function wrongIn(view: ScenarioView, { faults, latest }: Round): Finding[] {
  const during = `during ${faults.map(describeFault).join(' and ')}`
  const differences = differencesIn(baselineAt(view, latest[0]?.t), latest, allowedDifferencesOf(view))
  return latest.flatMap(snapshot => {
    const { t, unread } = snapshot
    if (unread !== undefined)
      return unanswered(
        `expected ${placeOf(snapshot)} to answer ${during}; it failed ${atTime(t)}: ${unread}`,
        snapshot,
      )
    const changes = differences.filter(({ face }) => face === snapshot)
    if (changes.length === 0) return []
    return findingWithDiffs(`expected ${placeOf(snapshot)} to show the same as before ${during}; changed`, changes)
  })
}

/** The time counts from the entry's first answer: a service that has just taken over must notice the loss again. */
function creditedIn(view: ScenarioView, { faults, attempts, latest }: Round): Finding[] {
  return latest.flatMap(last => {
    const limit = limitOf(view, last.noticeLimit ?? '')
    return faults.flatMap(loss => {
      const credits = (snapshot: StateSnapshot): boolean =>
        idOf(snapshot) === idOf(last) && snapshot.t < ended(loss) && snapshot.working?.includes(loss.node) === true
      const [from, to] = [attempts.find(credits)?.t ?? last.t, last.t]
      if (!limit || !isDown(loss.effect) || !credits(last) || to - from <= limit.limit) return []
      return tooLate(
        { byMs: to - loss.began - limit.limit, from: loss.began, to },
        violation(
          `no work to be credited to ${loss.node} for longer than ${limit.said}`,
          `${placeOf(last)} still did so ${sayMs(to - loss.began)} after ${describeFault(loss)}`,
          to,
        ),
      )
    })
  })
}
