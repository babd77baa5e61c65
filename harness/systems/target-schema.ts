// What target files of every system have in common, as schemas; each system adds its own part.
import { z } from 'zod'
import { networkSchema } from '../access/ports.ts'
import { machineOf, powerSchema } from '../access/power/index.ts'
import { folder } from '../access/power/own-command.ts'
import { secretRef } from '../access/secrets.ts'
import { longestMs, tooLong } from '../duration.ts'
import type { Target, TargetNode } from '../target.ts'

export { secretRef }
export const address = z.union([z.ipv4(), z.ipv6()], { error: 'must be an IP address' })
export const absolutePath = z
  .string()
  .regex(/^\/[\w./-]*$/, 'must be an absolute path of letters, digits, dots, dashes')
export const name = z.string().regex(/^[a-zA-Z0-9][a-zA-Z0-9._-]*$/, 'must be a name of letters, digits, dots, dashes')

export const hostKey = z
  .string()
  // A whole line of known_hosts has the host's name in front.
  .overwrite(text => text.trim().replace(/^\S+\s+(?=(?:ssh|ecdsa|sk)-\S+\s)/, ''))
  .regex(/^(ssh-|ecdsa-|sk-)\S+\s+[A-Za-z0-9+/=]+/, 'must be a host key as in known_hosts: ssh-ed25519 AAAA…')
  .refine(text => /^(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d+)\s/.test(text), {
    error: ({ input }) =>
      `a host key of the type ${String(input).split(/\s/)[0]} cannot be checked: give another of the node's; ssh-keyscan HOST shows them`,
  })

export const ssh = z
  .strictObject({
    host: z.string().min(1),
    port: z.int().min(1).max(65535).default(22),
    user: z.string().min(1),
    hostKey,
    privateKey: secretRef.optional(),
    passphrase: secretRef.optional(),
    agent: z.literal(true).optional(),
    password: secretRef.optional(),
  })
  .refine(
    ({ privateKey, agent, password }) => privateKey !== undefined || agent || password !== undefined,
    'needs a privateKey or a password, or `agent: true`',
  )

const rootAccess = ssh.safeExtend({ sudo: z.literal(true).optional() })

export const serviceClock = z.strictObject({
  set: z.string().min(1),
  unset: z.string().min(1),
  show: z.string().min(1),
})

/**
 * The nodes of a cluster: how many it may have, the prompt of their console where the file does not say it, and the
 * network on which each has to have an address.
 */
export function nodes({
  count,
  prompt,
  network = 'public',
}: {
  count: { min: number; max: number; else: string }
  prompt: string
  network?: string
}) {
  const node = z.strictObject({
    name,
    addresses: z
      .record(z.string().toLowerCase(), address)
      .refine(addresses => network in addresses, `needs at least the address on the network "${network}"`),
    ssh,
    console: z
      .strictObject({ entry: z.string().min(1).optional(), prompt: z.string().min(1).default(prompt) })
      .prefault({}),
    root: rootAccess.optional(),
  })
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
      for (const [first, second] of alike(nodes.flatMap(loginsOf), login => doorOf(login, known)))
        if (first.node !== second.node)
          context.addIssue({
            code: 'custom',
            path: second.path,
            message: `${first.called} and ${second.called} lead to the same machine, ${second.ssh.host} port ${second.ssh.port}`,
          })
    })
}

type Node = Pick<TargetNode, 'name' | 'addresses' | 'ssh' | 'console' | 'root'>

/** Those that have the same key, each with the first that has it: mostly a line that was copied and not changed. */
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
 * To which machine a login leads. At a node's own address that is the node; elsewhere it may be a jump host, which
 * tells by the user, the key or the command which node is meant.
 */
function doorOf({ ssh, entry = '' }: ReturnType<typeof loginsOf>[number], known: ReadonlySet<string>): string {
  const { host, port, hostKey: _, ...who } = ssh
  return JSON.stringify([host, port, entry, ...(known.has(host) ? [] : [who])])
}

const ownCommand = z.union([z.string().min(1), z.strictObject({ here: z.string().min(1), folder })], {
  error: 'must be a command for the node, or `{ local: … }` with one for this host',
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

/** The fields of every target but `system` and `nodes`. */
const common = {
  name,
  twin: z.boolean().default(false),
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
  clocks: z.record(z.string(), serviceClock).optional(),
  upgrade: upgrade.optional(),
  capabilities: z
    .strictObject({
      nft: z.boolean().default(false),
      iptables: z.boolean().default(false),
      recorder: z.boolean().default(false),
      sql: z.boolean().default(false),
    })
    .prefault({}),
  // Which bounds there are, the scenarios know.
  bounds: z
    .record(z.string().regex(/(Ms|PerSecond|Mb)$/, 'unknown limit'), z.number().nonnegative().max(longestMs, tooLong))
    .default({}),
  // Which there are, the system knows.
  words: z.record(z.string(), z.string().min(1)).optional(),
  unwatched: z.record(z.string(), z.string()).optional(),
  workload: z
    .strictObject({
      prefix: name,
      // Clients wait by timers, which end at once what is longer than 24 days.
      perSecond: z.number().min(0.00002, 'must be at least 0.00002, which is two a day').max(100),
      cleanUp: z.enum(['remove', 'keep']),
    })
    .optional(),
}

/**
 * A whole target file; unknown keys are errors. `roams` is the path of the address that is on whichever node holds the
 * service, empty where there is none; `own` is what the system adds.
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
        message: `${roaming as string} is the address of ${owner.name}; wanted is the one that moves from node to node`,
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
        message: `${first.name} and ${second.name} have the same ${machine}: to switch one would switch the other`,
      })
  }) as unknown as z.ZodType<T>
}
