// An orderly reboot. The node comes back by itself, so the heal only waits, and never repairs a node that stays down.
import { AccessError } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { rebootName } from '../../history/vocabulary.ts'
import { bootLimitMs } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { lacksShell, nodeOf } from '../../own-commands.ts'
import { hasContainers, type Target } from '../../target/target.ts'
import { sayMs } from '../../time/duration.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'
import { inspected, kernelHazards } from '../own-kernel.ts'
import { byEngine } from './reboot/by-engine.ts'
import { byShell } from './reboot/by-shell.ts'
import { bySources, byUserSources } from './reboot/by-sources.ts'
import type { Before, BootState, RebootMethod, RebootSources } from './reboot/method.ts'

/** A wait gets this long even after its limit, which is enough for a slow login. */
const lastLookMs = 25_000
/** A node that still answers this long after the request has not accepted it. */
const beginsWithinMs = 120_000

interface Reboot {
  /** found by `prepare` */
  before?: Before
}

/**
 * Reboots the node in an orderly way, without power control. The fault ends by itself when the node is back, and
 * `heal()` waits for that. A quick reboot need not cause a failover.
 */
export function reboot(node: NodeLike): Fault<Reboot> {
  const title = message('fault.reboot', 'reboot {node}', { node: nameOf(node) })
  return { kind: rebootName, node: nameOf(node), parameters: {}, title }
}

/** `ofProduct` gives the commands of a built-in product that has its own. */
export function rebootKindWith(ofProduct: (target: Target) => RebootSources | undefined): FaultKind<Reboot> {
  const methodFor = (node: string, target: Target): RebootMethod => {
    const sources = ofProduct(target)
    return sources ? bySources(sources) : usualMethod(node, target)
  }
  const until = (wanted: BootState[], { before }: Reboot, node: string, context: Waiting): Promise<Proof> =>
    untilState(wanted, { method: methodFor(node, context.access.target), before: inspected(before), node }, context)
  return {
    name: rebootName,
    what: 'Reboots a node in an orderly way.',
    details: 'The fault ends when the node answers in a new boot. Haywire does not reset a node that stays down.',
    graceful: true,
    effect: () => 'off',
    mechanism: 'reboot',
    keepsPower: true,
    needs: [],
    step: { alias: 'reboot', make: node => reboot(node) },
    hazards: kernelHazards(),
    whyImpossible: (_parameters, node, target) => methodFor(node, target).whyImpossible?.(node, target),

    async prepare(_parameters, node, context) {
      const method = methodFor(node, context.access.target)
      const why = method.whyImpossible?.(node, context.access.target)
      if (why !== undefined) throw new Error(why)
      return { before: { boot: await method.inspect(node, context), atMs: Date.now() } }
    },

    inject: ({ before }, node, context) =>
      methodFor(node, context.access.target).request(inspected(before), node, context),

    prove: async (parameters, node, context) =>
      methodFor(node, context.access.target).proof ??
      until(['down', 'rebooted'], parameters, node, { ...context, limitMs: bootLimitMs(context.access.target) }),

    untilOver: (parameters, node, context) => until(['rebooted'], parameters, node, context),

    async heal(parameters, node, context) {
      if (!parameters.before) return
      if (context.unproven) {
        await methodFor(node, context.access.target).finish?.(parameters.before, node, context)
        // Even a request that seemed to fail may have been accepted.
        await until(['down', 'rebooted'], parameters, node, { ...context, limitMs: beginsWithinMs })
      }
      const back = await until(['rebooted', 'unchanged'], parameters, node, context)
      if (!back.proven) throw new Error(back.why)
    },

    proveHealed: async (parameters, node, context) =>
      parameters.before
        ? until(['rebooted', 'unchanged'], parameters, node, context)
        : { proven: true, evidence: 'no reboot was requested' },

    plan: (_parameters, node, target) => ({
      ...methodFor(node, target).plan(node, target),
      undo: [`nothing: wait up to ${sayMs(returnLimitMs(target))} for ${node} to come back by itself`],
    }),

    undo: (_parameters, node) => `if ${node} does not come back, look at its console, and then reset or start it`,
  }
}

export const gracefulRebootKind = rebootKindWith(() => undefined)

function usualMethod(node: string, target: Target): RebootMethod {
  if (hasContainers(target) || target.power?.driver === 'engine') return byEngine
  const { onNodes = {} } = target as { onNodes?: Partial<RebootSources> }
  const own = nodeOf(target, node)?.role === undefined ? onNodes : {}
  return lacksShell(target, node) ? byUserSources(own) : byShell(own.reboot)
}

function returnLimitMs(target: Target): number {
  return Math.max(bootLimitMs(target), target.bounds.convergenceMs ?? 0)
}

type Waiting = Pick<FaultContext, 'access' | 'signal'> & { limitMs?: number }

const says: Record<BootState, string> = {
  down: 'does not answer',
  unchanged: 'answers, and has not rebooted',
  rebooted: 'answers in a new boot',
}

/** The limit counts from the request, so that the run, the guardian and `haywire heal` do not each wait in full. */
async function untilState(
  wanted: BootState[],
  { method, before, node }: { method: RebootMethod; before: Before; node: string },
  { access, signal, limitMs = returnLimitMs(access.target) }: Waiting,
): Promise<Proof> {
  const observe = async (until: AbortSignal): Promise<PollResult<BootState>> => {
    const state = await method.stateOf(before, node, { access, signal: until }).catch(downIfLost)
    until.throwIfAborted()
    return { value: state, satisfied: wanted.includes(state), observed: `${node} ${says[state]}` }
  }
  const leftS = Math.ceil(Math.max(lastLookMs, Math.min(limitMs, before.atMs + limitMs - Date.now())) / 1000)
  const what = `${node} ${wanted.includes('down') ? 'goes down' : 'is back from its reboot'}`
  return proofOf(eventually(what, observe, { within: `${leftS}s`, every: method.every, signal }))
}

function downIfLost(error: unknown): BootState {
  if (error instanceof AccessError && ['unreachable', 'timeout', 'broken'].includes(error.kind)) return 'down'
  throw error
}
