// The schema of an SSM On-Prem target file.
import { z } from 'zod'
import { absolutePath, address, name, nodes, secretRef, serviceClock, ssh, targetSchema } from '../target-schema.ts'
import type { SsmTarget } from './target.ts'

const product = z.strictObject({
  name,
  kind: z.enum(['prime', 'cucm']),
  licences: z.record(z.string(), z.int().nonnegative()),
  ssh,
  url: z.url({ protocol: /^https$/ }),
})

export const ssmTargetSchema = targetSchema<SsmTarget>(['vip'], {
  system: z.literal('ssm'),
  nodes: nodes({ count: { min: 2, max: 2, else: 'an SSM On-Prem cluster has exactly two nodes' }, prompt: '>>' }),
  vip: address,
  gui: z.strictObject({
    url: z.url({ protocol: /^https$/ }),
    username: z.string().min(1),
    password: secretRef,
    ca: secretRef.optional(),
  }),
  surroundings: z
    .strictObject({
      fqdn: z.string().min(1),
      licensingCa: secretRef,
      central: z.strictObject({ ssh, address }),
      products: z.array(product),
    })
    .optional(),
  databaseLog: absolutePath.optional(),
  api: z
    .strictObject({
      account: z.string().min(1).default('Default'),
      client: z.strictObject({ id: secretRef, secret: secretRef }).optional(),
    })
    .optional(),
  // The services that scenarios refer to: the web application, and the daemon that decides which server is active.
  clocks: z.strictObject({ 'ssm-web': serviceClock, 'ssm-guard': serviceClock }).optional(),
})
