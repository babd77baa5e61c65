// An exemption keeps a check from judging one phase of a scenario, for a reason that reports show.
import type { Exemption } from '../history/schema/scenario.ts'
import { exemptPhases, type ExemptPhase } from '../history/vocabulary.ts'
import { message, nested } from '../message.ts'

export type { Exemption }

/** Checks that do not judge one phase of a scenario. Reports show the phase and the reason. */
export interface ExemptChecks {
  /** The ids of the checks. */
  checks: string[]
  /**
   * - `fault`: from each fault until the cluster has recovered.
   * - `preparation`: before the first fault.
   * - `scenario`: at any time.
   */
  during: ExemptPhase
  /** Why a correct cluster could not pass them in that phase. */
  why: string
}

/** The reasons that follow from a scenario's options. */
export const reasons = {
  noFault: message('reason.scenario-has-no-fault', 'the scenario injects no fault'),
  noWorkload: message('exemption.no-workload', 'the scenario runs without a workload'),
  destroys: message('exemption.destroys', 'the scenario may dismantle the cluster or change it permanently'),
  unstated: message('exemption.unstated', 'the scenario leaves the check out and gives no reason'),
}

type Exempting = { promises?: string[] | undefined; exemptions?: Exemption[] | undefined }

/** The ids of the checks that judge all phases of a scenario, or some. */
export function checksInAnyPhase(scenario: Exempting): string[] {
  const inPart = exemptionsOf(scenario).flatMap(({ check, during }) => (during === 'scenario' ? [] : check))
  return [...new Set([...(scenario.promises ?? []), ...inPart])]
}

/** The valid exemptions. Without a fault there is no other phase to judge, so each covers the whole scenario. */
export function exemptionsOf({ exemptions }: Exempting = {}, { hasFault = true } = {}): Exemption[] {
  return (Array.isArray(exemptions) ? exemptions : [])
    .filter(one => typeof one?.check === 'string' && exemptPhases.includes(one.during))
    .map(one => (hasFault || one.during === 'scenario' ? one : { ...one, during: 'scenario', why: reasons.noFault }))
}

/** `from each fault until the recovery, because no server may serve` */
export function sayExemption({ during, why: reason }: Omit<Exemption, 'check'>): string {
  const why = nested(reason)
  switch (during) {
    case 'preparation':
      return message('exemption.during-preparation', 'before the first fault, because {why}', { why })
    case 'fault':
      return message('exemption.during-fault', 'from each fault until the recovery, because {why}', { why })
    case 'scenario':
      return message('exemption.during-scenario', 'in all phases, because {why}', { why })
  }
}
