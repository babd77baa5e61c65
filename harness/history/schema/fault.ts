// The events of faults, and of power changes that no fault caused.
import { z } from 'zod'
import { messages, t, type ObjectOf } from './fields.ts'
import { effects, mechanisms } from '../vocabulary.ts'

const phase = z.enum(['requested', 'proven', 'healed', 'proven-healed'])
export type FaultPhase = z.infer<typeof phase>

const dropped = z.strictObject({
  direction: z.enum(['in', 'out', 'both']),
  peers: z.array(z.string()).optional(),
  ports: z.array(z.string()).optional(),
  networks: z.array(z.string()).optional(),
})
/** The traffic that a network fault drops at its node. An absent list means all. */
export type Dropped = ObjectOf<typeof dropped>

const stopEnding = z.strictObject({
  of: z.enum(['container', 'pod', 'unit']),
  units: z.array(z.string()).optional().describe('The systemd units that did not stop in time.'),
  waitedMs: z.number().describe('How long the stop took, from the start of the injection.'),
  killed: z
    .enum(['timeout', 'signal-ignored', 'early'])
    .optional()
    .describe('Why it ended in a kill. `signal-ignored`: PID 1 ignores the stop signal. `early`: before its timeout.'),
  extraMs: z.number().optional().describe("The last part of waitedMs, which the engine's default would not allow."),
})
/** How a stop ended that was meant to be graceful. */
export type StopEnding = ObjectOf<typeof stopEnding>

export const faultEvent = z
  .strictObject({
    t,
    type: z.literal('fault'),
    messages,
    id: z.string(),
    fault: z.string().describe("The stored id of its kind, such as power-off, or a user's name for it."),
    node: z.string(),
    phase,
    detail: z.string().optional(),
    limitMs: z.number().optional().describe("With requested: the fault's deadline, in milliseconds from this event."),
    tookMs: z
      .number()
      .optional()
      .describe('With proven or healed: how many milliseconds before this event the injection or the heal began.'),
    undoNotRun: z.string().optional().describe("With proven-healed: the user's undo, if no proof had shown a change."),
    description: z.string().optional().describe('With requested, for a user-defined fault: what it does.'),
    effect: z.enum(effects).optional().describe('With requested: what it does to its node.'),
    mechanism: z.enum(mechanisms).optional().describe('With requested, for some kinds: how it has that effect.'),
    plannedOutage: z.literal(true).optional().describe('With requested: the service may stop until the heal.'),
    dependents: z
      .array(z.string())
      .optional()
      .describe('With requested, only if `node` is a device: the nodes that cannot work without it.'),
    notBefore: z
      .number()
      .optional()
      .describe('With proven, for a fault that waited for a person: it cannot have taken effect before this time.'),
    stop: stopEnding.optional().describe('With proven, for a graceful stop that was killed or given extra time.'),
    drops: dropped
      .optional()
      .describe('With requested, for a network fault: which traffic it drops. An absent list means all.'),
  })
  .describe('A fault: up to four events with the same id.')
export type FaultEvent = ObjectOf<typeof faultEvent>

export const powerEvent = z
  .strictObject({
    t,
    type: z.literal('power'),
    messages,
    node: z.string(),
    action: z
      .enum(['off', 'on', 'reboot', 'back', 'after-boot'])
      .describe(
        'reboot: the node is in another boot, and was never seen off. back: it answers again. after-boot: ' +
          "Haywire ran the target's afterBoot on it.",
      ),
    after: z.number().describe('It happened between this time and t.'),
    detail: z.string(),
    crash: z
      .enum(['container', 'pod'])
      .optional()
      .describe('With off, on Kubernetes: whether the container exited or its pod was removed.'),
    byHaywire: z.boolean().optional().describe('With on: Haywire did it, at the heal.'),
    endedFaults: z
      .array(z.string())
      .optional()
      .describe('The ids of the faults that ended when the node was powered on or rebooted.'),
  })
  .describe("A node's power changed other than by one of Haywire's faults, as when the cluster fences it.")
export type PowerEvent = ObjectOf<typeof powerEvent>
