// The parsers for Expressway's console output and log, by command.
import { parseLog } from './log.ts'
import { parseXConfiguration } from './xconfiguration.ts'
import { parseXStatus } from './xstatus.ts'

/** Each parser throws `NotUnderstood` for input that it cannot read with certainty. */
export const parsers: Record<string, (transcript: string) => unknown> = {
  log: parseLog,
  xstatus: parseXStatus,
  xconfiguration: parseXConfiguration,
}
