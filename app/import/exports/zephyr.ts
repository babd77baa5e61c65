// Zephyr Scale and Zephyr Squad have a row for each step. Squad exports either tests or their executions.
import { keyOf } from '../headings.ts'
import { jiraWiki, markdown } from '../markup/marks.ts'
import type { Tool } from './tool.ts'

const stepColumn = (name: string): string => `Test Script (Step-by-Step) - ${name}|Test Script (Steps) - ${name}`

export const zephyrScale: Tool = {
  name: 'Zephyr Scale',
  signs: [[`${stepColumn('Step')}|Test Script (Plain Text)|Test Script (BDD)`]],
  columns: {
    id: 'Key',
    title: 'Name',
    steps: stepColumn('Step'),
    data: stepColumn('Test Data'),
    expected: stepColumn('Expected Result'),
    text: 'Test Script (Plain Text)',
    script: 'Test Script (BDD)',
    description: 'Objective',
  },
  markup: markdown,
}

export const zephyrSquad: Tool = {
  name: 'Zephyr Squad',
  signs: [
    ['Issue Key', 'Summary', 'TestStep', 'Test Result'],
    ['Issue Key', 'ExecutionId', 'Step'],
  ],
  columns: {
    id: 'Issue Key',
    title: 'Test Summary|Summary',
    steps: 'TestStep|Step',
    expected: 'Expected Result|Test Result',
    description: 'Description',
    number: 'OrderId',
    run: 'ExecutionId',
    type: 'Issue Type',
  },
  markup: jiraWiki,
  // Some exports of executions start the row of a further step in the first column, with its StepId and OrderId.
  aligned(cells, header) {
    const start = header.findIndex(({ text }) => keyOf(text) === keyOf('StepId'))
    const width = cells.findLastIndex(({ text }) => text) + 1
    const isShifted = start > 0 && start + width <= header.length && /^\d+$/.test(cells[1]?.text ?? '')
    return isShifted ? [...Array.from({ length: start }, () => ({ text: '' })), ...cells.slice(0, width)] : cells
  },
}
