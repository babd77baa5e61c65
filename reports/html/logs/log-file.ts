// Keeps the nodes' log lines out of report.html, which is handed to others. The page loads them from the evidence.
import type { PackedScenario } from '../pack.ts'
import { shortened } from '../words.ts'
import type { ShownLine } from './pack.ts'

/** Relative to the run's folder. */
export const logFile = 'evidence/report-logs.js'

export interface ScenarioLogs {
  /** `LogEntry[]` as JSON, gzipped, in base64 */
  entries: string
  /** the lines nearest to the first failure, for paper */
  excerpt: string[]
  /** by the name of a failed check, its lines about discarded or recovered data */
  leads: Record<string, string[]>
}

/** A script, because a page that is opened from a disk can load no other data. Undefined if there are no logs. */
export function logFileOf(scenarios: (PackedScenario | undefined)[]): string | undefined {
  const all = scenarios.map(scenario => (scenario?.logs.nodes.length ? logsOf(scenario) : null))
  return all.some(Boolean) ? `globalThis.haywireLogs = ${JSON.stringify(all)}\n` : undefined
}

function logsOf({ logs: { entries, excerpt }, failures }: PackedScenario): ScenarioLogs {
  return {
    entries,
    excerpt: excerpt.map(printed),
    leads: Object.fromEntries(failures.map(({ check, leads }) => [check, leads.map(({ text }) => text)])),
  }
}

const printedCharacters = 400

function printed({ t, node, program, text, differs }: ShownLine): string {
  const mark = differs ? `[${differs}] ` : ''
  return `${(t / 1000).toFixed(3)} ${node} ${mark}${program}: ${shortened(text, printedCharacters)}`
}
