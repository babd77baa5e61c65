// While a node is lost, the pages and commands of the other nodes still answer and still show their settings.
import type { Check, ScenarioView } from '../check.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf, readingsOf } from './analysis/evidence.ts'
import {
  asReview,
  changesIn,
  allowedDifferencesOf,
  snapshotIn,
  snapshotsOf,
  idOf,
  placeOf,
  type StateSnapshot,
} from './analysis/snapshots.ts'
import { ended, named, type FaultTimeline } from './analysis/faults.ts'
import { conclude, finding, type Finding } from './analysis/findings.ts'
import { lossesOf } from './analysis/losses.ts'
import { atTime } from './analysis/say.ts'
import { changingFacts } from './shows-the-same-as-before.ts'

export const survivorProbe = 'survivor'

const secondAttempt: Tolerance = {
  name: 'second-attempt',
  allows: 'a page or command on a surviving node that fails once and answers when it is repeated',
  reason: 'The first attempt may use a connection or a login that belonged to the lost node.',
}

export const survivorsAnswer: Check = {
  name: 'survivors-answer',
  title: 'Surviving nodes respond',
  statement:
    'While a node is lost, every page and command of the other nodes answers, and shows the same settings as before.',
  bounds: [],
  tolerances: [secondAttempt, changingFacts],
  applies: view => evidenceOf(view).samples.has(survivorProbe),
  judge(view) {
    const { readings, odd } = readingsOf(view, { probe: survivorProbe }, snapshotIn)
    const snapshots = readings.flatMap(({ t, node, value }) =>
      value ? [{ ...value, t, node, at: 'during' as const }] : [],
    )
    // The survivors are read just before the heal, even if the cluster has ended the fault by then.
    const losses = lossesOf(view).map(loss => ({
      loss,
      attempts: [
        ...Map.groupBy(
          snapshots.filter(
            ({ t }) =>
              t > loss.began && (loss.cutShort ? t < (loss.phases['proven-healed'] ?? Infinity) : t < ended(loss)),
          ),
          idOf,
        ).values(),
      ],
    }))
    const { before } = snapshotsOf(view)
    const all = losses.flatMap(({ attempts }) => attempts)
    return conclude({
      broken: losses.flatMap(({ loss, attempts }) => attempts.flatMap(samples => wrongIn(view, loss, samples))),
      missing: [
        ...odd,
        ...readings.flatMap(({ t, error }) => (error === undefined ? [] : finding(error, t))),
        ...(losses.length === 0 ? [finding('no node was lost')] : []),
        ...losses.flatMap(({ loss, attempts }) =>
          attempts.length === 0 ? [finding(`the other nodes were not read during ${named(loss)}`, loss.began)] : [],
        ),
      ],
      seen: () => finding(`${all.length} pages and commands answered while a node was lost`, snapshots[0]?.t ?? 0),
      tolerated: [
        all.some(samples => samples.length > 1 && samples.at(-1)?.unread === undefined) && secondAttempt,
        changesIn(before, snapshots, []).length > changesIn(before, snapshots, allowedDifferencesOf(view)).length &&
          changingFacts,
      ],
    })
  },
}

/** `samples`: the attempts at one page or command during one loss. */
function wrongIn(view: ScenarioView, loss: FaultTimeline, samples: StateSnapshot[]): Finding[] {
  const last = samples.at(-1)
  if (!last) return []
  if (last.unread !== undefined)
    return [
      finding(
        `expected ${placeOf(last)} to answer during ${named(loss)}; it failed ${atTime(last.t)}: ${last.unread}`,
        last.t,
      ),
    ]
  const changes = changesIn(snapshotsOf(view).before, [last], allowedDifferencesOf(view))
  if (changes.length === 0) return []
  const head = `expected ${placeOf(last)} to show the same as before during ${named(loss)}`
  return [
    finding([`${head}; changed facts: ${changes.length}`, ...changes.slice(0, 3).map(asReview)].join('\n'), last.t),
  ]
}
