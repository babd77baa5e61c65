// A fault counts only if it was proven to take effect, and is over only if its heal was proven too.
import type { Check, ScenarioView } from '../../check.ts'
import type { FaultPhase } from '../../history/history.ts'
import type { StopEnding } from '../../history/schema/fault.ts'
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

function problemsOf({ phases, killedStop }: FaultTimeline): string[] {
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
  return [...absent, ...disordered, ...(killedStop ? [sayKill(killedStop)] : [])]
}

function sayKill(stop: StopEnding): string {
  const [what, edit] = killOf(stop)
  return `no graceful stop was tested: ${what} after ${sayMs(stop.waitedMs)} (${edit})`
}

function killOf({ of, killed, units = [] }: StopEnding): [what: string, edit: string] {
  if (of === 'unit') return [`systemd ended ${units.join(' and ')} by force`, 'check `KillSignal` and `TimeoutStopSec`']
  if (of === 'pod')
    return ['the kubelet killed it', 'start the server with `exec`, or raise `terminationGracePeriodSeconds`']
  const reachServer = 'start the server with `exec` in the entrypoint, or set `stop_signal`'
  if (killed === 'signal-ignored')
    return ['its PID 1 ignores the stop signal, and was killed', `${reachServer} or \`onNodes.stop\``]
  return killed === 'timeout'
    ? ['the engine killed it', `${reachServer}, \`stop_grace_period\` or \`onNodes.stop\``]
    : ['it ended with SIGKILL', 'check `stop_signal` and the entrypoint, or set `onNodes.stop`']
}

function timeOf({ phases }: FaultTimeline, phase: FaultPhase): string {
  const t = phases[phase]
  return t === undefined ? 'never' : atTime(t)
}
