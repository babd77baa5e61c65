// SSM's checks as the first release exported them, when SSM was the only system.
import type { Check } from '../check.ts'
import { targetNodes } from '../checks/analysis/evidence.ts'
import { noDataLoss } from '../checks/data/no-data-loss.ts'
import { ssmChecks } from '../systems/ssm/checks/index.ts'
import type { Making } from './telling.ts'

export const checks: Readonly<Record<string, Check>> = Object.fromEntries(ssmChecks.map(check => [check.name, check]))

export const accountsAsDocumented: Check = named('accounts-as-documented')
export const licencesAddUp: Check = named('licences-add-up')
export const licensingAsDocumented: Check = named('licensing-as-documented')
export const noAcknowledgedAccountLost: Check = named('no-acknowledged-account-lost')
export const noAcknowledgedRegistrationLost: Check = named('no-acknowledged-registration-lost')
export const oneActiveAtATime: Check = named('one-active-at-a-time')

export function nothingMadeLost(name: string, statement: string, { make, read, thing }: Making): Check {
  return noDataLoss({
    name,
    statement,
    writes: { create: make, read, thing, clients: `${thing}s` },
    readers: view => ['vip', ...targetNodes(view).map(node => node.name)],
  })
}

function named(name: string): Check {
  const check = checks[name]
  if (!check) throw new Error(`SSM has no check ${name}`)
  return check
}
