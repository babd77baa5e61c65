// The form of an entry in Expressway's table of readings.
import type { ReadingResult, Reader, Reading } from '../../contract/reading.ts'
import type { ExpresswayConsole } from '../access/console.ts'
import type { PeerPages } from '../access/pages.ts'
import type { ExpresswayTarget } from '../target.ts'

export type Parts = Reader<ExpresswayTarget> & { node: string; console: ExpresswayConsole; pages: PeerPages }

export interface Kind extends Omit<Reading, 'name' | 'node' | 'read'> {
  /** whether the target has it; by default all do */
  where?(target: ExpresswayTarget): boolean
  read(parts: Parts): Promise<ReadingResult>
}
