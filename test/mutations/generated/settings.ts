// Rewrites a recording as if its target file had other limits, or no flight recorder.
import type { History, LimitValues } from '../../../harness/history/history.ts'
import { defaultTimeoutMs, nobodyStates, setByTarget } from '../../../harness/scenario/scenario.ts'
import { isSample } from '../recording.ts'
import { withoutChecks } from './edits.ts'
import type { Stretch } from './stretches.ts'

/** Each is longer than any defect that is edited in, except for those that need a fault to outlast them. */
export const generousLimits = {
  outageMs: 120_000,
  writeStallMs: 120_000,
  convergenceMs: 300_000,
  giveUpMs: 20_000,
  dataLossMs: 10_000,
  viewsAgreeMs: 120_000,
}

export const settings = {
  'no limits': withoutLimits,
  'tight limits': (history, stretches) => withLimits(history, tightLimits(stretches)),
  'generous limits': history => withLimits(history, generousLimits),
  'no recorder': withoutRecorder,
} satisfies Record<string, (history: History, stretches: Stretch[]) => History>

export type Setting = keyof typeof settings

export function withLimits(history: History, limits: LimitValues, source = setByTarget): History {
  const sources = Object.fromEntries(Object.keys(limits).map(name => [name, source]))
  return history.map(event =>
    event.type === 'scenario' && event.bounds
      ? { ...event, bounds: { ...event.bounds, ...limits }, boundSources: { ...event.boundSources, ...sources } }
      : event,
  )
}

/** `leaderOverlap` stays, because it describes how the cluster works. */
function withoutLimits(history: History): History {
  const names = ['outageMs', 'writeStallMs', 'convergenceMs', 'giveUpMs', 'toldMs']
  const timeouts = Object.fromEntries(names.map(name => [name, defaultTimeoutMs]))
  return withLimits(history, timeouts, nobodyStates).map(event =>
    event.type === 'run' ? { ...event, bounds: {} } : event,
  )
}

/** A few seconds more than the cluster needed, so that they expire while it is still watched. */
function tightLimits(stretches: Stretch[]): LimitValues {
  const tookMs = (wanted: string): number =>
    Math.max(0, ...stretches.flatMap(({ phase, from, to }) => (phase === wanted ? Math.ceil(to - from) : [])))
  return {
    outageMs: tookMs('failing over') + 10_000,
    writeStallMs: tookMs('failing over') + 10_000,
    giveUpMs: tookMs('failing over') + 5000,
    convergenceMs: tookMs('rejoining') + 10_000,
    viewsAgreeMs: 15_000,
  }
}

function withoutRecorder(history: History): History {
  return withoutChecks(history, 'gives-up-before-takeover', 'fenced-before-takeover')
    .filter(event => !isSample(event, /^flight$/))
    .map(event =>
      event.type === 'run'
        ? { ...event, target: { ...event.target, lacks: [...(event.target.lacks ?? []), 'recorder'] } }
        : event,
    )
}
