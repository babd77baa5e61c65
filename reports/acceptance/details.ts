// The schema of details.yaml: facts that Haywire cannot know. For a missing key, the report has a blank line.
import { z } from 'zod'
import { severities } from '../../harness/history/history.ts'
import { closed } from './closed.ts'

const text = z.string()

export const detailsSchema = z.strictObject({
  document: text.max(60).optional(),
  title: text.optional(),
  revision: text.optional(),
  status: text.optional(),
  classification: text.optional(),
  project: text.optional(),
  customer: text.optional(),
  supplier: text.optional(),
  contract: text.optional(),
  site: text.optional(),
  product: text.optional(),
  version: text.optional(),
  logo: text.optional(),
  purpose: text.optional(),
  scope: text.optional(),
  outOfScope: text.optional(),
  references: z.array(text).optional(),
  nodes: z.record(text, z.strictObject({ serial: text.optional(), place: text.optional() })).optional(),
  backup: text.optional(),
  window: text.optional(),
  rollback: text.optional(),
  deviations: z.array(z.strictObject({ text, reason: text.optional(), agreedBy: text.optional() })).optional(),
  reservations: z
    .array(
      z.strictObject({
        text,
        severity: z.enum(severities),
        who: text.optional(),
        owner: text.optional(),
        due: text.optional(),
        closed: closed.optional(),
      }),
    )
    .optional(),
  retests: z.array(z.strictObject({ run: text, replaces: text, reason: text })).optional(),
  conditions: z.array(text).optional(),
  handedOver: z.array(text).optional(),
  people: z.array(z.strictObject({ role: text, name: text.optional(), company: text.optional() })).optional(),
  distribution: z.array(text).optional(),
  changes: z.array(z.strictObject({ revision: text, date: text, what: text, by: text.optional() })).optional(),
})

export type Details = z.infer<typeof detailsSchema>

export const exampleDetails = `## What Haywire cannot know.
## Use with: haywire acceptance-report RUN --details details.yaml
## The values are only examples: remove the "# " before each key that you need, and enter your own.
## Every key is optional. For a missing key, the report has a blank line to fill in by hand.

# document: ACC-2026-014            # printed on every page
# title: Site acceptance test       # or factory acceptance test, integration test
# revision: "1"
# status: for signature             # draft, for signature, final
# classification: confidential

# project: Renewal of the licence servers
# customer: Example Bank, Lugano
# supplier: Example Systems
# contract: PO 4500012345, annex C
# site: Data centre north, room 2
# product: Example Cluster
# version: "8.2"                    # default: what the cluster reported in the runs
# logo: logo.png                  # PNG or JPEG, relative to this file

# purpose: Shows that the cluster stays available when one of its parts fails.
# scope: Loss of power, of networks and of services, one at a time.
# outOfScope: Performance, backups, and the customer's own applications.
# references:
#   - Contract, annex C, chapter 4
#   - Test plan TP-7, revision 2

## Use the node names from the runs.
# nodes:
#   node-1: { serial: CZ1234567, location: rack 4 }

## Agreed before the first test.
# backup: Full backup of 18 December, restored once on a spare machine
# window: 21 December, 20:00 to 23:00
# rollback: Restore the backup; the old cluster stays ready until January

# deviations:
#   - text: The second data centre was not tested
#     reason: Its link is ordered for February
#     agreedBy: A. Rossi

## Severity: blocking (fix before acceptance), before go-live, or minor. Issues raised during a run are included
## automatically; repeat the exact text here to add an owner and a due date. "closed" gives the date of the fix.
# openIssues:
#   - text: The alarm is not yet forwarded to the operations centre
#     severity: before go-live
#     raisedBy: A. Rossi
#     owner: Example Systems
#     due: 15 January 2027
#     # closed: 12 January 2027, seen by A. Rossi

## A later run that counts in place of an earlier one. Use the names of their folders. The report lists both.
# retests:
#   - run: 20261222T090000Z-cluster
#     replaces: 20261221T200000Z-cluster
#     reason: The power supply was replaced

# conditions:
#   - Both power supplies of a server stay connected to different circuits
# deliverables:
#   - This report and the folders of its runs, on a USB stick; kept for ten years

## Who signs, in this order.
# people:
#   - { role: Customer, name: A. Rossi, company: Example Bank }
#   - { role: Supplier, name: B. Chen, company: Example Systems }
#   - { role: Witness }
# distribution:
#   - A. Rossi
#   - B. Chen
# changes:
#   - { revision: "1", date: 21 December 2026, description: First edition, by: B. Chen }
`
