// At each step, the web UI shows what the vendor's documentation says, word for word if it gives the words.
import { assertedCheck } from '../analysis/steps.ts'

export const guiAsDocumented = assertedCheck({
  name: 'gui-as-documented',
  title: 'Web UI as documented',
  statement: 'At each step, the web UI shows what the documentation says.',
})
