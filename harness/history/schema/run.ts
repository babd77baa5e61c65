// The first and the last event of a run.
import { z } from 'zod'
import { limitValues, messages, t, type ObjectOf } from './fields.ts'

const endpoint = z.object({
  name: z.string(),
  address: z.string().optional().describe('HOST:PORT, or HOST for a ping; absent for a command.'),
  node: z.string().optional().describe('The node that it belongs to; absent if the address moves between nodes.'),
  http: z.enum(['http', 'https']).optional(),
  request: z.enum(['reply', 'udp', 'ping', 'command']).optional().describe('The probe that is used instead of HTTP.'),
  kept: z.literal(true).optional().describe('It is also probed on a keep-alive connection.'),
  via: z.string().optional().describe('The jump host through which it is probed.'),
  service: z.string().optional().describe('The Kubernetes Service that it is.'),
  backends: z.number().optional().describe('How many members that Service led to at the start.'),
  onAnyNode: z.literal(true).optional().describe('Its command runs on the nodes, so clients do not go through it.'),
  onPrimary: z.literal(true).optional().describe('Only the primary answers it, so one answer of any node counts.'),
  harnessOnly: z.literal(true).optional().describe('The client machine sends it no requests.'),
  evidence: z
    .enum(['connection', 'status', 'reply', 'content', 'command', 'ping'])
    .optional()
    .describe('The evidence that counts as service.'),
})
export type NotedEndpoint = ObjectOf<typeof endpoint>

const node = z.object({
  name: z.string(),
  addresses: z.record(z.string(), z.string()).describe('By network: public, heartbeat.'),
  role: z
    .enum(['witness', 'proxy'])
    .optional()
    .describe('A witness votes, but never serves and has no data. A proxy has neither data nor a vote.'),
  site: z.string().optional(),
})

const target = z.object({
  name: z.string(),
  system: z.string(),
  twin: z.boolean(),
  twinOf: z.string().optional().describe('The product whose twin ran as this generic cluster.'),
  simulator: z.boolean().optional().describe('The target file says that the product is only simulated.'),
  ownReadings: z.array(z.string()).optional().describe('The names of the entries in `readings` and `labels`.'),
  notApplicable: z
    .record(z.string(), z.string())
    .optional()
    .describe('By the id of a check, why the target file says that it does not apply.'),
  nodes: z.array(node),
  untested: z
    .array(
      z.object({
        id: z.string(),
        why: z.string(),
        notApplicable: z.literal(true).optional(),
        voterAddresses: z.array(z.string()).optional().describe('Set if a partition cuts a node off from it.'),
      }),
    )
    .optional()
    .describe('The services of the deployment that are neither nodes nor endpoints.'),
  voters: z.enum(['all', 'witnesses']).optional().describe('Which nodes elect the primary.'),
  power: z.string().optional().describe('The power driver; engine means that nodes are containers.'),
  dataDirectories: z
    .array(z.string())
    .optional()
    .describe('The directories whose unsynced writes a container loses with its power.'),
  vip: z.string().optional(),
  services: z
    .array(
      z.object({
        name: z.string(),
        endpoints: z.array(z.string()),
        nodes: z.array(z.string()).optional().describe('By default, all except the witnesses.'),
      }),
    )
    .optional()
    .describe('The services that each have their own primary.'),
  activeActive: z.literal(true).optional().describe('Every node except the witnesses serves at the same time.'),
  quorumReturnsWith: z
    .enum(['majority', 'all-members'])
    .optional()
    .describe('Which nodes must be back before a cluster that has lost quorum serves again.'),
  quorumShrinks: z.boolean().optional().describe('The target states the guarantee quorum-shrinks.'),
  doors: z.array(endpoint).optional().describe('The endpoints of a generic cluster, from its target file.'),
  client: z
    .boolean()
    .optional()
    .describe('Whether a client machine also probes the VIP. If so, its samples are required.'),
  allowsStaleClaims: z
    .literal(true)
    .optional()
    .describe('Unless a limit forbids it, a deposed primary may keep claiming its role while it cannot commit.'),
  alwaysFences: z.boolean().optional().describe('The target states the guarantee always-fences.'),
  twoWayReplication: z.boolean().optional().describe('The target states the guarantee two-way-replication.'),
  lacks: z
    .array(z.string())
    .optional()
    .describe('Capabilities that some checks need and the target lacks. Their evidence is not expected.'),
  ignoreFirewallRules: z
    .string()
    .optional()
    .describe('The pattern of the firewall rules that the snapshots of the nodes leave out.'),
})

const expectedFailure = z.object({
  scenario: z.string(),
  case: z.string().optional().describe('The case of a test plan.'),
  step: z.number().optional().describe('The only step of that case in which the check may fail.'),
  check: z.string(),
  reason: z.string().describe("The user's explanation or ticket."),
})
export type ExpectedFailure = ObjectOf<typeof expectedFailure>

const plan = z.object({
  scenarios: z.array(
    z.object({
      id: z.string(),
      title: z.string(),
      covers: z.array(z.string()),
      onlyWith: z.string().optional().describe('The option that added this scenario.'),
    }),
  ),
  askedByName: z.boolean().describe('The user named the scenarios, so a skipped one makes the run inconclusive.'),
  without: z.array(z.string()).describe('The checks that the user left out with --without.'),
  strict: z.literal(true).optional().describe('Anything that was not checked makes the run inconclusive.'),
  expectedFailures: z.array(expectedFailure).optional().describe('The entries of --expected-failures.'),
})
export type RunPlan = ObjectOf<typeof plan>

const suite = z.object({
  scenarios: z.array(
    plan.shape.scenarios.element.extend({
      file: z.string().optional().describe("The path of a user's own scenario."),
      digest: z.string().optional().describe('A digest of that file.'),
      expected: z.array(z.string()).optional().describe('The checks that are expected to fail.'),
    }),
  ),
  versions: z.record(z.string(), z.string()).describe('As in run.json.'),
  command: z.string().describe('The command that runs scenarios with the same options.'),
  shard: z.string().optional(),
})

export const runEvent = z
  .strictObject({
    t,
    type: z.literal('run'),
    run: z.string(),
    target,
    bounds: limitValues,
    seed: z.number(),
    clock: z.object({ monotonicNs: z.string(), utc: z.string() }),
    boundSources: z.record(z.string(), z.string()).optional().describe('The source of each limit.'),
    plan: plan
      .optional()
      .describe('What the run was asked to do. A history that has a plan is complete only with its end event.'),
    suite: suite
      .optional()
      .describe('What `haywire run` was asked for, in all parts of the run. A test plan has none.'),
    cluster: z
      .array(z.string())
      .optional()
      .describe('Identifies the cluster, because a run resumes only on the same one.'),
    targetDigests: z
      .record(z.string(), z.string())
      .optional()
      .describe('A digest of each part of the target, which shows edits before a run is resumed.'),
    resumes: z
      .array(
        z.object({
          path: z.string().describe("Its folder, relative to this run's."),
          startedAt: z.string().describe('Its clock.utc, which identifies it if the folder is moved.'),
        }),
      )
      .optional()
      .describe('All earlier runs of the test plan, or parts of the suite, that this run continues, oldest first.'),
  })
  .describe('The first event of a history, which describes the run.')
export type RunEvent = ObjectOf<typeof runEvent>

const ending = z.enum(['pass', 'fail', 'inconclusive', 'skipped', 'unfit', 'unhealed', 'interrupted'])
/** How a run or a scenario ended. `unfit`: a precondition failed. */
export type Ending = z.infer<typeof ending>

export const endEvent = z
  .strictObject({
    t,
    type: z.literal('end'),
    messages,
    events: z.number().describe('How many events came before this one, not counting remarks.'),
    scenarios: z.array(
      z.object({
        id: z.string(),
        ending,
        why: z.string(),
        unfinished: z.literal(true).optional().describe('The time budget or a kill kept it from running to its end.'),
        spoiled: z
          .string()
          .optional()
          .describe('How the test host was overloaded, if that is the only reason for the ending.'),
        doubt: z
          .string()
          .optional()
          .describe('With expected failures: why the probes may have missed another failure.'),
      }),
    ),
  })
  .describe('The run is over, and this is how each scenario ended. Only remarks may follow.')
export type EndEvent = ObjectOf<typeof endEvent>
