// The schema of a target file for ZStack's management-node HA.
import { z } from 'zod'
import { absolutePath, address, nodes, secretRef, ssh, targetSchema } from '../../target/schema/common.ts'
import type { ZstackTarget } from './target.ts'

const webUrl = z.url({ protocol: /^https?$/ })

export const zstackTargetSchema = targetSchema<ZstackTarget>(['managementVm', 'address'], {
  system: z.literal('zstack'),
  nodes: nodes({
    count: { min: 3, max: 5, else: 'management-node HA has three or five nodes' },
    prompt: '#',
    network: 'management',
  }).refine(({ length }) => length % 2 === 1, 'management-node HA has three or five nodes'),
  managementVm: z.strictObject({
    address,
    ui: webUrl,
    api: webUrl,
    username: z.string().min(1).default('admin'),
    password: secretRef,
    ssh: ssh.optional(),
    addressPerNode: z.boolean().optional(),
  }),
  businessVms: z
    .union([z.literal('all'), z.array(z.string().min(1)).min(1)], {
      error: 'must be `all`, or a list of names: [web-1, web-2]',
    })
    .optional(),
  suite: z.strictObject({ file: absolutePath, password: secretRef }).optional(),
})
