// A node is powered off or rebooted only if a fault gave the cluster a reason.
import type { ScenarioView } from '../../../check.ts'
import { ended, named, sinceFault } from '../../../checks/analysis/faults.ts'
import { faultsBefore, fencingsOf, sayFencing, type Fencing } from '../../../checks/analysis/fencings.ts'
import { conclude, finding, violation } from '../../../checks/analysis/findings.ts'
import type { ReactiveCheck } from '../../../checks/judge.ts'
import { lateFencingMs } from '../../../leases/limits.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { unknownBoots } from './boots.ts'

const lateFencing: Tolerance = {
  name: 'late-fencing',
  allows: `a node that is fenced up to ${sayMs(lateFencingMs)} after its fault was healed`,
  reason: 'The cluster may have decided to fence it before the heal, and a fence agent takes time.',
}

const sawFencing = (view: ScenarioView): boolean => fencingsOf(view).length > 0

export const noHealthyNodeFenced: ReactiveCheck = {
  name: 'no-healthy-node-fenced',
  title: 'No healthy node fenced',
  statement: 'A node is powered off or rebooted only if a fault hit it or left it without a majority.',
  bounds: [],
  tolerances: [lateFencing],
  needs: ['fencing'],
  optIn: 'fencing',
  applies: sawFencing,
  alsoIf: sawFencing,
  judge(view) {
    const fencings = fencingsOf(view)
    const explained = fencings.flatMap(({ cause, ...fencing }) => (cause ? [{ ...fencing, cause }] : []))
    return conclude({
      broken: fencings
        .filter(({ cause }) => !cause)
        .map(fencing =>
          violation(
            'every healthy node to keep running',
            `${sayFencing(fencing)} (${sinceFault(view, fencing.by)}), although ${sayHealth(view, fencing)}`,
            fencing.by,
          ),
        ),
      missing: unknownBoots(view),
      tolerated: [explained.some(({ after, cause }) => after > ended(cause)) && lateFencing],
      seen: () =>
        finding(
          explained.map(fencing => `${sayFencing(fencing)}, after ${named(fencing.cause)}`).join('; ') ||
            'no node was fenced',
          ...explained.map(({ by }) => by),
        ),
    })
  },
}

function sayHealth(view: ScenarioView, fencing: Fencing): string {
  const lostSpare = faultsBefore(view, fencing).some(({ node }) => node === fencing.node)
  return lostSpare ? 'it had lost only a redundant part' : 'no fault had hit it'
}
