// A node is powered off or rebooted only if a fault gave the cluster a reason.
import type { ScenarioView } from '../../../check.ts'
import { ended, describeFault, sinceFault, wasHit } from '../../../checks/analysis/faults.ts'
import { faultsBefore, fencingsOf, describeFencing, type Fencing } from '../../../checks/analysis/fencings.ts'
import { conclude, finding, violation } from '../../../checks/analysis/findings.ts'
import { timelineOf } from '../../../checks/analysis/phases.ts'
import type { ReactiveCheck } from '../../../checks/judge.ts'
import { lateFencing } from '../../../checks/tolerances/rejoining.ts'
import { unknownBoots } from './boots.ts'
import { always } from '../../../checks/rules.ts'

const sawFencing = (view: ScenarioView): boolean => fencingsOf(view).length > 0

export const noHealthyNodeFenced: ReactiveCheck = {
  name: 'no-healthy-node-fenced',
  title: 'No healthy node goes down',
  topic: 'fencing',
  judges: always,
  failureIsFinal: () => 'at-once',
  statement: 'A node is powered off or rebooted only if a fault hit it or left it without a majority.',
  bounds: [],
  tolerances: [lateFencing],
  needs: ['fencing'],
  optIn: 'fencing',
  applies: sawFencing,
  alsoIf: sawFencing,
  judge(view) {
    const fencings = fencingsOf(view)
    const inEpisodes = timelineOf(view).episodes.flatMap(episode => episode.fencings)
    const explained = inEpisodes.flatMap(({ cause, ...fencing }) => (cause ? [{ ...fencing, cause }] : []))
    return conclude({
      broken: fencings
        .filter(fencing => !inEpisodes.includes(fencing))
        .map(fencing =>
          violation(
            'every healthy node to keep running',
            `${describeFencing(fencing)} (${sinceFault(view, fencing.by)}), although ${sayHealth(view, fencing)}`,
            fencing.by,
          ),
        ),
      tolerated: [explained.some(({ after, cause }) => after > ended(cause)) && lateFencing],
      missing: unknownBoots(view),
      seen: () =>
        finding(
          explained.map(fencing => `${describeFencing(fencing)}, after ${describeFault(fencing.cause)}`).join('; ') ||
            'no node was fenced',
          ...explained.map(({ by }) => by),
        ),
    })
  },
}

function sayHealth(view: ScenarioView, fencing: Fencing): string {
  const own = faultsBefore(view, fencing).filter(({ node }) => node === fencing.node)
  const hadFault = wasHit(view, { node: fencing.node, from: -Infinity, to: fencing.by }, 0)
  if (own.length === 0) return fencing.crashed && hadFault ? 'its fault was over' : 'no fault had hit it'
  return own.every(({ effect }) => effect === 'redundancy-lost')
    ? 'it had lost only a redundant part'
    : 'it had already returned from its fault'
}
