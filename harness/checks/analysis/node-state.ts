// The snapshots of each node's state before the first fault and after the last heal.
import type { ScenarioView } from '../../check.ts'
import { evidenceOf, isRecord, nodesOf, readingsOf, type ProbeReading } from './evidence.ts'
import type { Finding } from './findings.ts'

export interface RecordedNodeState {
  at: 'before' | 'after'
  fields: Record<string, unknown>
}

export interface Audit {
  node: string
  before: (RecordedNodeState & { t: number }) | undefined
  after: (RecordedNodeState & { t: number }) | undefined
  odd: Finding[]
  /** the error of the last snapshot that failed before the first fault, and of the last that failed later */
  errors?: Partial<Record<RecordedNodeState['at'], string>>
}

/** For each node, the first snapshot before the scenario and the last one after it. */
export function auditsOf(view: ScenarioView): Audit[] {
  return nodesOf(view).map(node => {
    const { readings, odd } = readingsOf(view, { probe: 'residue', node }, readNodeState)
    const samples = readings.flatMap(({ t, value }) => (value ? [{ ...value, t }] : []))
    return {
      node,
      before: samples.find(({ at }) => at === 'before'),
      after: samples.findLast(({ at }) => at === 'after'),
      odd,
      errors: errorsIn(view, readings),
    }
  })
}

/**
 * The largest error, in ms, in the times of the nodes' flight records. It is 0 on a twin, which shares Haywire's clock.
 */
export function clockSkew(view: ScenarioView): number {
  const { readings } = readingsOf(view, { probe: 'flight' }, value => (isRecord(value) ? value : undefined))
  return readings.reduce(
    (most, { value }) => Math.max(most, typeof value?.clockErrorMs === 'number' ? value.clockErrorMs : 0),
    0,
  )
}

/** A failed snapshot does not record whether it was the one before or after, so its time decides. */
function errorsIn(
  view: ScenarioView,
  readings: ProbeReading<RecordedNodeState>[],
): Partial<Record<RecordedNodeState['at'], string>> {
  const beforeUntil = evidenceOf(view).faults[0]?.t ?? readings[0]?.t ?? 0
  return Object.fromEntries(
    readings.flatMap(({ t, error }) => (error === undefined ? [] : [[t <= beforeUntil ? 'before' : 'after', error]])),
  )
}

function readNodeState(value: unknown): RecordedNodeState | undefined {
  return isRecord(value) && (value.at === 'before' || value.at === 'after')
    ? { at: value.at, fields: value }
    : undefined
}
