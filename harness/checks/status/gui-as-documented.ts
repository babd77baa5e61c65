// At each step, the web UI shows what the vendor's documentation says, word for word if it gives the words.
import { assertedCheck } from '../analysis/steps.ts'
import { always } from '../rules.ts'

export const guiAsDocumented = assertedCheck({
  name: 'gui-as-documented',
  title: 'Web UI as documented',
  topic: 'web UI',
  judges: always,
  statement: 'At each step, the web UI shows what the documentation says.',
})
