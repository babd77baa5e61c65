// Each system's `recordChecks`, as released.
import type { Check } from '../check.ts'
import { genericChecks } from '../systems/generic/checks/index.ts'
import { expresswayChecks } from '../systems/expressway/checks/index.ts'
import { ssmChecks } from '../systems/ssm/checks/index.ts'
import { zstackChecks } from '../systems/zstack/checks/index.ts'

export const generic: Check[] = among(genericChecks, [
  'no-record-stored-twice',
  'records-keep-their-order',
  'login-works-or-ends',
  'login-survives',
])
export const expressway: Check[] = among(expresswayChecks, ['calls-go-on-or-are-released'])
export const ssm: Check[] = among(ssmChecks, ['login-works-or-ends'])
export const zstack: Check[] = among(zstackChecks, ['login-survives', 'business-vms-keep-their-disks'])

function among(checks: Check[], own: string[]): Check[] {
  return checks.filter(({ name }) => ['content-is-intact', 'failed-writes-work-when-repeated', ...own].includes(name))
}
