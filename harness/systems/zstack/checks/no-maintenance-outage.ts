// Migrations and host maintenance do not interrupt clients.
import type { Check } from '../../../check.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { managementVm } from './endpoints.ts'
import { never } from '../../../checks/rules.ts'

export const noMaintenanceOutage: Check = {
  ...outageWithinLimit({
    name: 'planned-work-interrupts-nobody',
    title: 'No outage during maintenance',
    limit: 'plannedGapMs',
    statement:
      'During migrations of the management VM and host maintenance, no outage of the API or the web UI exceeds the limit.',
    doors: managementVm,
  }),
  topic: 'outage during maintenance',
  judges: never,
}
