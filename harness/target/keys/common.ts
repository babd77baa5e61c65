// The keys that all target files share, except those that reach machines. `Target` gets their types from here.
import { z } from 'zod'
import { longestMs, tooLong } from '../../time/duration.ts'
import { limitKeys } from '../limit-names.ts'
import { absolutePath, fingerprint, folder, name, selectivePattern, shellCommand, type ValuesOf } from './fields.ts'
import { ownReading } from './readings.ts'
import { source } from './source.ts'

export const serviceClock = z.strictObject({
  set: shellCommand.describe('Shifts the clock by `$HAYWIRE_OFFSET_S` seconds, such as `+600` or `-600`.'),
  unset: shellCommand.describe('Resets the clock. It must also work if the clock was never shifted.'),
  show: shellCommand.describe("Prints the service's time in seconds since 1970, or nothing if it is not running."),
})

export const dataDirectory = absolutePath.regex(
  /^(?:\/(?!\.\.?(?:\/|$))[^/]+)+$/,
  'must be a directory below /, without a final slash',
)

const dataDirectories = z
  .array(dataDirectory)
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
        description: 'A command that runs on the test host instead of the node.',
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

const limits = z.record(
  z.string().regex(/(Ms|PerSecond|Mb)$/, 'unknown limit'),
  z.number().nonnegative().max(longestMs, tooLong),
)

/** What the cluster is. A stored target begins with these. */
export const identityKeys = {
  name: name.describe("The cluster's name. You confirm each run with `--yes NAME`."),
  // The file reader merges the preset in, so a stored target never has this key.
  extends: z
    .union([z.string(), z.array(z.string())])
    .optional()
    .meta({
      textKind: 'name',
      description:
        'The preset that describes the software: its name, a path relative to this file, or a list of these.',
    }),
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
      description:
        'Whether several nodes may break at once: `full-outage` or `single-node`. Default: only in scenarios that you name.',
    }),
}

export const commonKeys = {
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
  trustedCertificates: z
    .array(fingerprint)
    .optional()
    .describe('The SHA-256 fingerprints of server certificates to trust, whatever their issuer, names and dates.'),
  versionCommand: source.optional().describe("Prints the product's version on a node, for the acceptance report."),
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
  bounds: limits.default({}).meta({
    writtenAs: 'limits',
    knownKeys: limitKeys,
    description: 'The longest outage and other limits that the checks enforce. Each needs a unit.',
  }),
  presetLimits: limits.optional().meta({
    knownKeys: limitKeys,
    description: "Written by `target show` and `lab up`: a limit is a preset's while `limits` has the same value.",
  }),
  storesData: z
    .literal(true)
    .optional()
    .describe('If `true`, results say when replication is not checked. A preset with a client sets it.'),
  // The system defines which labels and readings exist.
  words: z.record(z.string(), z.string().min(1)).optional().meta({
    writtenAs: 'labels',
    textKind: 'prose',
    description: "Texts that differ from the product's documentation. `target check --accept` adds them.",
  }),
  readings: z
    .record(z.string(), ownReading)
    .optional()
    .describe('On a built-in product: sources that replace what Haywire reads, by the name of the reading or fact.'),
  unwatched: z.record(z.string(), z.string()).optional().meta({
    writtenAs: 'notChecked',
    textKind: 'prose',
    description: 'Readings that fail even on the healthy cluster, each with the reason. No check uses them.',
  }),
  notApplicable: z
    .record(z.string(), z.string().trim().min(1, 'must give the reason'))
    .optional()
    .describe(
      'The ids of checks that do not apply, `durability`, or `service/NAME` for a service, each with the reason.',
    ),
  workload: workload.optional().describe('Allows Haywire to write test data.'),
}

export type CommonKeys = ValuesOf<typeof identityKeys & typeof commonKeys>
