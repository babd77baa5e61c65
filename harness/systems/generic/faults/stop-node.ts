// Stops a node gracefully with the user's stop command, and heals it with the start command.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf, serviceWithin } from '../../../faults/on-node.ts'
import { runsAs } from '../../../faults/process/processes.ts'
import { noteTimedOutUnits } from '../../../faults/process/timed-out-units.ts'
import { message } from '../../../message.ts'
import { afterLateEffect } from '../../../faults/late-effects.ts'
import { nodeOf, actionLimitMs } from '../../../own-commands.ts'
import { eventually } from '../../../time/eventually.ts'
import { isPrimaryOfAny, explainedWord, type ExplainedWord } from '../on-nodes.ts'
import { serviceCalled } from '../services.ts'
import {
  describeSource,
  goesToConsole,
  isPlainCommand,
  longForm,
  requireTypable,
  runSource,
  saySource,
  timeoutOf,
} from '../../../source.ts'
import type { SourceLike } from '../../../target/keys/source.ts'
import { AccessError, type Access } from '../../../access.ts'
import type { GenericTarget } from '../target.ts'
import { messageOf } from '../../../text/error-text.ts'
import { isExact } from '../../../values/exact-read.ts'

/** A graceful stop includes a switchover, which takes time. */
const stoppedWithinMs = 60_000

interface StopNode {
  stop: SourceLike
  start: SourceLike
  /** set by `prepare` if neither the node's role nor the answer to `stop` could show the stop */
  provenByHealth?: true
  /** set by `prepare` for a healthy standby, whose role does not show when an interrupted stop has ended */
  wasStandby?: true
  /** the target's services; after `prepare`, only those that were running */
  services?: string[]
}

export function stopNode(node: NodeLike, parameters: StopNode): Fault<StopNode> {
  return {
    kind: 'stop-node',
    node: nameOf(node),
    parameters,
    title: message('fault.stop-in-good-order', 'stop {node} gracefully', { node: nameOf(node) }),
  }
}

export const stopNodeKind: FaultKind<StopNode> = {
  name: 'stop-node',
  what: 'Stops a node gracefully with `onNodes.stop`.',
  details:
    'Proven when the node is no longer primary; on a standby, by the result of the stop or by its health check. ' +
    'Healing runs `onNodes.start` and waits for its services to run again.',
  effect: () => 'stopped',
  mechanism: 'node-stop',
  stops: () => 'any',
  needs: ['stop'],
  timeoutMs: stopAndStartMs,
  step: { alias: 'stop', make: (node, _, { t }) => t.stopNode(node) },
  examples: [
    {
      name: 'stop',
      says: 'is stopped gracefully',
      code: node => `t.stopNode(${node})`,
      since: 1,
      order: 10,
      genericOnly: true,
    },
  ],

  async prepare({ services = [], ...commands }, node, context) {
    requireTypable('start', commands.start, node, context.access)
    const needsStatus = !showsSuccess(commands.stop, node, context)
    const before = await (needsStatus ? wordOf(node, context) : wordOf(node, context).catch(() => undefined))
    const provenByHealth = needsStatus && before && !isPrimaryOfAny(before)
    if (provenByHealth && !before.whole)
      throw new Error(
        `nothing could prove the stop of ${node}, which is not primary: add \`expect\` to \`onNodes.stop\``,
      )
    return {
      ...commands,
      ...(provenByHealth && { provenByHealth }),
      ...(before?.whole && isPrimaryOfAny(before) === false && { wasStandby: true }),
      services: await thoseThatRun(services, node, context),
    }
  },

  async inject({ stop, services = [] }, node, context) {
    const startedMs = performance.now()
    const said = await runSource(stop, { ...context, node, called: 'stop' })
    const units = services.filter(service => !service.startsWith('/')).flatMap(service => service.split('|'))
    await noteTimedOutUnits({ node, services: units, waitedMs: performance.now() - startedMs }, context)
    return said
  },

  prove: ({ stop, provenByHealth }, node, { access, signal }) =>
    proofOf(
      eventually(
        `${node} is no longer ${provenByHealth ? 'healthy' : 'primary'}`,
        async signal => {
          // An active-active cluster may have only a health check.
          const word = await wordOf(node, { access, signal })
          const { whole: healthy, failures } = word
          const role = isPrimaryOfAny(word)
          const holds = role === undefined ? healthy : role
          const [value, state] = provenByHealth ? [healthy, 'healthy'] : [holds, 'primary']
          const unknown = ['no answer', ...Object.values(failures).slice(0, 1)].join(': ')
          const key = provenByHealth || role === undefined ? 'healthCheck' : 'isPrimary'
          const still = `still ${state}; make \`onNodes.stop\` stop the service that \`${key}\` tests`
          const observed = value === false ? `not ${state}` : value ? still : unknown
          return { value, satisfied: value === false, observed }
        },
        { within: `${Math.max(stoppedWithinMs, timeoutOf(stop) ?? 0)}ms`, every: '200ms', signal },
      ),
    ),

  heal(parameters, node, context) {
    const { stop, start, wasStandby } = parameters
    const late = {
      commandOn: longForm(stop).command === undefined ? undefined : node,
      timeoutMs: timeoutOf(stop),
      untilShown: () =>
        stopNodeKind.prove({ ...parameters, ...(wasStandby && { provenByHealth: true }) }, node, context),
    }
    return afterLateEffect(late, context, () => startAgain(start, node, context))
  },

  async proveHealed({ start, services = [] }, node, context) {
    const success = showsSuccess(start, node, context) ? 'succeeded' : 'printed no known error'
    const ended = isPlainCommand(start, context.access.target, node) ? 'exited 0' : success
    if (services.length === 0) return { proven: true, evidence: `${ended}: ${saySource(start)}` }
    return proofOf(
      eventually(
        `${services.join(' and ')} run on ${node} again`,
        async () => {
          const running = await thoseThatRun(services, node, context)
          const observed = running.length === 0 ? 'none is running' : `running: ${running.join(', ')}`
          return { value: running, satisfied: running.length === services.length, observed }
        },
        { within: serviceWithin, every: '500ms', signal: context.signal },
      ),
    )
  },

  plan: ({ stop, start }, node, target) => ({
    do: [describeSource(stop, node, target)],
    proof: [`the status of ${node} says that it is not primary`],
    undo: [describeSource(start, node, target)],
  }),

  undo: ({ start }, node) => `on ${node}: ${saySource(start)}`,
}

function startAgain(start: SourceLike, node: string, context: FaultContext): Promise<string> {
  return runSource(start, { ...context, node, called: 'start' }).catch(async (error: unknown) => {
    // An appliance may refuse to start what runs, as after a stop that failed.
    if (isPlainCommand(start, context.access.target, node) || error instanceof AccessError) throw error
    const word = await wordOf(node, context)
    if (!isPrimaryOfAny(word) && !(word.whole && /\balready\b/i.test(messageOf(error)))) throw error
    return `${node} is already running`
  })
}

function wordOf(node: string, { access, signal }: Pick<FaultContext, 'access' | 'signal'>): Promise<ExplainedWord> {
  return explainedWord(access as Access<GenericTarget>, node, signal)
}

/** A console and a page have neither an exit code nor a status, so only an expected text shows their success. */
function showsSuccess(action: SourceLike, name: string, { access: { target } }: FaultContext): boolean {
  const [source, node] = [longForm(action), nodeOf(target, name)]
  const isTyped = node && goesToConsole(source, target, node)
  return source.expect !== undefined || isExact(source) || (source.page === undefined && !isTyped)
}

/** How long the slower of the two commands may take. */
export function stopAndStartMs({ stop, start }: Partial<StopNode>): number {
  return Math.max(0, ...[stop, start].flatMap(source => (source ? (timeoutOf(source) ?? actionLimitMs) : [])))
}

export async function thoseThatRun(
  services: readonly string[],
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string[]> {
  const states = await Promise.all(services.map(service => runsAs(serviceCalled(service), node, context)))
  return services.filter((_, index) => states[index] !== undefined)
}
