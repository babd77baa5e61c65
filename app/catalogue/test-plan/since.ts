// Finds the fault or heal from which a step's `within` counts, and refuses a `within` without a clear start.
import type { Since } from '../../../harness/scenario/source-steps.ts'
import { spelt, unknownName } from './mistake.ts'
import type { Step } from './schema.ts'
import { rebootName } from '../../../harness/history/vocabulary.ts'

export interface Origin {
  action: Since['action']
  /** the step that acts */
  step: Step
  /** the step that has injected the fault, if `since` names one */
  fault: Step | undefined
}

/** Undefined if the time counts from the step itself. Throws if no `earlier` step is the one that `since` names. */
export function originOf({ since = 'step' }: Step, earlier: readonly Step[]): Origin | undefined {
  const [, word, name] = /^(fault|heal)(?:\s+(.+))?$/i.exec(since) ?? []
  const action = spelt(word ?? '', ['fault', 'heal'])
  if (!action) return undefined
  const faults = earlier.filter(({ fault }) => fault !== undefined)
  const fault = faults.findLast(one => name === undefined || spelt(name, faultNamesOf(one)) !== undefined)
  if (!fault)
    throw new Error(name ? unknownName('fault', name, faults.flatMap(faultNamesOf)) : 'no earlier step has a fault')
  const heal = earlier.slice(earlier.indexOf(fault)).find(one => heals(one, fault))
  if (action === 'fault') {
    // Haywire keeps a fault until the cluster has reacted, and that wait would count against the cluster.
    if (heal && !fault.selfHealing && !spelt(fault.fault ?? '', ['reboot', rebootName]))
      throw new Error('that fault is healed by now; put this step before its heal, or write `since: heal`')
    return { action, step: fault, fault }
  }
  const step = name === undefined ? earlier.findLast(one => one.heal ?? heals(one, one)) : heal
  if (!step) throw new Error(`no earlier step heals ${name ?? 'a fault'}`)
  return { action, step, fault: name === undefined ? undefined : fault }
}

/** The words by which a later step may refer to this step's fault. */
export function faultNamesOf({ as, fault, on }: Step): string[] {
  return [as, fault, on?.length === 1 ? on[0] : undefined].flatMap(name => name ?? [])
}

/** Whether a step heals this one's fault before any other fault or heal. */
export function isHealedNext(fault: Step, steps: readonly Step[]): boolean {
  const { heal = [] } = steps.slice(steps.indexOf(fault) + 1).find(step => step.fault ?? step.heal) ?? {}
  return heal.some(word => spelt(word, ['all', ...faultNamesOf(fault), ...(fault.on ?? [])]) !== undefined)
}

/** Set if Haywire waits for the cluster between the last action and the start of this step's `within`. */
export function whyStartIsUnclear(timed: Step, earlier: readonly Step[]): string | undefined {
  const { within, since, check, compare } = timed
  if (!within || since || !(check ?? compare)) return undefined
  const index = earlier.findLastIndex(({ fault, heal }) => fault ?? heal)
  const [last, ...later] = index < 0 ? [] : earlier.slice(index)
  if (!last) return undefined
  const action = (last.heal ?? last.for) ? 'heal' : 'fault'
  const acts = (step: Step): boolean => (step.do ?? step.task) !== undefined
  // The commands that directly follow a heal come before the wait for health.
  const isRecovery = (at: number): boolean => action === 'heal' && later.slice(0, at).every(acts)
  if (later.some((step, at) => acts(step) && !isRecovery(at))) return undefined
  const named = earlier.findLast(one => one.as && one.fault && (last.heal ? spelt(one.as, last.heal) : one === last))
  return (
    `has no clear start, because Haywire waits for the cluster after the ${action}. ` +
    `Add \`since: ${action}${named ? ` ${named.as}` : ''}\` to count from the ${action}, or \`since: step\` to count after that wait`
  )
}

function heals(step: Step, fault: Step): boolean {
  if (step === fault) return step.fault !== undefined && Boolean(step.for ?? step.selfHealing)
  return step.heal?.some(word => spelt(word, ['all', ...faultNamesOf(fault)]) !== undefined) ?? false
}
