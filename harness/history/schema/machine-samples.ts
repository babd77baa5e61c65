// The samples of the state of the nodes and the test host.
import { z } from 'zod'
import type { ObjectOf } from './fields.ts'
import { clockErrorMs, from, sample, timedSample } from './sample.ts'

const boot = z
  .strictObject({
    ...sample,
    probe: z.literal('boot'),
    node: z.string(),
    value: z.object({ boot: z.string() }).optional(),
    error: z.string().optional(),
  })
  .describe('Which boot a node of a generic cluster was in, when a scenario began and when it ended.')

const power = z
  .strictObject({
    ...sample,
    probe: z.literal('power'),
    node: z.string(),
    value: z.object({
      state: z.enum(['off', 'booting', 'rebooted']),
      exited: z.literal(true).optional().describe("With off: the node is a user's container, which exited."),
    }),
  })
  .describe('The state of a fenced or crashed node, for the timeline and the dashboard. Checks read the power events.')

const podAddress = z
  .strictObject({
    ...sample,
    probe: z.literal('pod-address'),
    node: z.string(),
    value: z.object({ address: z.string().nullable().describe('Null while the member has none.') }),
  })
  .describe("The address of a member's pod, when a scenario began and after each change.")

const localAddresses = z
  .strictObject({
    ...timedSample,
    probe: z.literal('local-addresses'),
    node: z.string(),
    value: z.object({ addresses: z.array(z.string()) }),
  })
  .describe('The IP addresses of a node while another one also claimed to be primary, and once afterwards.')

const throttling = z
  .strictObject({
    ...sample,
    probe: z.literal('throttling'),
    node: z.string(),
    value: z.object({
      container: z.string(),
      throttledMs: z.number().describe('Since that container started, summed over all CPUs.'),
    }),
  })
  .describe("How long a CPU limit had held back a member's container, when a scenario began and when it ended.")

const residue = z
  .strictObject({
    ...timedSample,
    probe: z.literal('residue'),
    node: z.string(),
    value: z.object({
      at: z.enum(['before', 'after']),
      ours: z.array(z.unknown()),
      nft: z.string().nullable(),
      firewall: z.array(z.string()).optional().describe('The nftables rules, each with its table and chain.'),
      addresses: z.array(z.string()),
      routes: z.array(z.string()).optional().describe('Routes other than those that the kernel creates automatically.'),
      usedMb: z.record(z.string(), z.number()).optional().describe('Disk usage in MiB, by mount point.'),
      constraints: z.array(z.string()).optional(),
      maintenance: z.boolean().optional(),
      configuration: z.array(z.string()).optional(),
      enabledUnits: z.array(z.string()).nullable().optional(),
      services: z.array(z.string()).optional().describe('Running services, except those that start on demand.'),
      startingServices: z.array(z.string()).optional().describe('Such services that systemd is about to start.'),
      devices: z.record(z.string(), z.array(z.string())).optional().describe('The addresses of each network device.'),
      files: z.array(z.string()).optional(),
      slots: z.array(z.string()).nullable().optional(),
      clockOffsetMs: z.number(),
      clockErrorMs: clockErrorMs.describe('The margin of error of `clockOffsetMs`.'),
      power: z.string(),
      stoppedProcesses: z.array(z.string()),
      pod: z
        .object({ uid: z.string(), address: z.string().optional(), worker: z.string().optional() })
        .optional()
        .describe("The member's pod, on Kubernetes."),
    }),
    from,
  })
  .describe("The node's state before and after the scenario, to detect leaks.")

const logs = z
  .strictObject({
    ...timedSample,
    probe: z.literal('logs'),
    node: z.string(),
    value: z.object({
      since: z.number().describe('The time from which the logs should be complete.'),
      startedAt: z.number().describe('When the machine booted.'),
      logs: z.array(
        z.object({
          log: z.string().describe("journal, or the file's path."),
          from: z.number(),
          to: z.number(),
          lines: z.number(),
          dropped: z.number().describe('Lines dropped because there were too many.'),
          usualPerSecond: z.number().optional().describe('Lines per second just before the scenario.'),
          error: z.string().optional().describe('Why it could not be read.'),
          notFound: z.literal(true).optional().describe('With error: the logs count as not checked.'),
        }),
      ),
      noProductLog: z.literal(true).optional().describe("It is a witness or a proxy without the product's logs."),
      told: z
        .array(
          z.object({
            t: z.number(),
            last: z.number().optional().describe('The time of its last occurrence.'),
            log: z.string(),
            program: z.string(),
            priority: z.number().describe('As in syslog: 0 (emergency) to 7 (debug).'),
            text: z.string(),
            times: z.number(),
          }),
        )
        .describe('Distinct lines with priority err or worse, and those that match a fatal pattern.'),
      more: z.number().describe('The number of further distinct lines omitted from told.'),
    }),
    from,
  })
  .describe(
    'What the product logged on the node during the scenario: the period that each log covers, and its ' + 'errors.',
  )

const wear = z
  .strictObject({
    ...sample,
    probe: z.literal('wear'),
    node: z.string(),
    value: z.strictObject({
      turn: z.number().describe('Counted from 1.'),
      usedMb: z.record(z.string(), z.number()).describe('Disk usage, by mount point.'),
      memoryMb: z.number().describe('The sum over all processes; shared memory counts once for each.'),
      processes: z.number(),
      temporaryFiles: z.number().optional().describe('Files in the folders for temporary files and core dumps.'),
    }),
  })
  .describe("A node's resource usage after each round of a repeated failure.")

const commandCost = z.strictObject({
  key: z.string().describe("The command's place in the target file."),
  runs: z.number(),
  cpuMs: z.number().describe('The mean of one run, on the node.'),
  tookMs: z.number(),
  sampled: z
    .strictObject({
      probe: z.enum(['flight', 'word', 'upstream']),
      everyMs: z.number().describe('The interval while nothing happens.'),
      timeoutMs: z.number(),
    })
    .optional()
    .describe('Only for a command that the sampler runs.'),
  slowed: z
    .strictObject({ everyMs: z.number(), usualMs: z.number() })
    .optional()
    .describe('Only for an endpoint or a write that is too costly for its usual interval.'),
  ambiguity: z
    .string()
    .optional()
    .describe('Only in earlier releases: why its text match may hold on the wrong value.'),
  fromHost: z.literal(true).optional().describe('The test host asks, so the CPU time is unknown.'),
})
export type Calibration = ObjectOf<typeof commandCost>

const calibration = z
  .strictObject({ ...sample, probe: z.literal('calibration'), node: z.string().optional(), value: commandCost })
  .describe("Generic cluster: what one of the target file's commands cost when a scenario began.")

const host = z
  .strictObject({
    ...timedSample,
    probe: z.literal('host'),
    value: z.object({
      lateMs: z.number().describe("The 99th percentile of the probes' delay in the last second."),
      waitMs: z
        .number()
        .optional()
        .describe('How long a 50 ms CPU task would wait for a CPU, averaged over the last ten seconds.'),
      stalledMs: z
        .record(z.string(), z.number())
        .optional()
        .describe('For each node and the `client container`, how long it had no CPU since the previous sample.'),
      load: z.number(),
      missed: z
        .number()
        .optional()
        .describe('How many samples the probes were too late to take, since the previous `host` sample.'),
      clockErrorMs,
    }),
    node: z.string().optional(),
    from,
  })
  .describe('The load on the test host, once a second.')

export const machineSamples = [
  boot,
  power,
  podAddress,
  localAddresses,
  throttling,
  residue,
  logs,
  wear,
  calibration,
  host,
]
