// Kills all processes of a service with SIGKILL. Restarting it is up to the product.
import { AccessError } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import { message, nested } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { limited } from '../../time/deadline.ts'
import type { Fault, FaultContext, FaultKind, FaultPlan, Proof } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import type { ProcessIdentity } from '../../host/process-identity.ts'
import { alsoInPods, type SignalledInPod } from './in-pods.ts'
import { alsoInContainers, type KilledInContainer } from './main-process.ts'
import { asRoot, goneWithPower, proofOf, serviceMs, serviceWithin, unlessOff } from '../on-node.ts'
import {
  processesOf,
  runningService,
  runsAs,
  sayService,
  signalAll,
  stillThere,
  plannedSignal,
  type Service,
} from './processes.ts'
import { rootRuns } from '../planned.ts'

/** SIGKILL takes effect when the process is next scheduled; one in uninterruptible sleep waits for its disk. */
const goneWithin = '5s'
/** Give up on a service that forks faster than it can be killed. */
const roundsMax = 10
/** The node may have been fenced since the kill. This query is only informative and must not delay healing. */
const sampleTimeoutMs = 3000

interface KillProcess extends KilledInContainer, SignalledInPod {
  /** only the processes that have this among their arguments */
  argument?: string
  /** found on the node before the kill */
  found?: { service: Service; processes: ProcessIdentity[] }
}

/**
 * Kills a service with SIGKILL. A single name is a systemd unit (`corosync`, `ssm-guard.service`) or, if there is no
 * such unit, an exact process name. Several names are process names.
 */
export function killProcess(node: NodeLike, ...names: string[]): Fault<KillProcess> {
  return {
    kind: 'kill-process',
    node: nameOf(node),
    parameters: { names },
    title: message('fault.kill-process', 'kill {process} on {node}', {
      process: nested(sayService({ names })),
      node: nameOf(node),
    }),
  }
}

/** Like `killProcess`, but only for the processes with this argument, such as the image of one virtual machine. */
export function killProcessWith(node: NodeLike, argument: string, ...names: string[]): Fault<KillProcess> {
  return {
    kind: 'kill-process',
    node: nameOf(node),
    parameters: { names, argument },
    title: message('fault.kill-process-with-argument', 'kill {process} with {argument} on {node}', {
      process: nested(sayService({ names })),
      argument,
      node,
    }),
  }
}

const killing = alsoInContainers<KillProcess>({
  name: 'kill-process',
  what: 'Kills a service on a node with SIGKILL.',
  details:
    'Kills all processes of its systemd unit, or those of one instance with the given names. Healing starts the unit ' +
    'if it is enabled at boot and still down, and the units that stopped with it. ' +
    'Everything else is left to the product.',
  effect: () => 'hurt',
  mechanism: 'kill',
  stops: ({ found }) => found?.service.inUnits ?? [],
  needs: ['root-shell'],
  step: faultStep({
    parameters: { process: takes.listOf(takes.text), argument: optional(takes.text) },
    make: (node, { process: names, argument }) =>
      argument === undefined ? killProcess(node, ...names) : killProcessWith(node, argument, ...names),
  }),
  returnsBy: 'restart',

  async prepare({ names, argument }, node, context) {
    const wanted = { names, ...(argument === undefined ? {} : { argument }) }
    const { service, processes } = await runningService(wanted, node, context)
    return { ...wanted, found: { service, processes: processes.map(({ pid, startTime }) => ({ pid, startTime })) } }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the processes are not known: call prepare first')
    // In ticks of 10 ms, like process start times. Every process that started before this must die, late forks too.
    const killedAt = Math.round(Number((await asRoot(node, 'cat /proc/uptime', context)).split(' ')[0]) * 100)
    let left: ProcessIdentity[] = found.processes
    for (let round = 0; left.length > 0; round += 1) {
      if (round === roundsMax)
        throw new Error(
          `${sayService(found.service)} still has processes after ${roundsMax} rounds of SIGKILL: ${left.map(({ pid }) => pid).join(', ')}`,
        )
      await asRoot(node, signalAll('KILL', left), context)
      left = (await processesOf(found.service, node, context)).filter(
        ({ startTime, pid }) => Number(startTime) < killedAt && !found.processes.some(killed => killed.pid === pid),
      )
    }
  },

  async prove({ found }, node, context) {
    if (!found) return { proven: false, why: 'the processes are not known' }
    return proofOf(
      eventually(
        `the processes of ${sayService(found.service)} are gone`,
        async () => {
          const left = await stillThere(found.processes, node, context)
          return {
            value: left,
            satisfied: left.length === 0,
            observed:
              left.length === 0
                ? `gone: ${found.processes.map(({ pid }) => pid).join(', ')}`
                : `still there: ${left.map(({ pid }) => pid).join(', ')}`,
          }
        },
        { within: goneWithin, every: '20ms', signal: context.signal },
      ),
    )
  },

  async heal({ found }, node, context) {
    const unit = found?.service.unit
    if (!unit?.enabled) return
    await unlessOff(node, context, () =>
      asRoot(
        node,
        `state=$(systemctl is-active ${unit.id}); case $state in inactive|failed|deactivating) systemctl start ${unit.id};; esac`,
        { ...context, lastsMs: serviceMs },
      ),
    )
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const { unit } = found.service
    if (!unit?.enabled) return leftToCluster(found.service, node, context)
    if ((await unlessOff(node, context, () => asRoot(node, ':', context))) === 'off') return goneWithPower
    return proofOf(
      eventually(
        `${unit.id} is active again`,
        async () => {
          const state = (await asRoot(node, `systemctl is-active ${unit.id}; exit 0`, context)).trim()
          return { value: state, satisfied: state === 'active', observed: `${unit.id} is ${state}` }
        },
        { within: serviceWithin, every: '100ms', signal: context.signal },
      ),
    )
  },

  plan: plannedKill,

  undo: ({ found }, node) =>
    found?.service.unit
      ? `as root on ${node}: systemctl start ${found.service.unit.id}, if it should run there`
      : `nothing to undo on ${node}; the cluster restarts its own services`,
})

export const killProcessKind: FaultKind<KillProcess> = alsoInPods(killing)

export function plannedKill(service: KillProcess, node: string): FaultPlan & { undo: string[] } {
  return {
    do: [rootRuns(node, plannedSignal('KILL', service))],
    proof: [`those processes are gone within ${goneWithin}`],
    undo: [rootRuns(node, 'systemctl start UNIT, if it is an enabled unit that has stayed down')],
  }
}

/** Haywire does not start what a boot would not start, because the cluster manager may have moved it on purpose. */
async function leftToCluster(service: Service, node: string, context: FaultContext): Promise<Proof> {
  const called = `${sayService(service)} on ${node}`
  using limit = limited(sampleTimeoutMs, context.signal)
  try {
    const evidence = (await runsAs(service, node, { ...context, signal: limit.signal }))
      ? `${called} runs again`
      : `${called} is not running, and Haywire has not started it: that is left to the cluster`
    return { proven: true, evidence }
  } catch (error) {
    if (!limit.expired && !(error instanceof AccessError)) throw error
    return {
      proven: true,
      evidence: `the kill needs no undo; ${node} does not answer, so it is unknown what runs there`,
    }
  }
}
