// Makes a check apply only to targets that have certain capabilities.
import type { Check } from '../../../check.ts'
import type { Need } from '../../../needs.ts'

export function needing(capability: Need, check: Check, ...more: Need[]): Check {
  return { ...check, needs: [...(check.needs ?? []), capability, ...more] }
}
