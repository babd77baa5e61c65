// Sums up unit tests and scenarios in one plain line.
import { relative } from 'node:path'
import { displayId } from '../harness/history/stored-ids.ts'

export interface Counts {
  passed: number
  failed: number
  skipped: number
}

export function sum(...all: Counts[]): Counts {
  const total = (key: keyof Counts): number => all.reduce((so, counts) => so + counts[key], 0)
  return { passed: total('passed'), failed: total('failed'), skipped: total('skipped') }
}

export function summary({ passed, failed, skipped }: Counts): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`
}

export function countOne(passed: boolean): Counts {
  return { passed: Number(passed), failed: Number(!passed), skipped: 0 }
}

/** Reads the last line that `summary` wrote in a script's output. Without one, the script itself counts. */
export function countsPrinted(output: string, exitCode: number | null): Counts {
  const line = [...output.matchAll(/^(\d+) passed, (\d+) failed, (\d+) skipped$/gm)].at(-1)
  if (!line) return countOne(exitCode === 0)
  return withUncounted({ passed: Number(line[1]), failed: Number(line[2]), skipped: Number(line[3]) }, exitCode)
}

/** Counts the tests in Vitest's JSON report. A missing report, or a failed run with no failed test, is a failure. */
export function countUnitTests(report: string, exitCode: number | null): Counts {
  const parsed = parse(report) as Partial<Record<string, number>> | undefined
  const counts = {
    passed: parsed?.numPassedTests ?? 0,
    failed: parsed?.numFailedTests ?? 0,
    skipped: (parsed?.numPendingTests ?? 0) + (parsed?.numTodoTests ?? 0),
  }
  return withUncounted(counts, exitCode)
}

/**
 * Lists the skipped tests in Vitest's JSON report by their titles, which give the reason: one line per group or test.
 */
export function skipReasons(report: string): string[] {
  const { testResults = [] } = (parse(report) ?? {}) as {
    testResults?: { assertionResults: { status: string; ancestorTitles: string[]; title: string }[] }[]
  }
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults)
  const groupOf = ({ ancestorTitles }: (typeof tests)[number]): string => ancestorTitles.join(' > ')
  const ran = new Set(tests.filter(({ status }) => status !== 'skipped').map(groupOf))
  const titles = tests
    .filter(({ status }) => status === 'skipped')
    .map(test => (groupOf(test) === '' || ran.has(groupOf(test)) ? test.title : groupOf(test)))
  return [...new Set(titles)].map(title => `not run: ${title}`)
}

/** Lists the ten slowest files in Vitest's JSON report, if it has more than one. */
export function slowestFiles(report: string): string[] {
  const { testResults = [] } = (parse(report) ?? {}) as {
    testResults?: { name: string; startTime: number; endTime: number }[]
  }
  if (testResults.length < 2) return []
  const lines = testResults
    .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, 10)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${relative('.', name)}`)
  return ['slowest files:', ...lines]
}

/** Counts the scenarios in the output of `haywire run --json`. Anything but a pass or a skip is a failure. */
export function countScenarios(report: string, exitCode: number | null): Counts {
  const { scenarios = [] } = (parse(report) ?? {}) as { scenarios?: { verdict: string }[] }
  const passed = scenarios.filter(({ verdict }) => verdict === 'pass').length
  const skipped = scenarios.filter(({ verdict }) => verdict === 'skipped').length
  return withUncounted({ passed, failed: scenarios.length - passed - skipped, skipped }, exitCode)
}

/** Lists the plain ids of the failed checks in the output of `haywire run --json`. */
export function checksFailedIn(report: string): string[] {
  const { scenarios = [] } = (parse(report) ?? {}) as {
    scenarios?: { failures: { check: string; verdict: string }[] }[]
  }
  return scenarios.flatMap(({ failures }) =>
    failures.filter(({ verdict }) => verdict === 'fail').map(({ check }) => displayId('check', check)),
  )
}

function withUncounted(counts: Counts, exitCode: number | null): Counts {
  return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts
}

/** Undefined if the text is not JSON. */
export function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
