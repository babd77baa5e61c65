// What those who follow a run know of its faults, doors and nodes, from the events so far: on a terminal and on the
// board.
import type { FaultEvent, SampleEvent } from '../harness/history/history.ts'
import type { Lane, Presentation } from '../harness/presentation.ts'

export interface OpenFault extends Pick<FaultEvent, 'node' | 'phase' | 'effect'> {
  title: string
  /** the id of the first fault that began with it */
  blow: string
  requestedT: number
  /** when it is undone whatever happens */
  untilT: number | undefined
}

/** What a witness said last, and since when it has said so. */
export interface LatestState extends Lane {
  t: number
  sinceT: number
}

/** by id; one that is undone is no longer here */
export type Faults = Map<string, OpenFault>
/** by thing and witness */
export type LatestStates = Map<string, LatestState>
/** by door, since when it has not answered */
export type Silent = Map<string, number>

/** Nobody can say which of the faults that begin within that time cost the service, in ms. */
export const togetherMs = 1000

/** Returns the fault as it is now. */
export function takeFault(faults: Faults, event: FaultEvent): OpenFault {
  const known = faults.get(event.id)
  const requested = event.phase === 'requested'
  const fault = {
    title: known?.title ?? (requested && event.detail ? event.detail : `${event.fault} ${event.node}`),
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

/** What was said longer ago is no longer known: consoles and pages are asked every few seconds. In ms. */
export const freshMs = 15_000
/** A shorter silence of a door is no news, in ms. */
const silenceMs = 1000

/** Returns what is news: a witness who says something else, a door that fell silent, and one that answers again. */
export function takeSample(
  { words, silent, t: now }: { words: LatestStates; silent: Silent; t: number },
  sample: SampleEvent,
  present: Presentation['present'],
): { about: Pick<Lane, 'about' | 'name'>; back?: { name: string; afterMs: number } } | undefined {
  const { t } = sample
  const lane = t < now - freshMs ? undefined : understood(sample, present)
  const key = lane && `${lane.name} ${lane.by}`
  const before = key === undefined ? undefined : words.get(key)
  // Records are fetched after the last heal, and a failed look is told when its time is up: both speak of the past.
  if (!lane || key === undefined || (before && before.t > t)) return undefined
  const same = before?.text === lane.text && before.holder === lane.holder
  words.set(key, { ...lane, t, sinceT: same ? before.sinceT : t })
  const news = same ? undefined : { about: lane }
  if (lane.about !== 'door') return news
  const { name } = lane
  const since = silent.get(name)
  // A port that is open serves nobody yet: every protocol has to answer.
  const heard = [...words.values()].filter(word => word.about === 'door' && word.name === name)
  if (heard.some(word => word.style === 'bad' && word.t > now - freshMs)) {
    if (since === undefined) silent.set(name, t)
    return news
  }
  silent.delete(name)
  return since !== undefined && t - since >= silenceMs ? { about: lane, back: { name, afterMs: t - since } } : news
}

/** A value that is not understood is for the checks to complain about. */
function understood(sample: SampleEvent, present: Presentation['present']): Lane | undefined {
  try {
    return present(sample)
  } catch {
    return undefined
  }
}
