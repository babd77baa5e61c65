// Qase has a row for each case. Its format V2 writes each step as a JSON string, and V1 as it is.
// https://docs.qase.io/en/articles/9855721-working-with-the-qase-csv-format
import { markdown } from '../markup/marks.ts'
import { numberedIn, pairedSteps, stepLabel, type Numbered } from './numbered-cells.ts'
import type { Tool } from './tool.ts'

const quotedStart = new RegExp(String.raw`(?<=^|"\n)${stepLabel}(?=")`)

export const qase: Tool = {
  name: 'Qase',
  signs: [
    ['title|steps_result', 'steps_actions'],
    ['title', 'steps_type', 'steps'],
  ],
  columns: {
    id: 'v2.id|id',
    title: 'title',
    steps: 'steps_actions|steps',
    data: 'steps_data',
    expected: 'steps_result|steps_results',
    description: 'description',
    parameters: 'parameters',
  },
  markup: markdown,
  hasRowPerCase: true,
  stepsIn(textOf) {
    const isQuoted = quotedIn(textOf('steps')) !== undefined
    const [actions, data, results] = (['steps', 'data', 'expected'] as const).map(
      part =>
        (isQuoted ? quotedIn(textOf(part)) : undefined) ??
        // Gherkin steps have no quotes, but their empty results do.
        numberedIn(textOf(part).replace(/^([\d.]+) ""$/gm, '$1')),
    )
    return actions && data && results && pairedSteps(actions, data, results)
  },
}

function quotedIn(cell: string): Numbered[] | undefined {
  const items = numberedIn(cell, quotedStart)
  if (!items?.every(({ text }) => /^".*"$/s.test(text))) return undefined
  return items.map(({ label, text }) => ({ label, text: unquoted(text) }))
}

/** Spreadsheets and people leave the quotes and line breaks inside a text unescaped. */
function unquoted(quoted: string): string {
  const text = quoted.slice(1, -1)
  try {
    const escaped = text.replace(/\\.|["\n]/g, found => (found.length > 1 ? found : JSON.stringify(found).slice(1, -1)))
    return JSON.parse(`"${escaped}"`) as string
  } catch {
    // Its backslashes are no escapes.
    return text
  }
}
