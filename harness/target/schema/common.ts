// Builds a target file's schema from nodes and keys. It uses the stored field names: the file reader translates the
// current names and units to them, so messages must name the current keys.
import { z } from 'zod'
import { networkSchema } from '../../access/ports.ts'
import { switchedFor, powerSchema } from '../../access/power/index.ts'
import { shellCommand, name } from '../keys/fields.ts'
import { secretRef } from '../../access/secrets.ts'
import type { Target, TargetNode } from '../target.ts'
import { hostKey, rootAccess, ssh, withRootLogin } from './ssh.ts'
import { commonKeys, identityKeys } from '../keys/common.ts'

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

type Node = TargetNode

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
    ...(ssh ? [{ node: name, ssh, entry, called: `ssh of ${name}`, path: [index, 'ssh', 'host'] }] : []),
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

/** The keys that reach other machines than the nodes. */
const accessKeys = {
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
}

/**
 * The schema of a whole target file; unknown keys are errors. `roams` is the path of the virtual IP address, or empty
 * if there is none. `own` holds the keys that the system adds.
 */
export function targetSchema<T extends Target>(roams: string[], own: z.core.$ZodLooseShape): z.ZodType<T> {
  return z.strictObject({ ...identityKeys, ...accessKeys, ...commonKeys, ...own }).superRefine((parsed, context) => {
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
    const switched = nodes.flatMap(({ name }) => switchedFor(power, name).map(machine => ({ name, machine })))
    for (const [first, second, machine] of alike(switched, one => one.machine))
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
