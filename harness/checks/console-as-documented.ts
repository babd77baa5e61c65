// What the console prints at each step is what the document prints.
import { assertedCheck } from './analysis/steps.ts'

export const consoleAsDocumented = assertedCheck({
  name: 'console-as-documented',
  title: 'Console as documented',
  statement: 'At each step, the console prints what the documentation says.',
})
