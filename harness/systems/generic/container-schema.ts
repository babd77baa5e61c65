// The keys that differ in a target file whose nodes are containers. Haywire finds addresses and tools by itself there.
import { z } from 'zod'
import type { Target, TargetNode } from '../../target/target.ts'
import { name } from '../../target/keys/fields.ts'

/** Whether a target file's content asks for this schema. */
export function namesContainers(content: unknown): boolean {
  const { compose, nodes } = Object(content) as { compose?: unknown; nodes?: unknown }
  const isContainer = (node: unknown): boolean => ['container', 'service'].some(key => key in Object(node))
  return compose !== undefined || (Array.isArray(nodes) && nodes.some(isContainer))
}

const notForContainers = z.never('must be left out: Haywire does this through the container engine').optional()

export const sidecarCapabilities = z
  .strictObject({
    nft: z.boolean().default(true).describe('Allows nftables rules, for network partitions.'),
    recorder: z
      .boolean()
      .default(true)
      .describe("Allows a flight recorder, which keeps a node's state while it is partitioned. Pods have none."),
  })
  .transform(given => ({ ...given, iptables: false, sql: false }))
  .prefault({})
  .describe('What Haywire may use in its sidecars.')

/** `own` holds the keys that every node of a generic cluster has. */
export function containerKeys(own: z.core.$ZodLooseShape): z.core.$ZodLooseShape {
  const node = z
    .strictObject({
      name: name
        .optional()
        .describe('The name that the cluster uses for the node. Default: that of its service or container.'),
      service: name.optional().describe('The service of the compose file that is this node.'),
      replica: z.int().min(1).optional().describe('Which container of a service with several replicas, from 1.'),
      container: name.optional().describe('The name of the running container that is this node.'),
      addresses: notForContainers,
      ssh: notForContainers,
      root: notForContainers,
      ...own,
    })
    .refine(({ service, container }) => (service === undefined) !== (container === undefined), {
      error: 'needs either a `service` or a `container`',
    })
    .refine(({ service, replica }) => replica === undefined || service !== undefined, '`replica` needs a `service`')
  return {
    compose: z
      .string()
      .min(1)
      .optional()
      .describe('The path of the compose file whose services are the nodes, relative to this file.'),
    nodes: z
      .array(node)
      .min(1, 'a cluster has at least one node')
      .max(99, 'a cluster has at most 99 nodes')
      // A transform is skipped after a mistake, and the rules of the whole file would then see half-made nodes.
      .overwrite(all => all.map(nodeFrom) as never)
      .refine(all => new Set(all.map(each => each.name)).size === all.length, 'two nodes have the same name')
      .describe('The containers of the cluster. With `compose`, Haywire finds them if you leave this out.'),
    power: notForContainers,
    network: notForContainers,
    databaseDisk: z.never('is not supported for containers; use `dataDirectories`').optional(),
    capabilities: sidecarCapabilities,
  }
}

export function requireComposeForServices({ compose, nodes }: Target, context: z.RefinementCtx): void {
  for (const [index, { container = {} }] of nodes.entries())
    if ('service' in container !== (compose !== undefined))
      context.addIssue({
        code: 'custom',
        path: ['nodes', index],
        message:
          compose === undefined
            ? 'names a `service`, so the file needs `compose`, the path of the compose file'
            : 'needs a `service`, because the file has `compose`',
      })
}

interface WrittenNode {
  name?: string | undefined
  service?: string | undefined
  replica?: number | undefined
  container?: string | undefined
}

export function nodeNameOf({ name: called, service, replica, container = '' }: WrittenNode): string {
  return called ?? (replica ? `${service}-${replica}` : service) ?? container
}

/** The address stands in until Haywire attaches. It is from a range for documentation (RFC 5737). */
function nodeFrom(written: WrittenNode, index: number): TargetNode {
  const { service, replica, container = '', ...rest } = written
  return {
    ...rest,
    name: nodeNameOf(written),
    addresses: { public: `192.0.2.${index + 1}` },
    console: { prompt: '$' },
    container: service === undefined ? { name: container } : { service, ...(replica && { replica }) },
  }
}
