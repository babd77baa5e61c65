// Lets a reading take its own answers from a saved check, and say so if one is missing.
import { duringTest, isReplaying, NotRecorded } from '../../tape.ts'
import type { Reader, Reading, ReadingResult } from '../contract/reading.ts'

export function tapedReading(reading: Reading): Reading {
  const name = reading.node === undefined ? reading.name : `${reading.name} of ${reading.node}`
  const read = async (reader: Reader): Promise<ReadingResult> => {
    const result = await duringTest(name, () => reading.read(reader))
    // The time of a saved answer says nothing about the clocks today.
    return isReplaying() ? { ...result, clock: undefined } : result
  }
  return {
    ...reading,
    read: reader =>
      read(reader).catch((error: unknown) => {
        if (!(error instanceof NotRecorded)) throw error
        return { told: error.message, notRecorded: true }
      }),
  }
}
