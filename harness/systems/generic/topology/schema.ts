// The schema of the keys that say which nodes serve what.
import { z } from 'zod'
import { command, listed } from '../../../target/schema/fields.ts'
import type { DescribedTarget } from '../target.ts'

/** Every sample of a node runs the commands of all services, one after the other. */
const mostServices = 8

const endpoints = z.array(z.string()).min(1, 'needs at least one endpoint')

const service = z.strictObject({
  isPrimary: command,
  endpoints: z.union([endpoints, z.string().transform(listed).pipe(endpoints)], {
    error: 'must be names of endpoints: [ web ]',
  }),
})

export const topologyKeys = {
  onWitnesses: z.strictObject({ healthCheck: command.optional(), afterBoot: command.optional() }).optional(),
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
    .optional(),
  activeActive: z.union([z.boolean(), z.stringbool()], { error: 'must be true or false' }).optional(),
}

/** Whatever asks for the primary without naming a service gets that of the first. */
export function withFirstService(target: DescribedTarget): DescribedTarget {
  const [first] = Object.values(target.services ?? {})
  return first ? { ...target, onNodes: { holds: first.isPrimary, ...target.onNodes } } : target
}
