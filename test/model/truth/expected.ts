// Derives what a run must conclude from what happened in the model, without any code of the checks.
import type { Case } from '../case.ts'
import type { ModelCluster } from '../cluster/cluster.ts'
import type { Defect } from '../cluster/defects.ts'
import type { Episode } from '../cluster/episode.ts'
import { confirmationMs, fullWatchMs, promises } from './promises.ts'
import { hasTrait } from './scenarios.ts'

/**
 * - `correct`: the cluster did nothing wrong, so the run must not fail.
 * - `occurred`: the defect showed for long enough, so the run must not pass.
 * - `due`: it would have, if the runner had waited as the manual says. The run must not pass either.
 * - `too-brief`: it showed, but the manual allows either verdict.
 */
export type Truth = 'correct' | 'occurred' | 'due' | 'too-brief'

export function truthOf(given: Case, { opportunities, episodes }: ModelCluster): Truth {
  const { defect } = given
  if (!defect) return 'correct'
  const neededMs = confirmationMs(defect.kind, given)
  if (opportunities.some(({ shownMs = -1 }) => shownMs >= neededMs)) return 'occurred'
  const isDue = (episode: Episode): boolean =>
    defect.afterMs + neededMs <= promisedWatchMs(defect, given, { episode, episodes })
  const isLongEnough = (defect.lengthMs ?? Infinity) >= neededMs
  if (isLongEnough && opportunities.some(({ episode }) => isDue(episode))) return 'due'
  return opportunities.some(({ shownMs }) => shownMs !== undefined) ? 'too-brief' : 'correct'
}

/** How long Haywire promises to leave the cluster in the defect's phase. */
function promisedWatchMs(
  { kind, phase }: Defect,
  { scenarios, limits }: Case,
  { episode, episodes }: { episode: Episode; episodes: Episode[] },
): number {
  // Haywire's repair is not the cluster's recovery.
  if (promises[kind].shape === 'outage') return Infinity
  if (phase === 'no-quorum') return fullWatchMs
  if (phase === 'degraded') return hasTrait(scenarios[episode.scenario] ?? '', 'hold') ? fullWatchMs : -1
  const endsScenario = episodes.findLast(({ scenario }) => scenario === episode.scenario) === episode
  const isWatched = phase === 'recovered' && endsScenario
  return isWatched ? (limits.recoveryWatch ?? fullWatchMs) : -1
}
