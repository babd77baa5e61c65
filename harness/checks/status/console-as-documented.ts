// At each step, the console prints what the vendor's documentation says.
import { assertedCheck } from '../analysis/steps.ts'
import { always } from '../rules.ts'

export const consoleAsDocumented = assertedCheck({
  name: 'console-as-documented',
  title: 'Console as documented',
  topic: 'console commands',
  judges: always,
  statement: 'At each step, the console prints what the documentation says.',
})
