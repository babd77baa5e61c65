// The schema of a generic cluster's target file. Of its own keys, only `endpoints` is required.
import { z } from 'zod'
import { pattern } from '../../target/keys/fields.ts'
import { nodes, targetSchema } from '../../target/schema/common.ts'
import { containerKeys, requireComposeForServices } from './container-schema.ts'
import { dependentKeysSchema } from './dependent-keys-schema.ts'
import { jumpHostOf } from '../../probes/endpoint-route.ts'
import { endpointsSchema } from './endpoint-schema.ts'
import { features, merged } from './features.ts'
import { clientCommandKeys, guarantee, logs, onNodesKeys } from './keys.ts'
import { removesOne, type GenericTarget } from './target.ts'
import { withFirstService } from './topology/schema.ts'
import { displayId } from '../../history/stored-ids.ts'
import { shellPrompt } from '../../target/target.ts'
import { withImpliedLogins } from './appliances/implied-access.ts'
import { loginKeys } from './appliances/keys.ts'
import { podKeys } from './pod-schema.ts'
import { validatePodRoutes } from './pod-routes.ts'
import { nodeKeys } from './topology/tiers.ts'

/** Keys of `clientCommands`, each with the key that it depends on. */
const dependentKeys = [
  ['writeEach', 'write'],
  ['readContent', 'read'],
  ['longestContent', 'readContent'],
  ['logIn', 'useLogin'],
  ['useLogin', 'logIn'],
  ['logOut', 'logIn'],
  ['loginEnded', 'logIn'],
] as const

export const genericTargetSchema = schemaWith(
  {
    nodes: nodes({
      count: { min: 1, max: 99, else: 'a cluster has at least one node and at most 99' },
      prompt: shellPrompt,
      byName: true,
      own: { ...loginKeys, ...nodeKeys },
    }),
  },
  logs.refine(({ units, files }) => units.length + files.length > 0, 'needs systemd `units`, or `files`'),
)

/** A container's output is always among its logs. */
const containerLogs = logs.refine(({ units }) => units.length === 0, 'a container has no systemd `units`')

export const podTargetSchema = schemaWith(podKeys, containerLogs)

export const containerTargetSchema = schemaWith(containerKeys(nodeKeys), containerLogs)
  .superRefine(requireComposeForServices)
  .overwrite(target => ({ ...target, power: { driver: 'engine', socket: '', containers: {}, sidecars: true } }))

function schemaWith(machines: z.core.$ZodLooseShape, logsSchema: z.ZodType): z.ZodType<GenericTarget> {
  return targetSchema<GenericTarget>([], {
    system: z.literal('described').meta({
      keywords: { described: displayId('system', 'described') },
      description: '`generic` is any cluster that you describe with endpoints and commands.',
    }),
    ...machines,
    recognize: pattern
      .optional()
      .describe('A regular expression that marks the containers of the nodes, by program, variable name or image.'),
    unsupported: z
      .record(pattern, z.string())
      .optional()
      .describe("Regular expressions for a compose service's command, each with the reason to refuse such a project."),
    dependentKeys: dependentKeysSchema,
    recognizeMode: pattern
      .optional()
      .describe(
        'A regular expression. `target new` offers a preset with it only if it matches the command, a process, a ' +
          'variable name or the image of a node.',
      ),
    doors: endpointsSchema.meta({
      writtenAs: 'endpoints',
      description: 'Where clients connect, by name. Each is a URL, or has a `url` or a `command`.',
    }),
    onNodes: z
      .strictObject({
        ...onNodesKeys,
        logs: logsSchema.optional().describe('The logs to read, and the lines that fail the run.'),
        ...merged(feature => feature.onNodes),
      })
      .prefault({})
      .describe(
        'Commands that run on each node, as root if possible. They get `$HAYWIRE_NODE` and `$HAYWIRE_ADDRESS`.',
      ),
    onThisHost: z
      .strictObject({
        ...clientCommandKeys,
        ...merged(feature => feature.clientCommands),
      })
      .prefault({})
      .meta({
        writtenAs: 'clientCommands',
        description:
          'Commands that act as a client, by default on the test host. Names of records start with `$HAYWIRE_PREFIX`.',
      }),
    promises: z.array(guarantee).default([]).meta({
      writtenAs: 'guarantees',
      description: 'Optional checks that this cluster should pass, such as `no-automatic-failback`.',
    }),
    ...merged(feature => feature.keys),
  })
    .overwrite(withFirstService)
    .overwrite(withImpliedLogins)
    .superRefine((target, context) => {
      const { workload, onThisHost, onNodes } = target
      const { write, read, remove } = onThisHost
      const wrong = (path: (string | number)[], message: string): void =>
        context.addIssue({ code: 'custom', path, message })
      for (const feature of features) feature.validate?.(target, wrong)
      validatePodRoutes(target, wrong)
      for (const [name, endpoint] of Object.entries(target.doors))
        if ('url' in endpoint && /^(?:udp|ping):/.test(endpoint.url) && jumpHostOf(endpoint, target.nodes))
          wrong(
            ['doors', name],
            'SSH cannot carry UDP or pings through a jump host: add `via: direct`, or use a `command`',
          )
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
