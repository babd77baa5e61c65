// Tells an attempt that Haywire kept from a result, which a later pass makes up for, from one that the cluster left open.
import { message, nested } from '../../harness/message.ts'
import { countedEnding, type ScenarioEnd, type Unexplained } from '../run-file.ts'
import { inShort } from '../say.ts'
import type { ObservedScenario } from './observed.ts'
import { reasonsOf } from './reasons.ts'

/**
 * Undefined if the scenario has a result, or the cause is on Haywire's side: an interruption, the time budget, an
 * overloaded test host, a crash, another case's expected failure, or a person who could not do a step.
 */
export function unexplainedIn(scenario: ScenarioEnd, view: ObservedScenario | undefined): Unexplained | undefined {
  const ending = countedEnding(scenario)
  if (ending === 'pass' || ending === 'fail' || scenario.uncovered) return undefined
  const open = (view?.outline ?? []).filter(event => event.type === 'step').filter(one => one.outcome === 'unknown')
  // These stand even if the run was stopped afterwards.
  const answered = open.find(({ productError, unclear }) => productError || unclear)
  const step = answered ?? (scenario.spoiled === undefined ? open.find(({ unseen }) => unseen) : undefined)
  if (step) return { why: step.seenLast ?? step.observed ?? step.title, ...(answered && { isAnswer: true }) }
  if (scenario.spoiled !== undefined || scenario.unfinished || open.some(({ attested }) => attested)) return undefined
  const isOpen = view?.end !== undefined && (Boolean(scenario.failures?.length) || view.end.error !== undefined)
  const [reason] = reasonsOf(scenario)
  return reason && (ending === 'unfit' || (ending === 'inconclusive' && isOpen)) ? { why: inShort(reason) } : undefined
}

export function sayUnexplained({ why }: Unexplained): string {
  return message('case.unexplained', 'an earlier attempt had no result, and the cluster may be the cause: {why}', {
    why: nested(why),
  })
}
