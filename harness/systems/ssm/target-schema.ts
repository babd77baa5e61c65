// The schema of an SSM On-Prem target file.
import { z } from 'zod'
import { folder } from '../../access/power/own-command.ts'
import {
  absolutePath,
  address,
  name,
  nodes,
  secretRef,
  serviceClock,
  ssh,
  targetSchema,
} from '../../target/schema/common.ts'
import type { SsmTarget } from './target.ts'

const product = z.strictObject({
  name,
  kind: z.enum(['prime', 'cucm']),
  licences: z.record(z.string(), z.int().nonnegative()),
  ssh,
  url: z.url({ protocol: /^https$/ }),
})

const command = z.string().min(1)

const ownProduct = z
  .strictObject({
    name: z.string().min(1),
    token: secretRef.optional(),
    ssh: ssh.optional(),
    commands: z
      .strictObject({
        status: command,
        renew: command,
        register: command.optional(),
        deregister: command.optional(),
        workingDirectory: folder,
      })
      .optional(),
  })
  .refine(({ ssh, commands }) => (ssh === undefined) !== (commands === undefined), 'needs either `ssh` or `commands`')
  .refine(
    ({ token, commands }) => !token || !commands || (commands.register && commands.deregister),
    'with a `token`, `commands` needs `register` and `deregister`',
  )

const licensing = z.strictObject({
  account: z.string().min(1),
  ciscoLogin: z
    .union([z.literal('ask'), z.strictObject({ username: z.string().min(1), password: secretRef })], {
      error: 'must be `ask`, or have a `username` and a `password` that refers to a secret as env:NAME or file:/path',
    })
    .optional(),
  product: ownProduct.optional(),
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
  licensing: licensing.optional(),
  databaseLog: absolutePath.optional(),
  api: z
    .strictObject({
      account: z.string().min(1).default('Default'),
      client: z.strictObject({ id: secretRef, secret: secretRef }).optional(),
    })
    .optional(),
  // The services that scenarios refer to: the web application, and the daemon that decides which server is active.
  clocks: z.strictObject({ 'ssm-web': serviceClock, 'ssm-guard': serviceClock }).optional(),
}).refine(({ licensing, surroundings }) => !licensing || !surroundings, {
  path: ['licensing'],
  error: 'cannot be combined with `relatedSystems`, which bring their own accounts and products',
})
