// Judges a check by the scenario's own assertions: its verdict is the worst of those that name it.
import { unknown, type Check, type ScenarioView, type Verdict } from '../../check.ts'
import { milliseconds, sayDuration } from '../../time/duration.ts'
import type { StepEvent } from '../../history/history.ts'
import { message } from '../../message.ts'
import { evidenceOf } from './evidence.ts'
import { conclude, finding, type Finding } from './findings.ts'
import { explainedBy, explainedByHost, lateWithHost } from '../tolerances/overloaded-host.ts'
import { overloadedHost } from '../../tolerance.ts'
import { atTime } from './format.ts'
import { sayMeasured } from '../../history/timing.ts'

/** A check whose verdict is the worst result of the scenario's assertions that name it. */
export function assertedCheck(about: Omit<Check, 'bounds' | 'unwatched' | 'applies' | 'judge'>): Check {
  const { name } = about
  return {
    ...about,
    bounds: [],
    unwatched: view => uncheckedIn(view, name),
    applies: view => asserted(view, name).length > 0,
    judge: view =>
      stepsVerdict(view, name) ??
      unknown(
        message('reason.scenario-did-not-come-to-look', 'the scenario did not reach an assertion for this check'),
      ),
  }
}

/** The verdict of the assertions that name this check; undefined if there are none. */
export function stepsVerdict(view: ScenarioView, name: string): Verdict | undefined {
  const events = asserted(view, name)
  if (events.length === 0) return undefined
  const ends = events.filter(({ phase }) => phase === 'end')
  const unfinished = events.filter(({ phase, step }) => phase === 'begin' && !ends.some(end => end.step === step))
  const failed = ends.filter(({ outcome }) => outcome === 'fail')
  const judged = failed.map(step => ({ step, busy: explanationOf(view, step) }))
  const missing = [
    ...judged.flatMap(({ step, busy }) => (busy ? [explainedBy(busy, findingOf(step))] : [])),
    ...ends.filter(({ outcome }) => outcome !== 'pass' && outcome !== 'fail').map(findingOf),
    ...unfinished.map(({ title, t }) => finding(`${title}: started ${atTime(t)} and never finished`, t)),
  ]
  return conclude({
    broken: judged.flatMap(({ step, busy }) => (busy ? [] : [findingOf(step)])),
    missing,
    tolerated: [judged.some(({ busy }) => busy) && overloadedHost],
    seen: () =>
      finding(
        `${ends.length === 1 ? 'the only assertion' : `all ${ends.length} assertions`} held: ` +
          `${[...new Set(ends.map(({ title }) => title))].join(', ')}`,
        ...ends.map(({ t }) => t),
      ),
  })
}

/**
 * An overloaded host can explain a timeout, if its delay was as long as the wait, and a poll that observed nothing. It
 * never explains a wrong observation.
 */
function explanationOf(view: ScenarioView, { t, within, unseen: unobserved, timing }: StepEvent): Finding | undefined {
  if (timing?.heldAfterMs !== undefined) {
    const { heldAfterMs, limitMs } = timing
    return explainedByHost(view, [{ byMs: heldAfterMs - limitMs, from: t - heldAfterMs, to: t }])
  }
  if (unobserved === true) return lateWithHost(view, [t])
  if (within === undefined) return undefined
  const waitedMs = milliseconds(within)
  return explainedByHost(view, [{ byMs: waitedMs, from: t - waitedMs, to: t }])
}

export function namesInSteps(view: ScenarioView): string[] {
  return [...new Set(checkedSteps(view).flatMap(({ check }) => (typeof check === 'string' ? [check] : [])))]
}

/** Why all assertions of this check were skipped; undefined if one was made. */
export function uncheckedIn(view: ScenarioView, name: string): string | undefined {
  return asserted(view, name).length > 0
    ? undefined
    : evidenceOf(view).steps.find(({ check, unwatched }) => check === name && unwatched !== undefined)?.unwatched
}

function asserted(view: ScenarioView, name: string): StepEvent[] {
  return checkedSteps(view).filter(({ check }) => check === name)
}

/** An assertion may find only after its beginning that its facts are not checked. */
function checkedSteps(view: ScenarioView): StepEvent[] {
  const { steps } = evidenceOf(view)
  const unchecked = new Set(steps.flatMap(({ step, unwatched }) => (unwatched === undefined ? [] : step)))
  return steps.filter(({ step, phase, unwatched }) =>
    phase === 'begin' ? !unchecked.has(step) : unwatched === undefined,
  )
}

function findingOf(step: StepEvent): Finding {
  const { title, expected = nothing, observed = nothing, seenLast, within, for: length, timing, t } = step
  if (timing)
    return finding(`${title}: expected ${expected}. ${sayMeasured(timing)}; ${seenLast ?? observed} (${atTime(t)})`, t)
  if (seenLast === undefined) return finding(`${title}: expected ${expected}; observed ${observed} (${atTime(t)})`, t)
  // The first line repeats the title, and the others are the polls.
  const polls = observed.split('\n').slice(1)
  const limit = within ? ` within ${sayDuration(within)}` : length ? ` for ${sayDuration(length)}` : ''
  const short = `${title}: expected ${expected}${limit}; last observed: ${seenLast} (${atTime(t)})`
  return { ...finding([short, ...polls].join('\n'), t), short }
}

const nothing = '(not recorded)'
