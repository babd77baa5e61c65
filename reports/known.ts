// Tracks the current state of a run's faults, endpoints and nodes, for the live terminal view and the dashboard.
import type { FaultEvent, SampleEvent } from '../harness/history/history.ts'
import type { Lane, Presentation } from '../harness/presentation.ts'
import { displayId } from '../harness/history/stored-ids.ts'

export interface OpenFault extends Pick<FaultEvent, 'node' | 'phase' | 'effect'> {
  title: string
  /** the id of the first of the faults that were injected together with it */
  blow: string
  requestedT: number
  /** when it is healed at the latest */
  untilT: number | undefined
}

/** The latest state that one observer reported, and since when it has been unchanged. */
export interface LatestState extends Lane {
  t: number
  sinceT: number
}

/** by id; a fault is removed once it is healed */
export type Faults = Map<string, OpenFault>
/** by subject and observer */
export type LatestStates = Map<string, LatestState>
/** by endpoint, since when it has not responded */
export type Silent = Map<string, number>

/** Faults that start within this many ms share one outage, because it cannot be attributed to either. */
export const togetherMs = 1000

/** Applies the event, and returns the fault's new state. */
export function takeFault(faults: Faults, event: FaultEvent): OpenFault {
  const known = faults.get(event.id)
  const requested = event.phase === 'requested'
  const fault = {
    title:
      known?.title ?? (requested && event.detail ? event.detail : `${displayId('fault', event.fault)} ${event.node}`),
    blow: (known ?? [...faults.values()].find(other => event.t - other.requestedT < togetherMs))?.blow ?? event.id,
    node: event.node,
    phase: event.phase,
    effect: known?.effect ?? event.effect,
    requestedT: known?.requestedT ?? event.t,
    untilT: requested && event.limitMs !== undefined ? event.t + event.limitMs : known?.untilT,
  }
  if (event.phase === 'proven-healed') faults.delete(event.id)
  else faults.set(event.id, fault)
  return fault
}

/** A sample is stale after this many ms. Consoles and pages are polled every few seconds. */
export const freshMs = 15_000
/** A shorter interruption of an endpoint is not announced, in ms. */
export const silenceMs = 1000

/** Applies the sample. Returns what changed, if anything; `back` is set if an endpoint responds again. */
export function takeSample(
  { words, silent, t: now }: { words: LatestStates; silent: Silent; t: number },
  sample: SampleEvent,
  present: Presentation['present'],
): { about: Pick<Lane, 'about' | 'name'>; back?: true } | undefined {
  const { t } = sample
  const lane = t < now - freshMs ? undefined : understood(sample, present)
  const key = lane && `${lane.name} ${lane.by}`
  const before = key === undefined ? undefined : words.get(key)
  // Ignore late samples: flight records arrive after the last heal, and a timeout is recorded only when it expires.
  if (!lane || key === undefined || (before && before.t > t)) return undefined
  for (const [otherKey, other] of words) {
    if (other.name !== lane.name || other.fallback === lane.fallback) continue
    if (other.fallback) words.delete(otherKey)
    else if (other.t > now - freshMs) return undefined
  }
  const same = before?.text === lane.text && before.holder === lane.holder && before.upstream === lane.upstream
  words.set(key, { ...lane, t, sinceT: same ? before.sinceT : t })
  const news = same ? undefined : { about: lane }
  if (lane.about !== 'door') return news
  const { name } = lane
  const since = silent.get(name)
  // An open port is not enough: every protocol has to respond.
  const heard = [...words.values()].filter(word => word.about === 'door' && word.name === name)
  if (heard.some(word => word.style === 'bad' && word.t > now - freshMs)) {
    if (since === undefined) silent.set(name, t)
    return news
  }
  silent.delete(name)
  return since !== undefined && t - since >= silenceMs ? { about: lane, back: true } : news
}

/** Ignores a malformed value. Reporting it is the job of the checks. */
function understood(sample: SampleEvent, present: Presentation['present']): Lane | undefined {
  try {
    return present(sample)
  } catch {
    return undefined
  }
}
