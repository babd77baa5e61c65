// The fact in `zsha status-conf`: the configuration of management-node HA.
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { configurationIn } from '../parse/status.ts'
import { requireNoError } from './rows.ts'
import type { Sections } from './sections.ts'

export const configurationRead = 'zsha-configuration'

/** Null if this version does not print it. */
export const configurationFact: Fact<Record<string, unknown> | null, Sections> = {
  name: `${configurationRead}.settings`,
  called: 'the configuration of the HA suite',
  example: 'command: COMMAND THAT PRINTS IT AS JSON',
  builtIn(sections) {
    // Its heading does not matter, because no other section has JSON.
    if (sections.lines.some(opens)) return objectIn(sections.lines)
    if (sections.optional('configuration')) throw new Unreadable('the configuration is not JSON')
    requireNoError(sections.lines)
    return null
  },
  of: objectIn,
}

const opens = (line: string): boolean => line.startsWith('{')

/** The JSON object among these lines. It may be imported again, so nothing inside it is skipped. */
export function objectIn(lines: string[]): Record<string, unknown> {
  const json = lines.slice(lines.findIndex(opens), lines.findLastIndex(line => line.endsWith('}')) + 1)
  return configurationIn(json.map((text, index) => ({ number: index + 1, text })))
}
