// The schema of an SSM On-Prem target file.
import { z } from 'zod'
import { folder, shellCommand, absolutePath, name, type ValuesOf } from '../../target/keys/fields.ts'
import { address, nodes, secretRef, ssh, targetSchema } from '../../target/schema/common.ts'
import { serviceClock } from '../../target/keys/common.ts'
import type { Target } from '../../target/target.ts'

const product = z.strictObject({
  name: name.describe('The name of the product instance.'),
  kind: z.enum(['prime', 'cucm']).describe('The product that it simulates.'),
  licences: z
    .record(z.string(), z.int().nonnegative())
    .describe('How many of each licence it uses when it is registered.'),
  ssh: ssh.describe('The login to its console.'),
  url: z.url({ protocol: /^https$/ }).describe('The URL of its GUI.'),
})

const ownProduct = z
  .strictObject({
    name: z.string().min(1).describe('Its name in Product Instances.'),
    token: secretRef
      .optional()
      .describe('A registration token, used only if the product is not registered, as `env:NAME` or `file:/path`.'),
    ssh: ssh.optional().describe("The login to the product's console."),
    commands: z
      .strictObject({
        status: shellCommand.describe("Prints the product's licence status."),
        renew: shellCommand.describe("Renews the product's authorization."),
        register: shellCommand.optional().describe('Registers the product. Required with `token`.'),
        deregister: shellCommand.optional().describe('Deregisters the product. Required with `token`.'),
        workingDirectory: folder,
      })
      .optional()
      .describe('In place of `ssh`: commands on the test host that control the product.'),
  })
  .refine(({ ssh, commands }) => (ssh === undefined) !== (commands === undefined), 'needs either `ssh` or `commands`')
  .refine(
    ({ token, commands }) => !token || !commands || (commands.register && commands.deregister),
    'with a `token`, `commands` needs `register` and `deregister`',
  )

type ProductKeys = z.output<typeof ownProduct>

/** The rules above leave exactly one way to control the product. */
type ControlledProduct = Omit<ProductKeys, 'ssh' | 'commands'> &
  (Required<Pick<ProductKeys, 'ssh'>> | { commands: Partial<ProductKeys['commands']> & { workingDirectory: string } })

const licensing = z.strictObject({
  account: z.string().min(1).describe('An existing local account.'),
  ciscoLogin: z
    .union(
      [
        z.literal('ask'),
        z.strictObject({
          username: z.string().min(1).meta({ textKind: 'name', description: 'The Cisco user.' }),
          password: secretRef.describe('The Cisco password, as `env:NAME` or `file:/path`.'),
        }),
      ],
      {
        error: 'must be `ask`, or have a `username` and a `password` that refers to a secret as env:NAME or file:/path',
      },
    )
    .optional()
    .describe('The Cisco login with which Haywire may synchronize the account, or `ask` to have the operator do it.'),
  product: (ownProduct as z.ZodType<ControlledProduct>)
    .optional()
    .describe('A product instance of yours, whose transport already points to the VIP.'),
})

const keys = {
  vip: address.describe('The virtual IP address that clients use.'),
  gui: z
    .strictObject({
      url: z.url({ protocol: /^https$/ }).describe('Its URL, whose host must match the certificate.'),
      username: z.string().min(1).meta({ textKind: 'name', description: "An administrator's user name." }),
      password: secretRef.describe("That user's password, as `env:NAME` or `file:/path`."),
      ca: secretRef
        .optional()
        .describe('The CA certificate, if this host does not trust the issuer, as `env:NAME` or `file:/path`.'),
    })
    .describe('The web interface and its login.'),
  surroundings: z
    .strictObject({
      fqdn: z.string().min(1).meta({ textKind: 'name', description: 'The DNS name at which products reach the VIP.' }),
      licensingCa: secretRef.describe('The CA certificate that products trust, as `env:NAME` or `file:/path`.'),
      central: z
        .strictObject({ ssh: ssh.describe('The login to it.'), address: address.describe('Its IP address.') })
        .describe('The simulated Cisco Software Central.'),
      products: z.array(product).describe('The simulated products, in the order of their registration.'),
    })
    .optional()
    .meta({
      writtenAs: 'relatedSystems',
      description: 'Only on a twin: the simulated Cisco Software Central and products.',
    }),
  licensing: licensing.optional().describe('The account and product with which Haywire tests licence sync.'),
  databaseLog: absolutePath
    .optional()
    .describe("The path of PostgreSQL's log. Default: `/var/log/postgresql/ssm.log`."),
  api: z
    .strictObject({
      account: z
        .string()
        .min(1)
        .default('Default')
        .describe('The account in which the workload creates virtual accounts.'),
      client: z
        .strictObject({
          id: secretRef.describe("The client's id, as `env:NAME` or `file:/path`."),
          secret: secretRef.describe("The client's secret, as `env:NAME` or `file:/path`."),
        })
        .optional()
        .describe("A client from the API Toolkit page. Without one, only the user's name and password are sent."),
    })
    .optional()
    .describe('How the workload uses the REST API.'),
}

export interface SsmTarget extends Target, ValuesOf<typeof keys> {}

export const ssmTargetSchema = targetSchema<SsmTarget>(['vip'], {
  system: z.literal('ssm').describe('`ssm` is Cisco Smart Software Manager On-Prem.'),
  nodes: nodes({ count: { min: 2, max: 2, else: 'an SSM On-Prem cluster has exactly two nodes' }, prompt: '>>' }),
  ...keys,
  clocks: z
    .strictObject({
      'ssm-web': serviceClock.describe('The clock of the web application.'),
      'ssm-guard': serviceClock.describe('The clock of the daemon that decides which server is active.'),
    })
    .optional()
    .describe('The commands that root runs to skew the clock of each service.'),
}).refine(({ licensing, surroundings }) => !licensing || !surroundings, {
  path: ['licensing'],
  error: 'cannot be combined with `relatedSystems`, which bring their own accounts and products',
})
