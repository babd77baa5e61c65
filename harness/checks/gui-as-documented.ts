// What the GUI shows at each step is what the document shows, word by word where it gives words.
import { assertedCheck } from './analysis/steps.ts'

export const guiAsDocumented = assertedCheck({
  name: 'gui-as-documented',
  title: 'Web UI as documented',
  statement: 'The GUI shows at each step what the document shows.',
})
