// What the GUI shows at each step is what the document shows, word by word where it gives words.
import { assertedCheck } from './analysis/steps.ts'

export const guiAsDocumented = assertedCheck({
  name: 'gui-as-documented',
  title: 'Web UI as documented',
  statement: 'At each step, the web UI shows what the documentation says.',
})
