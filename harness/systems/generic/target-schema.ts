// The schema of a generic cluster's target file. Of its own keys, only `endpoints` is required.
import { z } from 'zod'
import { folder } from '../../access/power/own-command.ts'
import { absolutePath, name, nodes, targetSchema } from '../../target/schema/common.ts'
import { containerKeys, requireComposeForServices } from './container-schema.ts'
import { jumpHostOf } from './endpoint-route.ts'
import { endpointsSchema, maybeSecret } from './endpoint-schema.ts'
import { features, merged } from './features.ts'
import { command, failurePattern, listed, pattern } from '../../target/schema/fields.ts'
import { guaranteeNames, removesOne, type DescribedTarget } from './target.ts'
import { withFirstService } from './topology/schema.ts'
import { secretVariable } from '../../text/secrets-in-text.ts'
import { displayId } from '../../history/stored-ids.ts'

const services = z
  .array(
    z
      .string()
      .regex(/^(?:[\w@:.-]+|(?:\/[\w@:.+-]+)+)$/, 'must be a systemd unit, a process name, or the path of a program'),
  )
  .min(1, 'needs at least one name')

/** Keys of `clientCommands`, each with the key that it depends on. */
const dependentKeys = [
  ['readContent', 'read'],
  ['longestContent', 'readContent'],
  ['logIn', 'useLogin'],
  ['useLogin', 'logIn'],
  ['logOut', 'logIn'],
  ['loginEnded', 'logIn'],
] as const

const nodeKeys = {
  role: z
    .literal('witness', 'must be `witness`; other nodes need no role')
    .optional()
    .describe('`witness` if the node votes, but never serves and has no data.'),
  site: name.optional().describe("The node's data center, room or rack."),
}

const env = z.record(z.string(), maybeSecret).superRefine((variables, context) => {
  for (const [name, value] of Object.entries(variables)) {
    const wrong = (message: string): void => context.addIssue({ code: 'custom', path: [name], message })
    if (!/^(?!HAYWIRE_)[a-z_]\w*$/i.test(name)) wrong('must be the name of a variable, and not begin with HAYWIRE_')
    else if (typeof value === 'string' && secretVariable.test(name))
      wrong('is a secret: refer to it as env:NAME or file:/path')
  }
})

const guarantee = z
  .enum(guaranteeNames)
  .meta({ keywords: Object.fromEntries(guaranteeNames.map(id => [id, displayId('check', id)])) })

const logs = z.strictObject({
  units: z
    .array(z.string().min(1))
    .default([])
    .meta({ textKind: 'name', description: 'The systemd units whose journals are read.' }),
  files: z.array(absolutePath).default([]).describe('The paths of the log files.'),
  badNews: failurePattern.meta({
    writtenAs: 'failOn',
    description: 'A regular expression. A log line that matches it fails the run.',
  }),
})

export const describedTargetSchema = schemaWith(
  {
    nodes: nodes({
      count: { min: 1, max: 99, else: 'a cluster has at least one node and at most 99' },
      prompt: '$',
      byName: true,
      own: nodeKeys,
    }).transform(all =>
      // A login as root is also a root shell.
      all.map(node => (node.root || node.ssh.user !== 'root' ? node : { ...node, root: node.ssh })),
    ),
  },
  logs.refine(({ units, files }) => units.length + files.length > 0, 'needs systemd `units`, or `files`'),
)

/** For nodes that are containers. Their output is always among their logs. */
export const containerTargetSchema = schemaWith(
  containerKeys(nodeKeys),
  logs.refine(({ units }) => units.length === 0, 'a container has no systemd `units`'),
)
  .superRefine(requireComposeForServices)
  .overwrite(target => ({ ...target, power: { driver: 'engine', socket: '', containers: {}, sidecars: true } }))

function schemaWith(machines: z.core.$ZodLooseShape, logsSchema: z.ZodType): z.ZodType<DescribedTarget> {
  return targetSchema<DescribedTarget>([], {
    system: z.literal('described').meta({
      keywords: { described: displayId('system', 'described') },
      description: '`generic` is any cluster that you describe with endpoints and commands.',
    }),
    ...machines,
    doors: endpointsSchema.meta({
      writtenAs: 'endpoints',
      description: 'Where clients connect, by name. Each is a URL, or has a `url` or a `command`.',
    }),
    onNodes: z
      .strictObject({
        env: env.optional().meta({
          textKind: 'pattern',
          description: 'Variables for every command on a node. Each is a text, or a reference to a secret.',
        }),
        holds: command
          .optional()
          .meta({ writtenAs: 'isPrimary', description: 'Exits 0 on the primary, and nonzero on the other nodes.' }),
        whole: command
          .optional()
          .meta({ writtenAs: 'healthCheck', description: 'Exits 0 if this node and the cluster are both healthy.' }),
        stop: command.optional().describe("Stops the node's cluster services gracefully."),
        start: command.optional().describe("Starts the node's cluster services again."),
        afterBoot: command
          .optional()
          .describe('Runs after each boot of the node, if the cluster does not start by itself.'),
        readContent: command.optional().describe("Like `clientCommands.readContent`, but reads the node's own copy."),
        services: z
          .union([services, z.string().transform(listed).pipe(services)], { error: 'must be names: [ web, database ]' })
          .optional()
          .meta({
            textKind: 'name',
            description: 'Systemd units, process names or program paths that Haywire may kill or freeze.',
          }),
        logs: logsSchema.optional().describe('The logs to read, and the lines that fail the run.'),
        ...merged(feature => feature.onNodes),
      })
      .prefault({})
      .describe(
        'Commands that run on each node, as root if possible. They get `$HAYWIRE_NODE` and `$HAYWIRE_ADDRESS`.',
      ),
    onThisHost: z
      .strictObject({
        once: command.optional().meta({
          writtenAs: 'setup',
          description: 'Runs before the first write of each scenario, for example to create a table.',
        }),
        write: command
          .optional()
          .describe(
            'Writes the record `$HAYWIRE_NAME` with the text `$HAYWIRE_CONTENT`, and exits 0 once it is acknowledged.',
          ),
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
        ...merged(feature => feature.clientCommands),
      })
      .prefault({})
      .meta({
        writtenAs: 'clientCommands',
        description:
          'Commands on the Haywire host that act as a client. Names of records start with `$HAYWIRE_PREFIX`.',
      }),
    promises: z.array(guarantee).default([]).meta({
      writtenAs: 'guarantees',
      description: 'Optional checks that this cluster should pass, such as `no-automatic-failback`.',
    }),
    ...merged(feature => feature.keys),
  })
    .overwrite(withFirstService)
    .superRefine((target, context) => {
      const { workload, onThisHost, onNodes } = target
      const { write, read, remove } = onThisHost
      const wrong = (path: (string | number)[], message: string): void =>
        context.addIssue({ code: 'custom', path, message })
      for (const feature of features) feature.validate?.(target, wrong)
      for (const [name, endpoint] of Object.entries(target.doors))
        if ('url' in endpoint && endpoint.url.startsWith('udp:') && jumpHostOf(endpoint, target.nodes))
          wrong(['doors', name], 'SSH cannot carry UDP through a jump host: add `via: direct`, or use a `command`')
      if (remove !== undefined && read === undefined && removesOne(remove))
        wrong(
          ['onThisHost', 'remove'],
          'removes one record at a time, but no command lists the records: ' +
            'add `clientCommands.read`, or remove them all by HAYWIRE_PREFIX',
        )
      for (const [key, needed] of dependentKeys)
        if (onThisHost[key] !== undefined && onThisHost[needed] === undefined)
          wrong(['onThisHost', key], `needs \`clientCommands.${needed}\``)
      if (workload?.module !== undefined) return
      if (onNodes.readContent !== undefined && onThisHost.readContent === undefined)
        wrong(['onNodes', 'readContent'], 'needs `clientCommands.readContent`')
      if (workload && write === undefined)
        wrong(['workload'], 'needs `clientCommands.write`, a command that writes a record')
      else if (workload?.cleanUp === 'remove' && remove === undefined)
        wrong(
          ['workload', 'cleanUp'],
          'needs `clientCommands.remove`; or set `cleanUp: keep` to leave the records in place',
        )
    })
}
