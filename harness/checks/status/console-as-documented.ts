// At each step, the console prints what the vendor's documentation says.
import { assertedCheck } from '../analysis/steps.ts'

export const consoleAsDocumented = assertedCheck({
  name: 'console-as-documented',
  title: 'Console as documented',
  statement: 'At each step, the console prints what the documentation says.',
})
