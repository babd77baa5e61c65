// The basic keys of a generic cluster's target file. Each feature has its own in the keys.ts of its folder.
import { z } from 'zod'
import { displayId } from '../../history/stored-ids.ts'
import { command, failurePattern, folder, listed, pattern } from '../../target/keys/fields.ts'
import { secretVariable } from '../../text/secrets-in-text.ts'
import { namesSecret } from '../../host/kubernetes-secrets.ts'
import { maybeSecret } from './endpoint-schema.ts'
import { source } from '../../target/keys/source.ts'

export const guaranteeNames = [
  'no-automatic-failback',
  'minority-holds-nothing',
  'last-node-serves',
  'lost-nodes-are-told',
  'no-record-stored-twice',
  'records-keep-their-order',
  'login-survives',
  'connections-survive',
  'no-stale-reads',
  'reads-are-durable',
  'linearizable',
  'fencing',
  'always-fences',
  'quorum-shrinks',
  'two-way-replication',
] as const

export const guarantee = z
  .enum(guaranteeNames)
  .meta({ keywords: Object.fromEntries(guaranteeNames.map(id => [id, displayId('check', id)])) })

const services = z
  .array(
    z
      .string()
      .regex(
        /^(?:[\w@:.-]+(?:\|[\w@:.-]+)*|(?:\/[\w@:.+-]+)+)$/,
        'must be a systemd unit, a process name, or the path of a program',
      ),
  )
  .min(1, 'needs at least one name')

const env = z.record(z.string(), maybeSecret).superRefine((variables, context) => {
  for (const [name, value] of Object.entries(variables)) {
    const wrong = (message: string): void => context.addIssue({ code: 'custom', path: [name], message })
    if (!/^(?!HAYWIRE_)[a-z_]\w*$/i.test(name)) wrong('must be the name of a variable, and not begin with HAYWIRE_')
    else if (typeof value === 'string' && secretVariable.test(name) && !namesSecret(value))
      wrong('is a secret: refer to it as env:NAME or file:/path')
  }
})

const logPath = z.string().regex(/^\/[\w./@*-]*$/, 'must be an absolute path of letters, digits, dots, dashes, @ and *')

export const logs = z.strictObject({
  units: z
    .array(z.string().min(1))
    .default([])
    .meta({ textKind: 'name', description: 'The systemd units whose journals are read.' }),
  files: z.array(logPath).default([]).describe('The paths of the log files. `*` matches any part of a name.'),
  optional: z
    .array(z.enum(['units', 'files']))
    .optional()
    .describe('The lists whose entries need not exist. Default: those that a preset gives.'),
  badNews: failurePattern.meta({
    writtenAs: 'failOn',
    description: 'A regular expression. A log line that matches it fails the run.',
  }),
})

export const onNodesKeys = {
  env: env.optional().meta({
    textKind: 'pattern',
    description: 'Variables for every command on a node. Each is a text, or a reference to a secret.',
  }),
  holds: source
    .optional()
    .meta({ writtenAs: 'isPrimary', description: 'Succeeds on the primary, and fails on the other nodes.' }),
  whole: source
    .optional()
    .meta({ writtenAs: 'healthCheck', description: 'Succeeds if this node and the cluster are both healthy.' }),
  stop: source.optional().describe("Stops the node's cluster services gracefully."),
  start: source.optional().describe("Starts the node's cluster services again."),
  afterBoot: source.optional().describe('Runs after each boot of the node, if the cluster does not start by itself.'),
  reboot: source.optional().describe('Reboots the node in an orderly way. Default: `reboot` in its root shell.'),
  uptime: source.optional().describe('Gives the time since the boot, to prove the reboot of a node without a shell.'),
  readContent: command.optional().describe("Like `clientCommands.readContent`, but reads the node's own copy."),
  services: z
    .union([services, z.string().transform(listed).pipe(services)], { error: 'must be names: [ web, database ]' })
    .optional()
    .meta({
      textKind: 'name',
      description: 'Systemd units, process names or program paths that Haywire may kill or freeze.',
    }),
}

export const clientCommandKeys = {
  env: env.optional().meta({
    textKind: 'pattern',
    description: 'Variables for every client command. Each is a text, or a reference to a secret.',
  }),
  inImage: z
    .boolean()
    .optional()
    .describe('Runs these commands and those of endpoints in the image of a container or pod. Default: only for pods.'),
  once: command.optional().meta({
    writtenAs: 'setup',
    description: 'Runs before the first write of each scenario, for example to create a table.',
  }),
  write: command
    .optional()
    .describe(
      'Writes the record `$HAYWIRE_NAME` with the text `$HAYWIRE_CONTENT`, and exits 0 once it is acknowledged.',
    ),
  writeEach: command
    .optional()
    .describe('Stays connected, writes each input line `NAME TEXT`, and prints the name once it is acknowledged.'),
  refused: pattern
    .optional()
    .describe('A regular expression. If `write` fails and prints this, the record was definitely not written.'),
  read: command.optional().describe('Prints the names of all records with the prefix.'),
  readContent: command
    .optional()
    .describe('Prints a line for each record with the prefix: its name, a space or tab, and its text.'),
  longestContent: z.int().min(32).max(100_000).optional().meta({
    writtenAs: 'maxContentLength',
    description: "The most characters that a record's text may have. Default: 2000.",
  }),
  remove: command
    .optional()
    .describe('Deletes all records with the prefix, or one at a time if it uses `$HAYWIRE_NAME`.'),
  logIn: command.optional().describe('Logs in and prints a token.'),
  useLogin: command.optional().describe('Exits 0 if the token in `$HAYWIRE_LOGIN` works.'),
  logOut: command.optional().describe('Ends the session of `$HAYWIRE_LOGIN`.'),
  loginEnded: pattern
    .optional()
    .describe('A regular expression. If `useLogin` fails and prints this, the session has ended cleanly.'),
  folder,
}
