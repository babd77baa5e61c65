// The keys of a target file that say which nodes serve what.
import { z } from 'zod'
import { listed, pattern, type ValuesOf } from '../../../target/keys/fields.ts'
import { source } from '../../../target/keys/source.ts'

/** Every sample of a node runs the commands of all services, one after the other. */
const mostServices = 8

const endpoints = z.array(z.string()).min(1, 'needs at least one endpoint')

const service = z.strictObject({
  isPrimary: source.describe("Succeeds on this service's primary."),
  endpoints: z
    .union([endpoints, z.string().transform(listed).pipe(endpoints)], {
      error: 'must be names of endpoints: [ web ]',
    })
    .describe("The names of this service's endpoints."),
})

export const topologyKeys = {
  onWitnesses: z
    .strictObject({
      recognize: pattern
        .optional()
        .describe(
          'A regular expression that marks the compose services that are witnesses, by name, program or image.',
        ),
      healthCheck: source.optional().describe('Succeeds if the witness is healthy.'),
      afterBoot: source.optional().describe('Runs after each boot of the witness.'),
    })
    .optional()
    .describe('How to find the witnesses, and the commands that run on them in place of `onNodes`.'),
  services: z
    .record(
      z.string().regex(/^[a-z][a-z0-9-]*$/, 'a service name may have only lowercase letters, digits and dashes'),
      service,
      {
        error: ({ code }) =>
          code === 'invalid_type'
            ? 'must give each service its `isPrimary` and `endpoints`; processes to kill go in `onNodes.services`'
            : undefined,
      },
    )
    .refine(all => Object.keys(all).length > 0, 'needs at least one service')
    .refine(all => Object.keys(all).length <= mostServices, `may have at most ${mostServices} services`)
    .optional()
    .describe('Services that each have their own primary, by name. In place of `onNodes.isPrimary`.'),
  activeActive: z
    .union([z.boolean(), z.stringbool()], { error: 'must be true or false' })
    .optional()
    .describe('`true` if all nodes serve at once. `onNodes.isPrimary` then tells whether a node accepts writes.'),
}

export type TopologyKeys = ValuesOf<typeof topologyKeys>
export type Service = z.output<typeof service>
