// The schema of the keys that all target files share. It uses the stored field names: the file reader translates the
// current names and units to them, so messages must name the current keys.
import { z } from 'zod'
import { networkSchema } from '../../access/ports.ts'
import { machineOf, powerSchema } from '../../access/power/index.ts'
import { folder, shellCommand } from '../../access/power/own-command.ts'
import { secretRef } from '../../access/secrets.ts'
import { longestMs, tooLong } from '../../time/duration.ts'
import type { SshNode, Target } from '../target.ts'
import { selectivePattern } from './fields.ts'
import { hostKey, rootAccess, ssh, withRootLogin } from './ssh.ts'
import { limitKeys } from '../limit-names.ts'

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
  set: shellCommand.describe('Shifts the clock by `$HAYWIRE_OFFSET_S` seconds, such as `+600` or `-600`.'),
  unset: shellCommand.describe('Resets the clock. It must also work if the clock was never shifted.'),
  show: shellCommand.describe("Prints the service's time in seconds since 1970, or nothing if it is not running."),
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
    name: name.describe('The name that the cluster uses for the node.'),
    addresses: (byName ? addresses.optional() : addresses).describe(
      `The address on each network, by its name. \`${network}\` is the main network.`,
    ),
    ssh: ssh.describe('The login: a host as you give it to `ssh`, or its keys.'),
    console: z
      .strictObject({
        entry: shellCommand.optional().describe('The command that opens the console, if the login gives a shell.'),
        prompt: z.string().min(1).default(prompt).describe("The console's prompt."),
      })
      .prefault({})
      .describe("How to reach the product's console."),
    root: rootAccess.optional().meta({
      optionalKeys: ['host'],
      description: 'A root shell: `sudo`, or a login. On a generic cluster, `ssh` as root is enough.',
    }),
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
    .describe('The machines of the cluster.')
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

const ownCommand = z.union(
  [
    shellCommand,
    z.strictObject({
      here: shellCommand.meta({
        writtenAs: 'local',
        description: 'A command that runs on the Haywire host instead of the node.',
      }),
      folder,
    }),
  ],
  {
    error: 'must be a command for the node, or `{ local: … }` for a command that runs on this host',
  },
)

const upgrade = z
  .strictObject({
    command: ownCommand.describe('Installs the new version on one node.'),
    version: ownCommand.describe("Prints the node's version."),
    back: ownCommand.optional().meta({ writtenAs: 'rollback', description: 'Restores the previous version.' }),
    forGood: z.literal(true).optional().meta({
      writtenAs: 'irreversible',
      description: '`true` in place of `rollback`: the nodes keep the new version.',
    }),
  })
  .refine(
    ({ back, forGood }) => (back === undefined) === (forGood === true),
    'needs `rollback`, a command that restores the previous version, or `irreversible: true` to keep the new one',
  )

// Clients wait with timers, which fire at once if they are set to more than 24 days.
export const perSecond = z.number().min(0.00002, 'must be at least 0.00002, which is two a day')
export const mostPerSecond = 100

export const workload = z.strictObject({
  prefix: name.describe('The start of the name of everything that Haywire writes.'),
  perSecond: perSecond.max(mostPerSecond).describe('Writes per second. Below 1, write stalls cannot be measured.'),
  cleanUp: z.enum(['remove', 'keep']).describe('`remove` deletes the test data after each scenario; `keep` leaves it.'),
})

/** The fields of every target but `system` and `nodes`. */
const common = {
  name: name.describe("The cluster's name. You confirm each run with `--yes NAME`."),
  twin: z
    .boolean()
    .default(false)
    .describe('`true` for a cluster that `haywire lab up` started, which Haywire may break freely.'),
  simulator: z
    .boolean()
    .optional()
    .describe('`true` if the target only simulates the product. Every report then says so.'),
  mayLose: z
    .enum(['one node', 'the service'])
    .optional()
    .meta({
      writtenAs: 'blastRadius',
      keywords: { 'one node': 'single-node', 'the service': 'full-outage' },
      description: '`single-node` skips scenarios that break several nodes at once. Default: `full-outage`.',
    }),
  client: z
    .strictObject({
      ssh: rootAccess.describe('A root login to the machine.'),
      address: address.describe("The machine's IP address."),
    })
    .optional()
    .describe("A machine on the clients' network from which probes also run. It needs Python 3.6 and raw sockets."),
  power: powerSchema.optional().describe('The driver that switches the machines off and on.'),
  network: networkSchema
    .optional()
    .describe('Commands that disconnect a node at its switch port. They get `$HAYWIRE_NODE` and `$HAYWIRE_NETWORK`.'),
  databaseDisk: z
    .strictObject({
      path: absolutePath.describe('A directory on the file system.'),
      user: z
        .string()
        .regex(/^[a-z_][\w-]*$/, 'must be the name of a user')
        .default('root')
        .describe('A user who can write there.'),
      largestGiB: z
        .number()
        .positive()
        .default(16)
        .meta({ writtenAs: 'maxSize', unit: 'GiB', description: 'A larger file system is not filled.' }),
    })
    .optional()
    .describe('A file system that Haywire may fill or break, other than that of `/`, `/var`, `/var/log` or `/tmp`.'),
  dataDirectories: dataDirectories
    .optional()
    .describe('In a cluster folder or compose file: up to four directories whose unsynced writes a power loss drops.'),
  clocks: z
    .record(z.string(), serviceClock)
    .optional()
    .describe('By service, the commands that root runs to skew its clock.'),
  versionCommand: shellCommand
    .optional()
    .describe("Prints the product's version on a node, for the acceptance report."),
  ignoreFirewallRules: selectivePattern
    .optional()
    .describe('A regular expression for the firewall rules that may change during a scenario.'),
  upgrade: upgrade
    .optional()
    .describe('Commands for a rolling upgrade. Each runs on the node, unless it is `{ local: COMMAND }`.'),
  capabilities: z
    .strictObject({
      nft: z.boolean().default(false).describe('Allows nftables rules, for network partitions.'),
      iptables: z.boolean().default(false).describe('Allows iptables rules, for network partitions without nftables.'),
      recorder: z
        .boolean()
        .default(false)
        .describe("Allows a flight recorder, which keeps a node's state on its disk while it is partitioned."),
      sql: z.boolean().default(false).describe("Allows queries of the nodes' databases."),
      kernel: z
        .boolean()
        .optional()
        .describe('Allows kernel crashes and clock jumps in scenarios that you do not name.'),
    })
    .prefault({})
    .describe('What Haywire may use on the nodes.'),
  // The scenarios define which limits exist.
  bounds: z
    .record(z.string().regex(/(Ms|PerSecond|Mb)$/, 'unknown limit'), z.number().nonnegative().max(longestMs, tooLong))
    .default({})
    .meta({
      writtenAs: 'limits',
      knownKeys: limitKeys,
      description: 'The longest outage and other limits that the checks enforce. Each needs a unit.',
    }),
  // The system defines which labels and readings exist.
  words: z.record(z.string(), z.string().min(1)).optional().meta({
    writtenAs: 'labels',
    textKind: 'prose',
    description: "Texts that differ from the product's documentation. `target check --accept` adds them.",
  }),
  unwatched: z.record(z.string(), z.string()).optional().meta({
    writtenAs: 'notChecked',
    textKind: 'prose',
    description: 'Readings that fail even on the healthy cluster, each with the reason. No check uses them.',
  }),
  notApplicable: z
    .record(z.string(), z.string().trim().min(1, 'must give the reason'))
    .optional()
    .describe('The ids of checks that do not apply to this cluster, each with the reason.'),
  workload: workload.optional().describe('Allows Haywire to write test data.'),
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
