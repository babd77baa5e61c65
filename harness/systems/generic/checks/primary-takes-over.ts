// Another node becomes primary if the primary is lost.
import type { Check } from '../../../check.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { always } from '../../../checks/rules.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const primaryTakesOver: Check = assertedCheck({
  name: storedId('check', 'primary-takes-over'),
  title: 'A primary takes over',
  topic: 'failover',
  judges: always,
  assertedBy: 't.expectServed()',
  statement: 'One node is primary, and another takes over if it is lost.',
  needs: ['holder', 'primary'],
})
