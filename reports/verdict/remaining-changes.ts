// The changes that the steps and faults of a run have made, or may have made, and that Haywire has not undone.
import type { StepEvent } from '../../harness/history/history.ts'
import type { Outline } from '../../harness/history/outline.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { message } from '../../harness/message.ts'

export interface RemainingChange {
  scenario: string
  planStep?: { case: string; number: number }
  /** the command, the request, the clicks or the task */
  what: string
  node?: string
  why: keyof typeof whyItRemains
  /** how to undo it by hand, if the step has an `undo` */
  undo?: string
  /** its scenario failed or ended early, so the step that would reverse it may not have run */
  notPassed?: true
  /** in a run of an earlier release: its step passed, and only the words of the answer kept the undo from running */
  withheld?: true
}

export const remainingTitle = message('case.remaining-changes', 'Changes that were not undone')

export const whyItRemains = {
  'no-undo': message('case.change-no-undo', 'The step has no undo'),
  unfinished: message('case.change-unfinished', 'The step failed or was interrupted, and may be partly done'),
  task: message('case.change-task', 'A person was asked to do it'),
  'not-undone': message('case.change-not-undone', 'Its undo is not shown to have worked'),
  uncertain: message(
    'case.change-uncertain',
    'Its undo was not run, because the step may not have made this change. Check what remains',
  ),
}

export function remainingChangesIn(outline: Outline): RemainingChange[] {
  return [...changesOfSteps(outline), ...changesOfFaults(outline)]
}

/** In the order in which they were made. The guardian undoes a change after the end of its scenario. */
function changesOfSteps(outline: Outline): RemainingChange[] {
  const steps = outline.filter(event => event.type === 'step')
  const passed = passedIn(outline)
  return steps.flatMap(({ step, phase, change }, index) => {
    if (phase !== 'begin' || !change) return []
    const { what, node, undo, byPerson } = change
    const end = steps.find((one, at) => at > index && one.step === step)
    const undoing = steps.find(({ undoes }) => undoes !== undefined && undoes === change.lease)
    const withUndo = whyNotUndone(end?.change ?? { ...change, ...(undoing?.notNeeded && { uncertain: true }) }, undoing)
    if (end?.change?.untouched || !withUndo) return []
    const around = steps.findLast((one, at) => at < index && one.planStep)
    const withoutUndo = end?.outcome === 'pass' ? 'no-undo' : 'unfinished'
    const scenario = step.replace(/#\d+$/, '')
    return {
      scenario,
      ...(around?.phase === 'begin' && { planStep: around.planStep }),
      what,
      ...(node !== undefined && { node }),
      why: byPerson ? 'task' : undo === undefined ? withoutUndo : withUndo,
      ...(undo !== undefined && { undo }),
      ...(!passed.has(scenario) && { notPassed: true as const }),
      ...(end?.change?.withheld && { withheld: true as const }),
    }
  })
}

/** A fault that no proof has shown may be half made, or its proof may be wrong. */
function changesOfFaults(outline: Outline): RemainingChange[] {
  return outline.flatMap(event => {
    if (event.type !== 'fault' || event.undoNotRun === undefined) return []
    const { id, fault: what, node, undoNotRun: undo } = event
    const before = outline.slice(
      0,
      outline.findIndex(one => one.type === 'fault' && one.id === id),
    )
    const { scenario = '' } = before.findLast(one => one.type === 'scenario') ?? {}
    return { scenario, what, node, why: 'uncertain', undo, notPassed: true }
  })
}

/** The scenarios that ran all their steps and failed no check. */
function passedIn(outline: Outline): Set<string | undefined> {
  const ended = outline.flatMap(one =>
    one.type === 'scenario' && one.phase === 'end' && one.error === undefined ? one.scenario : [],
  )
  const failed = outline.flatMap(one => (one.type === 'verdict' && one.verdict === 'fail' ? one.scenario : []))
  return new Set(ended).difference(new Set(failed))
}

/**
 * If the run and the attempt both passed, only those that the plan meant to undo: a later step has probably reversed
 * the others. A run can pass in spite of an attempt, by an expected failure or after `--resume`.
 */
export function changesToShow(changes: RemainingChange[] | undefined, passed: boolean): RemainingChange[] {
  return (changes ?? []).filter(({ undo, notPassed }) => !passed || notPassed || undo !== undefined)
}

/** Undefined if it is undone. A change that its proof has never shown may be half made, or the proof may be wrong. */
export function whyNotUndone(
  { uncertain, proof }: NonNullable<StepEvent['change']>,
  undoing: Pick<StepEvent, 'notNeeded'> | undefined,
): 'uncertain' | 'not-undone' | undefined {
  if (undoing) return uncertain && undoing.notNeeded ? 'uncertain' : undefined
  return uncertain && proof === undefined ? 'uncertain' : 'not-undone'
}

/** `5.1 step 2` */
export function sayMadeIn({ scenario, planStep }: RemainingChange): string {
  return planStep ? message('case.numbered-step', '{case} step {number}', planStep) : displayId('scenario', scenario)
}

export function sayUndo(undo: string): string {
  return message('case.undo-by-hand', 'To undo it by hand: {undo}', { undo })
}

export function sayChange(change: RemainingChange): string {
  const { what, node, why, undo } = change
  const byHand = undo === undefined ? '' : ` ${sayUndo(undo)}`
  return `${sayMadeIn(change)}${node === undefined ? '' : ` on ${node}`}: "${what}". ${whyItRemains[why]}.${byHand}`
}
