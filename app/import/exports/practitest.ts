// PractiTest has a row for each step, and a step has both a name and a description.
import { markdown } from '../markup/marks.ts'
import type { Tool } from './tool.ts'

export const practiTest: Tool = {
  name: 'PractiTest',
  signs: [['Name', 'Step name', 'Step description', 'Step position|Step expected_results']],
  columns: {
    id: 'id',
    title: 'Name',
    stepName: 'Step name',
    steps: 'Step description',
    expected: 'Step expected_results',
    script: 'Scenario',
    description: 'Description',
    number: 'Step position',
  },
  markup: markdown,
}
