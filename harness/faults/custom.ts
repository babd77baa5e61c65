// Runs a fault that a user has defined by how to inject, prove and undo it.
//
// The commands are the fault's parameters, so they are in the journal. The guardian, `haywire heal` and other machines
// of a fleet therefore heal it without loading the user's module, which may have changed or may not exist there.
import type { FaultKind } from '../fault.ts'
import type { Effect } from '../history/history.ts'
import { isOff } from '../leases/fenced-nodes.ts'
import { bootLimitMs } from '../leases/limits.ts'
import { describeSource, saySource, timeoutOf } from '../source.ts'
import type { WrittenSource } from '../target/keys/source.ts'
import type { Target } from '../target/target.ts'
import { withVariables } from '../text/variables.ts'
import { healArmed, injectArmed, isArmed, rootCommandsOf, sayArmedUndo } from './custom/armed.ts'
import {
  isOnVictim,
  machineFor,
  peersOf,
  taskOf,
  variablesFor,
  withPeer,
  type CustomFault,
  type Field,
} from './custom/parameters.ts'
import { whyImpossible, whyNotReady } from './custom/readiness.ts'
import { observe, untilItHolds, withUsualAnswer } from './custom/run.ts'
import { healUnarmed, injectUnarmed } from './custom/unarmed.ts'
import { untilShown } from './custom/unseen.ts'

export { inShell, negationOf } from './custom/run.ts'
export { whyNotReady, type CustomFault }

/** Each command runs as root on the node, in `sh -e`. */
export interface FaultCommands {
  /** Causes the fault. */
  inject: string
  /** Exits 0 only while the fault is in effect. */
  prove: string
  /** Removes the fault, or the part of it that the proofs show. */
  undo: string
  /** Exits 0 only if the node is as it was before the fault. */
  proveUndone: string
}

/**
 * Like `FaultCommands`, but each may also be a source, which needs no root shell. Its `command` may run `on` another
 * node, a device or a `peer`. A person can inject or undo the fault: `{ manual: 'Pull cable 3' }`.
 */
export type FaultSources = {
  [Key in keyof FaultCommands]:
    | string
    | (Exclude<WrittenSource, string> & { on?: string })
    | (Key extends 'inject' | 'undo' ? { manual: string } : never)
}

/** What a fault does to its node. The built-in checks use it to decide what the node still has to do. */
export type FaultEffect = 'degraded' | 'stopped' | 'partitioned' | 'isolated' | 'down' | 'none'

export const faultEffects: Record<FaultEffect, Effect> = {
  degraded: 'hurt',
  stopped: 'stopped',
  partitioned: 'cut-apart',
  isolated: 'cut-off',
  down: 'off',
  none: 'unharmed',
}

/** How long a command of the target file's faults and changes may take, unless it has a `timeout`. */
export const longestTimeoutMs = 60_000

/** The form of the name of a user's fault or check. */
export const customName = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/

export const customKind: FaultKind<CustomFault> = {
  name: 'custom',
  what: 'A fault of your own: commands from defineFault, or from `faults` in the target file.',
  effect: ({ effect }) => effect,
  stops(fault, node) {
    if (!isOnVictim(fault.commands.inject, fault, node)) return undefined
    return fault.effect === 'stopped' ? 'any' : fault.effect === 'hurt' ? [] : undefined
  },
  keepsPower: true,
  needs: [],
  needsPerson: ({ commands }) => Object.values(commands).some(step => taskOf(step) !== undefined),
  timeoutMs: ({ commands, timeoutMs }) =>
    Math.max(timeoutMs, ...Object.values(commands).map(step => timeoutOf(step) ?? 0)),
  whyImpossible,

  async prepare(written, node, context) {
    const fault = await withPeer({ fault: written, node, context })
    const why = await whyNotReady(fault, node, context)
    if (why !== undefined) throw new Error(why)
    return withUsualAnswer({ fault, node, context })
  },

  inject(fault, node, context) {
    const commands = rootCommandsOf(fault, node, context.access.target)
    return commands ? injectArmed(commands, { fault, node, context }) : injectUnarmed({ fault, node, context })
  },

  prove: (fault, node, context) => untilShown({ fault, node, context }),

  async inForce(fault, node, context) {
    // The checks expect nothing of a node that is down, so they must learn when it is back.
    const isNodeDown = fault.effect === 'off' && context.access.target.nodes.some(({ name }) => name === node)
    if (fault.mayEndByItself && !isNodeDown) return { proven: true, evidence: 'the fault may end by itself' }
    const { value, observed } = await observe('prove', { fault, node, context })
    if (value === null) throw new Error(observed)
    return value ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  alsoHealsOn: fault =>
    [fault.commands.undo, fault.commands.proveUndone].flatMap(step => machineFor(step, fault, '') || []),

  async heal(fault, node, context) {
    const { access, signal } = context
    const powerOn = async (): Promise<void> => {
      if (fault.effect === 'off' && (await isOff(node, access, signal))) await access.power(node).on(signal)
    }
    const commands = rootCommandsOf(fault, node, access.target)
    // An undo elsewhere comes first, because it may give the node its disk back.
    if (isOnVictim(fault.commands.undo, fault, node)) await powerOn()
    const aimed = { fault, node, context }
    const said = await (commands ? healArmed(commands, aimed) : healUnarmed(aimed))
    await powerOn()
    return said
  },

  async proveHealed(fault, node, context) {
    const aimed = { fault, node, context }
    const { target } = context.access
    const commands = rootCommandsOf(fault, node, target)
    if (commands && (await isArmed(commands, aimed)))
      return { proven: false, why: `the undo on ${commands.machine} is still armed` }
    if (fault.commands.proveUndone === undefined)
      return {
        proven: true,
        evidence: commands ? `\`undo\` exited 0 on ${commands.machine}` : 'nothing is left to undo',
      }
    return untilItHolds(
      'proveUndone',
      aimed,
      Math.max(fault.timeoutMs, fault.effect === 'off' ? bootLimitMs(target) : 0),
    )
  },

  plan: (fault, node, target) => ({
    do: say('inject', fault, node, target),
    proof: say('prove', fault, node, target),
    undo: say('undo', fault, node, target),
    undoProof: say('proveUndone', fault, node, target),
  }),

  undo(fault, node, lease, target) {
    const task = taskOf(fault.commands.undo)
    if (task !== undefined) return withVariables(task, variablesFor(fault, node, target))
    const commands = rootCommandsOf(fault, node, target)
    const steps = commands ? [sayArmedUndo(commands, lease)] : say('undo', fault, node, target)
    if (fault.effect === 'off') steps.push(`switch ${node} on if it is off`)
    return steps.join('; then ') || `nothing is to be undone on ${node}`
  },
}

function say(field: Field, fault: CustomFault, node: string, target?: Target): string[] {
  const step = fault.commands[field]
  if (step === undefined) return []
  if (typeof step === 'string') return [`as root on ${node}: ${step.trim()}`]
  const machine = machineFor(step, { peer: target && peersOf(node, target)[0], ...fault }, node)
  const source = target ? describeSource(step, machine, target) : `for ${machine}: ${saySource(step)}`
  const text = step.manual === undefined ? source : `by hand: ${step.manual}`
  return [withVariables(text, variablesFor(fault, node, target)) + (step.negated ? ', which must answer no' : '')]
}
