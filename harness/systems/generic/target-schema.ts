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
  role: z.literal('witness', 'must be `witness`; other nodes need no role').optional(),
  site: name.optional(),
}

const env = z.record(z.string(), maybeSecret).superRefine((variables, context) => {
  for (const [name, value] of Object.entries(variables)) {
    const wrong = (message: string): void => context.addIssue({ code: 'custom', path: [name], message })
    if (!/^(?!HAYWIRE_)[a-z_]\w*$/i.test(name)) wrong('must be the name of a variable, and not begin with HAYWIRE_')
    else if (typeof value === 'string' && secretVariable.test(name))
      wrong('is a secret: refer to it as env:NAME or file:/path')
  }
})

const logs = z.strictObject({
  units: z.array(z.string().min(1)).default([]),
  files: z.array(absolutePath).default([]),
  badNews: failurePattern,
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
    system: z.literal('described'),
    ...machines,
    doors: endpointsSchema,
    onNodes: z
      .strictObject({
        env: env.optional(),
        holds: command.optional(),
        whole: command.optional(),
        stop: command.optional(),
        start: command.optional(),
        afterBoot: command.optional(),
        readContent: command.optional(),
        services: z
          .union([services, z.string().transform(listed).pipe(services)], { error: 'must be names: [ web, database ]' })
          .optional(),
        logs: logsSchema.optional(),
        ...merged(feature => feature.onNodes),
      })
      .prefault({}),
    onThisHost: z
      .strictObject({
        once: command.optional(),
        write: command.optional(),
        refused: pattern.optional(),
        read: command.optional(),
        readContent: command.optional(),
        longestContent: z.int().min(32).max(100_000).optional(),
        remove: command.optional(),
        logIn: command.optional(),
        useLogin: command.optional(),
        logOut: command.optional(),
        loginEnded: pattern.optional(),
        folder,
        ...merged(feature => feature.clientCommands),
      })
      .prefault({}),
    promises: z.array(z.enum(guaranteeNames)).default([]),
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
