// The schema of a target file for ZStack's management-node HA.
import { z } from 'zod'
import { absolutePath, type ValuesOf } from '../../target/keys/fields.ts'
import { address, nodes, secretRef, ssh, targetSchema } from '../../target/schema/common.ts'
import type { Target } from '../../target/target.ts'
import { pairAdvice } from './pair-advice.ts'

const threeOrFive = 'management-node HA has three or five nodes'

const webUrl = z.url({ protocol: /^https?$/ })

const keys = {
  managementVm: z
    .strictObject({
      address: address.describe('The IP address that the VM has now.'),
      ui: webUrl.describe('The URL of the web UI, without a path.'),
      api: webUrl.describe('The URL of the API, without a path.'),
      username: z
        .string()
        .min(1)
        .default('admin')
        .meta({ textKind: 'name', description: 'The user of the web UI and the API.' }),
      password: secretRef.describe("That user's password, as `env:NAME` or `file:/path`."),
      ssh: ssh.optional().describe('A root login to the VM.'),
      addressPerNode: z
        .boolean()
        .optional()
        .describe("`true` if the VM's address depends on the node that it starts on."),
    })
    .describe('The management VM, which runs on one of the nodes.'),
  businessVms: z
    .union([z.literal('all'), z.array(z.string().min(1)).min(1)], {
      error: 'must be `all`, or a list of names: [web-1, web-2]',
    })
    .optional()
    .meta({
      textKind: 'name',
      description: 'The names of the business VMs that Haywire may stop, migrate and start, or `all`.',
    }),
  suite: z
    .strictObject({
      file: absolutePath.describe("The installer's path on each node."),
      password: secretRef.describe("The nodes' root password, as `env:NAME` or `file:/path`."),
    })
    .optional()
    .describe('Allows Haywire to install the HA suite.'),
}

export interface ZstackTarget extends Target, ValuesOf<typeof keys> {}

export const zstackTargetSchema = targetSchema<ZstackTarget>(['managementVm', 'address'], {
  system: z.literal('zstack').describe("`zstack` is ZStack's management-node HA."),
  nodes: nodes({
    count: { min: 2, max: 5, else: threeOrFive },
    prompt: '#',
    network: 'management',
  })
    .refine(({ length }) => length !== 4, threeOrFive)
    // Also after other mistakes, which a pair's owner need not correct.
    .refine(({ length }) => length !== 2, {
      error: `${threeOrFive}. ${pairAdvice}`,
      when: ({ value }) => Array.isArray(value),
    })
    .meta({ minItems: 3 }),
  ...keys,
})
