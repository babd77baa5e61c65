// TestRail has a row for each step, or all steps in one row, with or without numbers. A case of its text template has
// other columns than one of its steps template. https://support.testrail.com/hc/en-us/articles/15144643126932
import { markdown } from '../markup/marks.ts'
import { hasSameLabels, numberedIn, pairedSteps } from './numbered-cells.ts'
import type { StepTexts, Tool } from './tool.ts'

const stepColumn = (name: string): string => `Steps (${name})|Steps Separated (${name})|Test Steps (${name})`

export const testRail: Tool = {
  name: 'TestRail',
  signs: [
    ['Title', stepColumn('Step')],
    ['Title', 'Steps', 'Section Hierarchy|Section Depth|Suite ID'],
    ['Title', 'Steps', 'Section', 'Template|Created By'],
  ],
  columns: {
    id: 'ID',
    // In the export of a run, the ID is that of the test.
    key: 'Case ID',
    title: 'Title',
    steps: stepColumn('Step'),
    data: stepColumn('Additional Info'),
    expected: `${stepColumn('Expected Result')}|${stepColumn('Expected')}`,
    text: ['Steps', 'Mission'],
    outcome: ['Expected Result', 'Goals'],
  },
  markup: markdown,
  stepsIn(textOf) {
    const [actions, data, results] = (['steps', 'data', 'expected'] as const).map(part => numberedIn(textOf(part)))
    const isNumbered = [data, results].every(items => items?.length === 0 || hasSameLabels(items ?? [], actions ?? []))
    if (actions?.length && data && results && isNumbered) return pairedSteps(actions, data, results)
    const steps = labelled(textOf('text')) ?? interleaved(textOf('text'), textOf('steps'), textOf('expected'))
    const ownData = data && data.length === steps?.length ? data.map(({ text }) => text) : [textOf('data')]
    return steps?.map((step, at) => ({ ...step, data: ownData[at] ?? '' }))
  },
}

/** Newer versions label both parts of each step in the column "Steps", so an export needs no other. */
function labelled(text: string): StepTexts[] | undefined {
  const [opening, ...steps] = text.split(/^Step Description:$/m)
  if (opening !== '' || steps.length === 0) return undefined
  return steps.map(step => {
    const [action = '', ...results] = step.split(/^Expected Result:$/m)
    return { steps: action, data: '', expected: results.join('') }
  })
}

/** Without numbers, only the column "Steps" shows where a step ends: it has the lines of both others in turn. */
function interleaved(both: string, actions: string, results: string): StepTexts[] | undefined {
  const left = { steps: actions.split('\n').toReversed(), expected: results.split('\n').toReversed() }
  const steps: StepTexts[] = []
  let part: keyof typeof left = 'expected'
  for (const line of both.split('\n')) {
    if (line === 'Expected Result:') {
      part = 'expected'
      continue
    }
    if (part === 'expected' && (steps.length === 0 || line !== left.expected.at(-1))) {
      part = 'steps'
      steps.push({ steps: '', data: '', expected: '' })
    }
    const step = steps.at(-1)
    if (!step || left[part].pop() !== line) return undefined
    step[part] += `${line}\n`
  }
  return left.steps.length + left.expected.length === 0 ? steps : undefined
}
