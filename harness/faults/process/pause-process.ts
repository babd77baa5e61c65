// Makes a service hang with SIGSTOP, and resumes it with SIGCONT. It keeps its sockets and its memory.
import { nameOf, type NodeLike } from '../../cluster.ts'
import { message, nested } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import type { ProcessIdentity } from '../../host/process-identity.ts'
import { applyWithRollback, disarm, disarmByHand, onlyIfArmed, proofIfOffOrArmed } from '../armed-undo.ts'
import { alsoInPods, type SignalledInPod } from './in-pods.ts'
import { asRoot, proofOf, unlessOff } from '../on-node.ts'
import {
  processesOf,
  runningService,
  sayService,
  signalAll,
  stillThere,
  plannedSignal,
  type Service,
} from './processes.ts'
import { rootRuns, armedRuns } from '../planned.ts'

/** A process stops when it is next scheduled. */
const stoppedWithin = '5s'
/** Give up on a service that forks faster than it can be stopped. */
const roundsMax = 10

interface PauseProcess extends SignalledInPod {
  /** only the processes that have this among their arguments */
  argument?: string
  /** found on the node before the pause */
  found?: { service: Service; processes: ProcessIdentity[] }
}

/**
 * Pauses a service with SIGSTOP; healing resumes it. A single name is a systemd unit (`corosync`, `ssm-guard.service`)
 * or, if there is no such unit, an exact process name. Several names are process names.
 */
export function pauseProcess(node: NodeLike, ...names: string[]): Fault<PauseProcess> {
  return {
    kind: 'pause-process',
    node: nameOf(node),
    parameters: { names },
    title: message('fault.pause-process', 'pause {process} on {node}', {
      process: nested(sayService({ names })),
      node: nameOf(node),
    }),
  }
}

/** Like `pauseProcess`, but only for the processes with this argument. */
export function pauseProcessWith(node: NodeLike, argument: string, ...names: string[]): Fault<PauseProcess> {
  return {
    kind: 'pause-process',
    node: nameOf(node),
    parameters: { names, argument },
    title: message('fault.pause-process-with-argument', 'pause {process} with {argument} on {node}', {
      process: nested(sayService({ names })),
      argument,
      node,
    }),
  }
}

export const pauseProcessKind: FaultKind<PauseProcess> = alsoInPods<PauseProcess>({
  name: 'pause-process',
  what: 'Pauses a service on a node with SIGSTOP. Healing resumes it with SIGCONT.',
  details:
    'Pauses all processes of its systemd unit, or those of one instance with the given names. ' +
    'The kernel still accepts connections.',
  effect: () => 'hurt',
  mechanism: 'hang',
  needs: ['root-shell'],
  step: faultStep({
    parameters: { process: takes.listOf(takes.text), argument: optional(takes.text) },
    make: (node, { process: names, argument }) =>
      argument === undefined ? pauseProcess(node, ...names) : pauseProcessWith(node, argument, ...names),
  }),
  returnsBy: 'resumption',
  needsNoFailover: true,
  serviceExample: service => ({
    name: 'hang',
    says: `has a hanging ${service}`,
    code: node => `t.pauseService(${node}, '${service}')`,
    since: 1,
    order: 2,
    needs: ['root-shell', 'services'],
    genericOnly: true,
  }),

  async prepare({ names, argument }, node, context) {
    const wanted = { names, ...(argument === undefined ? {} : { argument }) }
    const { service, processes } = await runningService(wanted, node, context)
    const stopped = processes.filter(({ state }) => state === 'T')
    if (stopped.length > 0)
      throw new Error(
        `${sayService({ names })} on ${node} is already paused before the fault: ` +
          `${stopped.map(({ pid }) => pid).join(', ')}`,
      )
    return { ...wanted, found: { service, processes: processes.map(({ pid, startTime }) => ({ pid, startTime })) } }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the processes are not known: call prepare first')
    const { lease } = context
    const describeUndo = `the node resumes ${sayService(found.service)}`
    let next: ProcessIdentity[] = found.processes
    for (let round = 0; next.length > 0; round += 1) {
      if (round === roundsMax)
        throw new Error(`${sayService(found.service)} still forks after ${roundsMax} rounds of SIGSTOP`)
      const apply = `${record(lease, next)}\n${signalAll('STOP', next)}`
      // The service may be what carries our session, such as a VPN client.
      if (round === 0) await applyWithRollback(node, { apply, undo: goOn(lease), describeUndo }, context)
      else await asRoot(node, `${onlyIfArmed(lease)}\n${apply}`, context)
      // PID 1 ignores SIGSTOP from its own namespace, but not SIGCONT.
      if (next.some(({ pid }) => pid === 1)) await context.access.container?.(node)?.signalMain('STOP')
      const known = await recorded(lease, node, context)
      // Catch the processes that were forked while the others were being stopped.
      next = (await processesOf(found.service, node, context)).filter(
        ({ pid, startTime }) => !known.some(process => process.pid === pid && process.startTime === startTime),
      )
    }
  },

  async prove({ found }, node, context) {
    if (!found) return { proven: false, why: 'the processes are not known' }
    return proofOf(
      eventually(
        `every process of ${sayService(found.service)} is stopped`,
        async () => ({ value: undefined, ...(await pauseOf(node, context)) }),
        { within: stoppedWithin, every: '20ms', signal: context.signal },
      ),
    )
  },

  async inForce(_parameters, node, context) {
    const { satisfied, gone, observed } = await pauseOf(node, context)
    // A product may kill a service that hangs. That is correct behaviour, and does not count as an early heal.
    return satisfied || gone ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal({ found }, node, context) {
    const { lease } = context
    await unlessOff(node, context, () =>
      asRoot(node, `${goOn(lease)}\n${signalAll('CONT', found?.processes ?? [])}\n${disarm(lease)}`, context),
    )
  },

  async proveHealed({ found }, node, context) {
    const early = await proofIfOffOrArmed(node, context)
    if (early) return early
    return proofOf(
      eventually(
        `no process of ${found ? sayService(found.service) : 'it'} is stopped`,
        async () => {
          const stopped = (await stillThere(found?.processes ?? [], node, context)).filter(({ state }) => state === 'T')
          return {
            value: stopped,
            satisfied: stopped.length === 0,
            observed:
              stopped.length === 0
                ? 'none of its processes is stopped'
                : `still stopped: ${stopped.map(({ pid }) => pid).join(', ')}`,
          }
        },
        { within: stoppedWithin, every: '20ms', signal: context.signal },
      ),
    )
  },

  plan: (service, node) => ({
    do: armedRuns(node, plannedSignal('STOP', service)),
    proof: [`those processes are stopped within ${stoppedWithin}`],
    undo: [rootRuns(node, plannedSignal('CONT', service))],
  }),

  undo: ({ found }, node, lease) =>
    `as root on ${node}: sh /run/haywire-${lease}.undo, or kill -CONT ${found?.processes.map(({ pid }) => pid).join(' ') ?? 'PID…'}; then ${disarmByHand(lease)}`,
})

async function pauseOf(
  node: string,
  context: FaultContext,
): Promise<{ satisfied: boolean; /** somebody has killed them all */ gone: boolean; observed: string }> {
  const seen = await stillThere(await recorded(context.lease, node, context), node, context)
  return {
    gone: seen.length === 0,
    satisfied: seen.length > 0 && seen.every(({ state }) => state === 'T'),
    observed:
      seen.length > 0
        ? `states: ${seen.map(({ pid, state }) => `${pid} ${state}`).join(', ')}`
        : 'all processes are gone',
  }
}

/** A file on the node that lists the stopped processes, one `PID:STARTTIME` per line, written before the signal. */
function pidsFile(lease: string): string {
  return `/run/haywire-${lease}.pids`
}

function record(lease: string, processes: ProcessIdentity[]): string {
  return `printf '%s\\n' ${processes.map(({ pid, startTime }) => `${pid}:${startTime}`).join(' ')} >> ${pidsFile(lease)}`
}

async function recorded(
  lease: string,
  node: string,
  context: Parameters<typeof asRoot>[2],
): Promise<ProcessIdentity[]> {
  const lines = (await asRoot(node, `sort -u ${pidsFile(lease)}`, context)).split('\n').filter(line => line !== '')
  return lines.map(line => {
    const [pid = '', startTime = ''] = line.split(':')
    return { pid: Number(pid), startTime }
  })
}

/** Shell commands that resume every process that the fault stopped. */
function goOn(lease: string): string {
  return `if [ -f ${pidsFile(lease)} ]; then
  while IFS=: read -r pid start; do
    stat=$(cat /proc/$pid/stat 2>/dev/null) || continue
    set -- \${stat##*) }
    if [ "\${20}" = "$start" ]; then kill -CONT $pid; fi
  done < ${pidsFile(lease)}
fi`
}
