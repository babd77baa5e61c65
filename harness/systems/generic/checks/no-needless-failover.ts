// A healthy primary keeps its role.
import type { Check } from '../../../check.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { primaryStays } from '../../../checks/rules.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const noNeedlessFailover: Check = assertedCheck({
  name: storedId('check', 'no-needless-failover'),
  title: 'No needless failover',
  topic: 'needless failovers',
  judges: facts => primaryStays(facts) || facts.failure === 'upgrade',
  assertedBy: 't.expectPrimaryStays()',
  statement: 'There is no failover while the primary is healthy.',
  needs: ['holder', 'primary'],
})
