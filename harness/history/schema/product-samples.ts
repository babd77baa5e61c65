// The samples of the products' consoles, databases, pages and APIs.
import { z } from 'zod'
import { from, timedSample } from './sample.ts'

const unread = z
  .array(z.enum(['alarms', 'peers']))
  .optional()
  .describe('The parts that are empty only because they were unreadable or not checked.')

const hosts = z.array(z.object({ node: z.string(), state: z.string(), status: z.string() }))

const consoleStatus = z
  .strictObject({
    ...timedSample,
    probe: z.literal('console'),
    node: z.string(),
    value: z.union([
      z
        .object({
          cluster: z.enum(['running', 'stopped', 'not-enabled']),
          pcsd: z.object({}),
          daemons: z.object({}),
          failedActions: z.array(z.unknown()),
          replication: z.union([
            z.object({
              role: z.enum(['master', 'slave', 'down']),
              peer: z.union([z.object({ name: z.string(), address: z.string() }), z.null()]),
              toStandby: z.array(z.object({ clientAddr: z.string(), state: z.string() })),
              replayLocation: z.string().nullable(),
            }),
            z.null(),
          ]),
        })
        .describe('SSM On-Prem: ha_status.'),
      z
        .object({
          runsOn: z.array(z.string()).describe('Nodes on which a copy of the management VM runs.'),
          services: z.array(z.string()),
          alive: z.array(z.string()).nullable(),
          hostIo: z.string().nullable().optional(),
        })
        .describe('ZStack: zsha status.'),
      z
        .object({
          alarms: z.array(z.string()),
          peers: z.record(z.string(), z.boolean()).describe('By address, whether that peer is reachable.'),
          unread,
          has: z
            .record(z.string(), z.int())
            .optional()
            .describe('By workload prefix, the highest record number that it has.'),
        })
        .describe("Expressway: a peer's view of its cluster."),
    ]),
    from,
  })
  .describe("The cluster's status, parsed from the node's console every few seconds.")

const sql = z
  .strictObject({
    ...timedSample,
    probe: z.literal('sql'),
    node: z.string(),
    value: z.object({
      inRecovery: z.boolean(),
      readOnly: z.boolean(),
      timeline: z.number().nullable(),
      lsn: z.string().nullable(),
      syncNames: z.string().nullable(),
      senders: z.array(
        z.object({ clientAddr: z.string().nullable(), state: z.string().nullable(), syncState: z.string().nullable() }),
      ),
      receiver: z.union([z.object({ status: z.string().nullable(), senderHost: z.string().nullable() }), z.null()]),
    }),
    from,
  })
  .describe("The state of the node's database, every 250 ms; an error while it is down or unreachable.")

const managementNode = z
  .strictObject({
    ...timedSample,
    probe: z.literal('management-node'),
    value: z.strictObject({ joined: z.string() }),
    from: z.literal('harness').optional(),
  })
  .describe(
    'When the API server joined the platform, as the product reports it. A different time means a ' + 'restart.',
  )

const gui = z
  .strictObject({
    ...timedSample,
    probe: z.literal('gui'),
    value: z.object({
      cluster: z.enum(['Normal', 'Degraded']),
      message: z.string(),
      heartbeat: z.enum(['Connected', 'Disconnected']),
      vip: z.string(),
      active: z.object({
        node: z.string(),
        publicAddress: z.string(),
        heartbeatAddress: z.string(),
        role: z.string(),
        state: z.string(),
      }),
      standby: z.object({
        node: z.string(),
        publicAddress: z.string(),
        heartbeatAddress: z.string(),
        role: z.string(),
        state: z.string(),
      }),
    }),
    node: z.string().optional(),
    from,
  })
  .describe('The High Availability Status page at the VIP, every 2 s.')

const page = z
  .strictObject({
    ...timedSample,
    probe: z.literal('page'),
    value: z
      .object({
        alarms: z.array(z.string()),
        peers: z.record(z.string(), z.boolean()).describe('By address, whether that peer is reachable.'),
        unread,
        database: z.boolean().optional().describe("Whether it reports the cluster's database as active."),
        cluster: z.string().optional().describe("Digest of the cluster's configuration in its XML."),
      })
      .describe("Expressway: a peer's view of its cluster."),
    node: z.string().optional(),
    from,
  })
  .describe("The cluster's status on a peer's web pages.")

const webUi = z
  .strictObject({ ...timedSample, probe: z.literal('web-ui'), value: z.object({ hosts }).describe('ZStack.'), from })
  .describe('The hosts as the web UI of the platform shows them, every 10 s.')

const platform = z
  .strictObject({
    ...timedSample,
    probe: z.literal('platform'),
    value: z
      .object({
        haEnabled: z.boolean(),
        hosts,
        vms: z.array(
          z.object({
            uuid: z.string(),
            name: z.string(),
            level: z.string(),
            state: z.string(),
            node: z.string().nullable().optional(),
          }),
        ),
      })
      .describe('ZStack: what the management VM says of hosts and business VMs.'),
    from,
  })
  .describe('The API of the platform that manages the cluster.')

export const productSamples = [consoleStatus, sql, managementNode, gui, page, webUi, platform]
