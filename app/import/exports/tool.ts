// What Haywire must know about a test management tool to read its exports.
import type { Field } from '../headings.ts'
import type { Markup } from '../markup/marks.ts'
import type { Cell } from '../table.ts'

/** What a column of an export can hold, with the field of `--column` that it fills. */
export const parts = {
  id: 'id',
  /** an id that people see, and that replaces `id` if it is filled in */
  key: 'id',
  title: 'title',
  preconditions: 'preconditions',
  steps: 'steps',
  data: 'data',
  expected: 'expected',
  stepName: 'steps',
  /** the steps as one text, for a case without separate ones */
  text: 'steps',
  /** likewise, but without markup: Gherkin or a command */
  script: 'steps',
  /** stands in for the steps if a case has none */
  description: 'steps',
  /** the data of the whole case */
  parameters: 'data',
  /** what is expected of the whole case */
  outcome: 'expected',
  /** the number of a step */
  number: undefined,
  /** tells apart two runs of one case */
  run: undefined,
  /** Jira's issue type */
  type: undefined,
} satisfies Record<string, Field | undefined>

export type Part = keyof typeof parts

export type StepTexts = Record<'steps' | 'data' | 'expected', string> & Pick<Cell, 'extra'>

/** In a heading, `A|B` is the first of these that the table has. */
export interface Tool {
  name: string
  /** An export has all the headings of one of these lists. */
  signs: string[][]
  /** The columns of a list are joined. */
  columns: Partial<Record<Part, string | string[]>>
  markup: Markup
  /** No case continues in the next row. */
  hasRowPerCase?: boolean
  /** Separates the steps of a case that has one row. Undefined if its cells are not in the tool's own notation. */
  stepsIn?(textOf: (part: Part) => string, place: string): StepTexts[] | undefined
  /** Moves the cells of a row below their headings. */
  aligned?(cells: Cell[], header: Cell[]): Cell[]
}
