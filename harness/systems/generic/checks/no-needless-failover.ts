// A healthy primary keeps its role.
import type { Check } from '../../../check.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { primaryStays } from '../../../checks/rules.ts'

export const noNeedlessFailover: Check = assertedCheck({
  name: 'service-stays',
  title: 'No needless failover',
  topic: 'needless failovers',
  judges: facts => primaryStays(facts) || facts.failure === 'upgrade',
  assertedBy: 't.expectPrimaryStays()',
  statement: 'There is no failover while the primary is healthy.',
  needs: ['holder', 'primary'],
})
