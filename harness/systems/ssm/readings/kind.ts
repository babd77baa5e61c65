// The form of an entry in SSM's table of readings, and the helpers that entries share.
import type { ReadingResult, Reader, Reading } from '../../contract/reading.ts'
import type { SsmGui } from '../access/gui.ts'
import type { SsmTarget } from '../target.ts'
import { usual, type SsmWord } from '../labels.ts'

export interface Kind extends Omit<Reading, 'name' | 'node' | 'read'> {
  /** whether the target has it; by default all do */
  where?(target: SsmTarget): boolean
  read(gui: SsmGui, reader: Reader<SsmTarget>): Promise<ReadingResult>
}

export type Shared<T> = (gui: SsmGui, reader: Reader<SsmTarget>) => T

/** Entries that are read together share one page load or login. */
export function oncePerRound<T>(make: Shared<T>): Shared<T> {
  const made = new WeakMap<object, T>()
  return (gui, reader) => {
    const { round = {} } = reader
    const value = made.get(round) ?? make(gui, reader)
    made.set(round, value)
    return value
  }
}

export function rowsResult(rows: string[]): ReadingResult {
  return { told: `${rows.length} rows`, facts: { rows: rows.join('\n') } }
}

export function lacking(expected: SsmWord[], shown: string[]): Pick<ReadingResult, 'differs'> {
  const missing = expected
    .filter(key => !shown.includes(usual[key][0]))
    .map(key => `${usual[key][0]} (\`labels.${key}\`)`)
  return missing.length === 0 ? {} : { differs: `it has no ${missing.join(', no ')}` }
}
