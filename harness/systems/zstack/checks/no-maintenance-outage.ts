// Migrations and host maintenance do not interrupt clients.
import type { Check } from '../../../check.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { managementVm } from './endpoints.ts'
import { never } from '../../../checks/rules.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const noMaintenanceOutage: Check = {
  ...outageWithinLimit({
    name: storedId('check', 'no-maintenance-outage'),
    title: 'No outage during maintenance',
    limit: 'plannedGapMs',
    statement:
      'During migrations of the management VM and host maintenance, no outage of the API or the web UI exceeds the limit.',
    doors: managementVm,
  }),
  topic: 'outage during maintenance',
  judges: never,
}
