// Shuts a node down gracefully through its operating system, and leaves it powered off.
import { AccessError } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { bootLimitMs } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { powerOffKind, plannedPowerOff } from './power-off.ts'
import type { PowerOff } from '../kubernetes/worker-power-off.ts'
import { whyNotOtherMachine } from '../own-kernel.ts'
import { rootRuns } from '../planned.ts'
import { hasContainers, isSwitchedByHand } from '../../target/target.ts'

const commandLimitMs = 20_000
const commandNotFound = 127
/** How long a node must not answer to count as silent, in ms. */
const silentForMs = 500

const command = 'systemctl poweroff'

/** Shuts the node down gracefully and leaves it powered off. Healing powers it on again. */
export function shutDown(node: NodeLike): Fault<PowerOff> {
  return {
    kind: 'shut-down',
    node: nameOf(node),
    parameters: {},
    title: message('fault.shut-down', 'shut down {node}', { node: nameOf(node) }),
  }
}

export const shutDownKind: FaultKind<PowerOff> = {
  ...powerOffKind,
  disprove: undefined,
  name: 'shut-down',
  graceful: true,
  what: 'Shuts a node down gracefully (systemctl poweroff, or docker stop).',
  details: 'The node stays off until healing powers it on.',
  needs: ['power', 'root-shell'],
  step: { make: node => shutDown(node) },
  examples: [
    {
      name: 'shutdown',
      says: 'is shut down',
      code: node => `shutDown(${node})`,
      imports: 'shutDown',
      since: 2,
      order: 1,
      genericOnly: true,
    },
  ],

  hazards: () => [whyNotOtherMachine],

  async prepare(parameters, node, context) {
    const why = await whyNotOtherMachine(node, context)
    if (why !== undefined) throw new Error(why)
    return (await powerOffKind.prepare?.(parameters, node, context)) ?? parameters
  },

  async inject(_parameters, node, { access, signal, stopped }) {
    const container = access.container?.(node)
    if (container) return container.stop(stopped, signal)
    // The connection may be closed before the command has ended.
    const ended = await access
      .root(node)
      .run(command, { signal, timeoutMs: commandLimitMs })
      .catch((error: unknown) => {
        if (!(error instanceof AccessError) || error.kind !== 'broken') throw error
        return undefined
      })
    // Other exit codes may come from the shutdown itself, which kills the command.
    if (ended?.code === commandNotFound) throw new Error(`${node} cannot be shut down: ${ended.stderr.trim()}`)
    const power = access.power(node)
    const isManual = isSwitchedByHand(access.target, node)
    await eventually(
      `${node} has stopped`,
      async () => {
        const knock = await access.knock(node, { withinMs: silentForMs, signal })
        const state = await power.status(signal)
        return {
          value: state,
          satisfied: isManual ? knock === 'silent' : state === 'off',
          observed: `power is ${state}, its SSH port ${knock}`,
        }
      },
      // Allow as long as for a boot: systemd gives each service 90 s to stop.
      { within: `${bootLimitMs(access.target)}ms`, every: '200ms', signal },
    )
    // Only a person can see that the shutdown has finished.
    if (isManual) await power.off(signal)
  },

  async heal(parameters, node, context) {
    const { access, unproven, mayBeLate } = context
    // The engine goes on with a stop whose client has died, and would end it after this heal.
    if (unproven === 'interrupted' && !mayBeLate) await access.container?.(node)?.stop(undefined, AbortSignal.abort())
    await powerOffKind.heal(parameters, node, context)
  },

  plan: (_parameters, node, target) => ({
    ...plannedPowerOff(node, target),
    do: [hasContainers(target) ? `with the container engine: stop the container of ${node}` : rootRuns(node, command)],
  }),
}
