// Judges one transition: a node that a fault cut off from the majority stops serving, and does not start again.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, type ProbeReading } from './evidence.ts'
import { finding, tooLate, violation, type Finding } from './findings.ts'
import { clockSkew } from './node-state.ts'
import { answersIn, resolutionOf } from './roles.ts'
import { atTime, fromTo, isStated, limitOf, type AppliedLimit } from './format.ts'

/** Something that only a node with a majority may do, sample by sample, and the fault that forbids it. */
export interface Activity {
  expected: string
  /** `n1 held the service` */
  what: string
  samples: ProbeReading<boolean>[]
  /** The samples are the node's own answers. A request to it may also fail by chance. */
  isRole: boolean
  /** when the fault was proven, when its heal began, and when it was over */
  proven: number
  healing: number
  to: number
  /** when the node itself lost power or was frozen */
  halted: number
}

export interface Demotion {
  broken?: Finding
  /** the samples neither meet nor miss the limit */
  unclear?: Finding
  /** it went on to the end, but the fault was too short to tell whether it would have stopped */
  tooShort?: Finding
  /** it stopped within this time after the proof */
  withinMs?: number
}

/** Without `limits.demotion`, a node that goes on to the end of a fault of this length never stops. */
const conclusiveMs = 30_000

export function demotionLimit(view: ScenarioView): AppliedLimit | undefined {
  return isStated(view, 'giveUpMs') ? limitOf(view, 'giveUpMs') : undefined
}

export function demotionOf(view: ScenarioView, activity: Activity): Demotion {
  const { expected, what, samples, isRole, proven, healing, halted } = activity
  const skewMs = clockSkew(view)
  const to = Math.min(activity.to, evidenceOf(view).last)
  const answers = answersIn(samples).filter(({ t, end }) => t > proven && end < to)
  const firstNo = answers.find(({ value }) => !value)?.t ?? Infinity
  // A heal takes effect while its command runs, so a new start is right from then on.
  const active = answers.filter(({ t, end, value }) => value && (t < firstNo || end < healing - skewMs))
  const before = isRole && halted > proven ? answersIn(samples).findLast(({ t }) => t <= proven) : undefined
  const last = active.at(-1) ?? (before?.value ? before : undefined)
  const [first = last] = active
  if (!first || !last) return {}
  const wrong = (how: string, since = first.t): Finding =>
    violation(expected, `${what} ${fromTo(since, last.end)}, ${how}`, since)
  const taken = isRole && active.find(({ t }) => t > firstNo && t > proven + skewMs)
  if (taken) return { broken: wrong('and began that without a majority', taken.t) }

  const stopped = Math.min(
    Math.max(halted, last.t),
    answers.find(({ t, value }) => t > last.t && !value)?.end ?? Infinity,
  )
  const neverStopped = stopped >= to && Math.min(to, healing) - last.end <= resolutionOf(samples)
  const [leastMs, mostMs] = [last.t - proven - skewMs, stopped - proven + skewMs]
  const limit = demotionLimit(view)
  if (limit && leastMs > limit.limit) {
    const late = wrong(`until ${sayMs(last.t - proven)} after the majority was lost; limit ${limit.said}`)
    return { broken: neverStopped ? late : tooLate({ byMs: leastMs - limit.limit, from: proven, to: last.t }, late) }
  }
  if (neverStopped && !limit && to - proven >= conclusiveMs)
    return { broken: wrong(`and did not stop in ${sayMs(to - proven)}; set \`limits.demotion\` if it needs longer`) }
  const open = (why: string): Finding => finding(`${what} ${atTime(last.t)}, ${why}`, last.t)
  if (neverStopped)
    return { tooShort: open(`but the fault lasted only ${sayMs(to - proven)}: too short to see whether that stops`) }
  if (before?.value === false) return { unclear: open('and may have begun that without a majority') }
  if (stopped >= to) return { unclear: open('and no later sample shows that it stopped') }
  if (limit && mostMs > limit.limit)
    return {
      unclear: open(`and stopped after ${sayMs(Math.max(0, leastMs))} to ${sayMs(mostMs)}; limit ${limit.said}`),
    }
  return stopped >= halted ? {} : { withinMs: mostMs }
}
