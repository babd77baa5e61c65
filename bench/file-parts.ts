// The parts of the benchmark that only read and write files, and so need no container engine.
import type { Part } from './figure.ts'
import { fixedWaits } from './fixed-waits.ts'
import { largeHistory, manyFaults, manyScenarios } from './growth.ts'
import { help } from './help.ts'
import { millionOperations } from './million-operations.ts'

export const fileParts: Record<string, Part> = {
  checker: millionOperations,
  help,
  waits: fixedWaits,
  scenarios: manyScenarios,
  'long-scenario': manyFaults,
  'large-history': largeHistory,
}

/** The parts that the command line names. None means all. */
export function partsNamed(): string[] {
  return process.argv.slice(2).filter(word => !word.startsWith('-'))
}
