// Makes a check apply only to targets that have certain capabilities.
import type { Check } from '../../../check.ts'
import type { Need } from '../../../target/needs.ts'
import { forEachService, type ServiceOptions } from '../topology/each-service.ts'

export function needing(capability: Need, check: Check, ...more: Need[]): Check {
  return { ...check, needs: [...(check.needs ?? []), capability, ...more] }
}

/** A check of the one primary. It is judged for each service, and left out on an active-active cluster. */
export function ofThePrimary(check: Check, options: ServiceOptions = {}, ...more: Need[]): Check {
  return { ...needing('holder', forEachService(check, options), ...more), unless: 'active-active' }
}
