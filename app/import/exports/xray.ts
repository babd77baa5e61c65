// Xray has a row for each step. In Jira's own export of its issues, one cell has all steps as JSON.
// https://docs.getxray.app/display/XRAYCLOUD/Importing+Tests+using+Test+Case+Importer
import { z } from 'zod'
import { keyOf } from '../headings.ts'
import { jiraWiki } from '../markup/marks.ts'
import { NotImportable } from '../table.ts'
import type { StepTexts, Tool } from './tool.ts'

const title = 'Test Summary|Summary'
const result = 'Expected Result|Result'
const scripts = ['Gherkin Definition|Cucumber Scenario', 'Unstructured Definition|Generic Test Definition']

export const xray: Tool = {
  name: 'Xray',
  signs: [
    [title, 'Action|Step', 'Data', result],
    [`${title}|Data`, 'Action', result, 'Issue Id|Issue key'],
    [title, ['Manual Test Steps', ...scripts].join('|')],
  ],
  columns: {
    id: 'Issue Id|TCID|Test ID|Test Case Identifier',
    key: 'Issue key|Key',
    title,
    preconditions: 'Precondition|Pre-Conditions association with a Test',
    steps: 'Action|Manual Test Steps|Step',
    data: 'Data',
    expected: result,
    text: 'Conditions',
    script: scripts,
    description: 'Description',
    type: 'Issue Type',
  },
  markup: jiraWiki,
  stepsIn(textOf, place) {
    const json = textOf('steps')
    if (!/^\[\s*(?:\{\s*"|\]$)/.test(json)) return undefined
    try {
      return stepsSchema.parse(JSON.parse(json)).map(stepOf)
    } catch (cause) {
      throw new NotImportable(`the steps in ${place} are damaged or cut off. Export them again, as CSV`, { cause })
    }
  },
}

const text = z.string().nullish()
/** Before version 4, a step had three fixed texts instead of `fields`. */
const stepsSchema = z.array(
  z.object({
    fields: z.record(z.string(), z.json()).optional(),
    step: text,
    data: text,
    result: text,
    attachments: z.array(z.unknown()).nullish(),
  }),
)

const partByField: Record<string, 'steps' | 'data' | 'expected'> = {
  action: 'steps',
  data: 'data',
  expectedresult: 'expected',
}

function stepOf({ fields = {}, step, data, result, attachments }: z.output<typeof stepsSchema>[number]): StepTexts {
  const texts = { steps: step ?? '', data: data ?? '', expected: result ?? '' }
  for (const [name, value] of Object.entries(fields)) {
    const part = partByField[keyOf(name)]
    const written = typeof value === 'string' ? value : JSON.stringify(value)
    // A project's own fields are data too.
    if (value !== null && value !== '') texts[part ?? 'data'] += `\n${part ? '' : `${name}: `}${written}`
  }
  return { ...texts, ...(attachments?.length && { extra: 'an attachment' }) }
}
