// A fault counts only if it was proven to take effect, and is over only if its heal was proven too.
import type { Check, ScenarioView } from '../../check.ts'
import type { FaultPhase } from '../../history/history.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf } from '../analysis/evidence.ts'
import { leasesOf, describeFault, type FaultTimeline } from '../analysis/faults.ts'
import { conclude, finding, violation } from '../analysis/findings.ts'
import { atTime } from '../analysis/format.ts'
import { always } from '../rules.ts'

const order: FaultPhase[] = ['requested', 'proven', 'healed', 'proven-healed']

export const everyFaultProvenAndHealed: Check = {
  name: 'every-fault-proven-and-healed',
  title: 'Faults took effect and were healed',
  topic: 'fault injection',
  judges: always,
  finalState: 'recovered',
  statement: 'Each fault was requested, proven, healed and proven healed, in that order.',
  bounds: [],
  applies: view => evidenceOf(view).faults.length > 0,
  judge(view) {
    const faults = leasesOf(view).filter(({ through }) => through === undefined)
    const all = faults.length === 1 ? 'the fault was' : `all ${faults.length} faults were`
    const proofs = faults.map(
      fault => `${describeFault(fault)} (${timeOf(fault, 'proven')}, ${timeOf(fault, 'proven-healed')})`,
    )
    return conclude({
      broken: faults
        .filter(fault => unhealed(view, fault))
        .map(fault =>
          violation(
            'every fault to be healed before the scenario ended',
            `${describeFault(fault)} was not: ` +
              `requested ${timeOf(fault, 'requested')}, proven ${timeOf(fault, 'proven')}`,
            fault.began,
          ),
        ),
      missing: [
        ...(faults.length === 0 ? [finding('no fault was injected')] : []),
        ...faults
          .filter(fault => !unhealed(view, fault))
          .flatMap(fault => {
            const gaps = problemsOf(fault).join(', ')
            return gaps
              ? finding(`${describeFault(fault)}, requested ${timeOf(fault, 'requested')}: ${gaps}`, fault.began)
              : []
          }),
      ],
      seen: () =>
        finding(
          `${all} proven and proven healed: ${proofs.join(', ')}`,
          ...faults.flatMap(({ phases }) => order.flatMap(phase => phases[phase] ?? [])),
        ),
    })
  },
}

/** Whether the fault was still in effect when the scenario ended. */
function unhealed(view: ScenarioView, { phases }: FaultTimeline): boolean {
  return view.end !== undefined && phases.healed === undefined && phases['proven-healed'] === undefined
}

function problemsOf({ phases, killedAfterMs }: FaultTimeline): string[] {
  const absent = order
    .filter(phase => phases[phase] === undefined)
    .map(phase => `it was never ${phase.replace('-', ' ')}`)
  const present = order.flatMap(phase => (phases[phase] === undefined ? [] : [{ phase, t: phases[phase] }]))
  const disordered = present.slice(1).flatMap(({ phase, t }, index) => {
    const before = present[index] as { phase: FaultPhase; t: number }
    return t < before.t
      ? [
          `it was ${phase.replace('-', ' ')} ${atTime(t)}, ` +
            `before it was ${before.phase.replace('-', ' ')} ${atTime(before.t)}`,
        ]
      : []
  })
  const killed =
    killedAfterMs === undefined
      ? []
      : [
          `the stop was not graceful, but ended in a kill after ${sayMs(killedAfterMs)} (the report says what to change)`,
        ]
  return [...absent, ...disordered, ...killed]
}

function timeOf({ phases }: FaultTimeline, phase: FaultPhase): string {
  const t = phases[phase]
  return t === undefined ? 'never' : atTime(t)
}
