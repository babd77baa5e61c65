// The schema of the keys that all target files share. It uses the stored field names: the file reader translates the
// current names and units to them, so messages must name the current keys.
import { z } from 'zod'
import { networkSchema } from '../../access/ports.ts'
import { machineOf, powerSchema } from '../../access/power/index.ts'
import { folder } from '../../access/power/own-command.ts'
import { secretRef } from '../../access/secrets.ts'
import { longestMs, tooLong } from '../../time/duration.ts'
import type { SshNode, Target } from '../target.ts'
import { selectivePattern } from './fields.ts'
import { hostKey, rootAccess, ssh, withRootLogin } from './ssh.ts'

export { hostKey, secretRef, ssh }
export const address = z.union([z.ipv4(), z.ipv6()], { error: 'must be an IP address' })
// The last part has a letter, so a mistyped address is no host name.
const addressOrName = z.union(
  [
    z.ipv4(),
    z.ipv6(),
    z.string().regex(/^(?:\w[\w-]*\.)*(?=[\w-]*[a-zA-Z])\w[\w-]*\.?$/, 'must be an IP address or a host name'),
  ],
  {
    error: 'must be an IP address or a host name',
  },
)
export const absolutePath = z
  .string()
  .regex(/^\/[\w./-]*$/, 'must be an absolute path of letters, digits, dots, dashes')
export const name = z.string().regex(/^[a-zA-Z0-9][a-zA-Z0-9._-]*$/, 'must be a name of letters, digits, dots, dashes')

export const serviceClock = z.strictObject({
  set: z.string().min(1),
  unset: z.string().min(1),
  show: z.string().min(1),
})

/**
 * The schema of `nodes`, given how many the cluster may have, the default console prompt, and the network on which
 * each node needs an address. `own` holds the keys that the system adds to a node. With `byName`, an address may be a
 * host name, or be omitted.
 */
export function nodes({
  count,
  prompt,
  network = 'public',
  own = {},
  byName = false,
}: {
  count: { min: number; max: number; else: string }
  prompt: string
  network?: string
  own?: object
  byName?: boolean
}) {
  const addresses = z
    .record(z.string().toLowerCase(), byName ? addressOrName : address)
    .refine(addresses => network in addresses, `needs an address on the network "${network}"`)
  const keys = z.strictObject({
    name,
    addresses: byName ? addresses.optional() : addresses,
    ssh,
    console: z
      .strictObject({ entry: z.string().min(1).optional(), prompt: z.string().min(1).default(prompt) })
      .prefault({}),
    root: rootAccess.optional(),
    ...own,
  })
  // Not a transform: that is skipped after a mistake, but the rules below still run.
  const node = z.preprocess(
    withRootLogin,
    keys.overwrite(node =>
      node.addresses ? node : { ...node, addresses: { [network]: node.name }, discoverAddress: true },
    ),
  ) as unknown as z.ZodType<Node>
  return z
    .array(node)
    .min(count.min, count.else)
    .max(count.max, count.else)
    .refine(nodes => new Set(nodes.map(({ name }) => name)).size === nodes.length, 'two nodes have the same name')
    .superRefine((nodes, context) => {
      for (const [first, second, address] of alike(nodes.flatMap(addressesOf), ({ address }) => address))
        context.addIssue({
          code: 'custom',
          path: second.path,
          message: `${first.called} and ${second.called} have the same address, ${address}`,
        })
      const known = new Set(nodes.flatMap(({ addresses }) => Object.values(addresses)))
      for (const [first, second] of alike(nodes.flatMap(loginsOf), login => endpointOf(login, known)))
        if (first.node !== second.node)
          context.addIssue({
            code: 'custom',
            path: second.path,
            message:
              `${first.called} and ${second.called} lead to the same machine, ` +
              `${second.ssh.host} port ${second.ssh.port}`,
          })
    })
}

type Node = Pick<SshNode, 'name' | 'addresses' | 'ssh' | 'console' | 'root'>

/** Each duplicate, with the first item that has the same key. The usual cause is a line copied and not edited. */
function alike<T>(all: readonly T[], keyOf: (one: T) => string | undefined): [T, T, string][] {
  const firsts = new Map<string, T>()
  return all.flatMap((one): [T, T, string][] => {
    const key = keyOf(one)
    if (key === undefined) return []
    const first = firsts.get(key)
    if (first !== undefined) return [[first, one, key]]
    firsts.set(key, one)
    return []
  })
}

function addressesOf({ name, addresses }: Node, index: number) {
  return Object.entries(addresses).map(([network, address]) => ({
    address,
    called: `${name} (${network})`,
    path: [index, 'addresses', network],
  }))
}

function loginsOf({ name, ssh, root, console: { entry } }: Node, index: number) {
  return [
    { node: name, ssh, entry, called: `ssh of ${name}`, path: [index, 'ssh', 'host'] },
    ...(root ? [{ node: name, ssh: root, entry: '', called: `root of ${name}`, path: [index, 'root', 'host'] }] : []),
  ]
}

/**
 * Identifies the machine that a login reaches. A node's own address identifies that node. Any other address may be a
 * jump host, which picks the node by user, key or command.
 */
function endpointOf({ ssh, entry = '' }: ReturnType<typeof loginsOf>[number], known: ReadonlySet<string>): string {
  const { host, port, hostKey: _, ...who } = ssh
  return JSON.stringify([host, port, entry, ...(known.has(host) ? [] : [who])])
}

const dataDirectories = z
  .array(absolutePath.regex(/^(?:\/(?!\.\.?(?:\/|$))[^/]+)+$/, 'must be a directory below /, without a final slash'))
  .min(1, 'needs at least one directory')
  .max(4, 'may have at most 4 directories')
  .refine(
    all => all.every(one => all.filter(other => `${one}/`.startsWith(`${other}/`)).length === 1),
    'one directory is inside another, or is named twice',
  )

const ownCommand = z.union([z.string().min(1), z.strictObject({ here: z.string().min(1), folder })], {
  error: 'must be a command for the node, or `{ local: … }` for a command that runs on this host',
})

const upgrade = z
  .strictObject({
    command: ownCommand,
    version: ownCommand,
    back: ownCommand.optional(),
    forGood: z.literal(true).optional(),
  })
  .refine(
    ({ back, forGood }) => (back === undefined) === (forGood === true),
    'needs `rollback`, a command that restores the previous version, or `irreversible: true` to keep the new one',
  )

// Clients wait with timers, which fire at once if they are set to more than 24 days.
export const perSecond = z.number().min(0.00002, 'must be at least 0.00002, which is two a day')
export const mostPerSecond = 100

export const workload = z.strictObject({
  prefix: name,
  perSecond: perSecond.max(mostPerSecond),
  cleanUp: z.enum(['remove', 'keep']),
})

/** The fields of every target but `system` and `nodes`. */
const common = {
  name,
  twin: z.boolean().default(false),
  simulator: z.boolean().optional(),
  mayLose: z.enum(['one node', 'the service']).optional(),
  client: z.strictObject({ ssh: rootAccess, address }).optional(),
  power: powerSchema.optional(),
  network: networkSchema.optional(),
  databaseDisk: z
    .strictObject({
      path: absolutePath,
      user: z
        .string()
        .regex(/^[a-z_][\w-]*$/, 'must be the name of a user')
        .default('root'),
      largestGiB: z.number().positive().default(16),
    })
    .optional(),
  dataDirectories: dataDirectories.optional(),
  clocks: z.record(z.string(), serviceClock).optional(),
  versionCommand: z.string().min(1).optional(),
  ignoreFirewallRules: selectivePattern.optional(),
  upgrade: upgrade.optional(),
  capabilities: z
    .strictObject({
      nft: z.boolean().default(false),
      iptables: z.boolean().default(false),
      recorder: z.boolean().default(false),
      sql: z.boolean().default(false),
      kernel: z.boolean().optional(),
    })
    .prefault({}),
  // The scenarios define which limits exist.
  bounds: z
    .record(z.string().regex(/(Ms|PerSecond|Mb)$/, 'unknown limit'), z.number().nonnegative().max(longestMs, tooLong))
    .default({}),
  // The system defines which labels and readings exist.
  words: z.record(z.string(), z.string().min(1)).optional(),
  unwatched: z.record(z.string(), z.string()).optional(),
  notApplicable: z.record(z.string(), z.string().trim().min(1, 'must give the reason')).optional(),
  workload: workload.optional(),
}

/**
 * The schema of a whole target file; unknown keys are errors. `roams` is the path of the virtual IP address, or empty
 * if there is none. `own` holds the keys that the system adds.
 */
export function targetSchema<T extends Target>(roams: string[], own: z.core.$ZodLooseShape): z.ZodType<T> {
  return z.strictObject({ ...common, ...own }).superRefine((parsed, context) => {
    const target = parsed as unknown as Target
    const { nodes, power } = target
    const roaming = roams.reduce<unknown>((part, key) => (part as Record<string, unknown>)[key], target)
    const owner = nodes.find(({ addresses }) => Object.values(addresses).includes(roaming as string))
    if (owner && roams.length > 0)
      context.addIssue({
        code: 'custom',
        path: roams,
        message:
          `${roaming as string} is the address of ${owner.name}; ` + `expected the virtual IP that moves between nodes`,
      })
    if (!power) return
    for (const [first, second, machine] of alike(nodes, ({ name }) => machineOf(power, name)))
      context.addIssue({
        code: 'custom',
        path: [
          'power',
          Object.keys(power).find(key => Object.hasOwn(Object(power[key]), second.name)) ?? '',
          second.name,
        ],
        message:
          `${first.name} and ${second.name} have the same ${machine}, ` +
          `so powering off one would power off the other`,
      })
  }) as unknown as z.ZodType<T>
}
