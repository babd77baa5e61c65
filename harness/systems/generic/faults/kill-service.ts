// Kills a service. Healing runs the user's start command for whatever has not restarted by itself.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { killProcess, killProcessKind, killProcessWith, plannedKill } from '../../../faults/process/kill-process.ts'
import { onService } from '../services.ts'
import { requireTypable, runSource, saySource, describeSource } from '../../../source.ts'
import type { SourceLike } from '../../../target/keys/source.ts'
import { stopAndStartMs } from './stop-node.ts'

type Killed = ReturnType<typeof killProcess>['parameters'] & { start?: SourceLike; mayStayDown?: boolean }

export function killService(
  node: NodeLike,
  service: string,
  start: SourceLike | undefined,
  { mayStayDown = false } = {},
): Fault<Killed> {
  const { parameters, title } = onService(service, node, { whole: killProcess, alone: killProcessWith })
  return {
    kind: 'kill-service',
    node: nameOf(node),
    parameters: { ...parameters, ...(start === undefined ? {} : { start }), ...(mayStayDown && { mayStayDown }) },
    title,
  }
}

export const killServiceKind: FaultKind<Killed> = {
  ...killProcessKind,
  name: 'kill-service',
  what: 'Kills a service from `onNodes.services` with SIGKILL.',
  details:
    'Kills all processes of its systemd unit, or those of one instance with that name. ' +
    'Healing runs `onNodes.start`, if it is set.',
  effect: parameters => (parameters.mayStayDown ? 'stopped' : killProcessKind.effect(parameters)),
  mechanism: 'kill-until-heal',
  step: faultStep({
    parameters: { service: takes.service },
    make: (node, { service }, { t, isStandby }) => t.killService(node, service, { mayStayDown: isStandby }),
  }),
  needsNoFailover: true,
  timeoutMs: stopAndStartMs,
  serviceExample: service => ({
    name: 'kill',
    says: `has ${service} killed, and is left alone`,
    code: node => `t.killService(${node}, '${service}')`,
    since: 1,
    order: 1,
    needs: ['root-shell', 'services'],
    genericOnly: true,
  }),

  async prepare({ start, mayStayDown, ...parameters }, node, context) {
    requireTypable('start', start, node, context.access)
    const found = (await killProcessKind.prepare?.(parameters, node, context)) ?? parameters
    return { ...found, ...(start === undefined ? {} : { start }), ...(mayStayDown && { mayStayDown }) }
  },

  async heal(parameters, node, context) {
    await killProcessKind.heal(parameters, node, context)
    if (parameters.start !== undefined) await runSource(parameters.start, { ...context, node, called: 'start' })
  },

  plan({ start, ...service }, node, target) {
    const kill = plannedKill(service, node)
    return start === undefined ? kill : { ...kill, undo: [...kill.undo, describeSource(start, node, target)] }
  },

  undo: (parameters, node, lease) =>
    parameters.start === undefined
      ? killProcessKind.undo(parameters, node, lease)
      : `on ${node}: ${saySource(parameters.start)}`,
}
