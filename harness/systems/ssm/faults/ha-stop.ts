// Stops and restarts HA on a node through SSM's console: the planned way to move the service.
import { AccessError, type Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import { eventually } from '../../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { SsmConsole } from '../access/console.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { answered } from '../../../access/unanswered.ts'
import { ifChecked, ifReadable } from '../../../unreadable.ts'
import { told } from '../facts/values.ts'

/** A stop demotes the database and stops each resource in turn. A start may have to copy the database. */
const commandLimitMs = 120_000
/** The peer's role line changes only when its database is promoted (SSM-17), up to 90 s later. */
const seenByPeerWithin = '120s'
/**
 * An abandoned stop may still be in progress. The cluster then reports that it is running, but refuses other commands
 * until it has stopped. The stop waits up to 90 s for the peer's promotion.
 */
const stopEndsWithin = '120s'

type HaStop = Record<string, never>

/** Stops HA on a server with `ha_cluster_stop`. Healing starts it again. */
export function haStop(node: NodeLike): Fault<HaStop> {
  return { kind: 'ha-stop', node: nameOf(node), parameters: {}, title: commandOn('ha_cluster_stop', node) }
}

export const haStopKind: FaultKind<HaStop> = {
  name: 'ha-stop',
  what: "Stops HA on a node with the product's own command (ha_cluster_stop).",
  details: 'This is a planned switchover, not a failure. Healing starts HA again (ha_cluster_start).',
  effect: () => 'stopped',
  needs: ['console'],
  step: { alias: 'stop', make: node => haStop(node) },

  async prepare(parameters, node, { access, signal }) {
    const { status } = await new SsmConsole(access).haStatus(node, signal)
    if (status.cluster !== 'running')
      throw new Error(`the cluster is not running on ${node} (${status.cluster}), so it cannot be stopped`)
    return parameters
  },

  inject: (_parameters, node, context) => command(node, 'ha_cluster_stop', context),

  async prove(_parameters, node, { access, signal }) {
    return proofOf(
      eventually(
        `${node} reports that its cluster is stopped, and its peers no longer replicate to it`,
        async () => {
          const [own, ...peers] = await Promise.all([
            ownView(node, access, signal),
            ...peersOf(node, access).map(peer => peerView(peer, node, access, signal)),
          ])
          const views = [own, ...peers]
          return {
            value: views,
            satisfied: views.every(({ satisfied }) => satisfied),
            observed: views.map(({ observed }) => observed).join('; '),
          }
        },
        { within: seenByPeerWithin, every: '200ms', signal },
      ),
    )
  },

  async inForce(_parameters, node, { access, signal }) {
    const { satisfied, observed } = await ownView(node, access, signal)
    return satisfied
      ? { proven: true, evidence: observed }
      : { proven: false, why: `${observed}, although Haywire did not start it` }
  },

  async heal(_parameters, node, context) {
    const { value } = await eventually(
      `${node} starts its cluster`,
      async () => {
        const said = await command(node, 'ha_cluster_start', context)
        return { value: said, satisfied: true, observed: said }
      },
      { within: stopEndsWithin, every: '1s', signal: context.signal },
    )
    return value
  },

  async proveHealed(_parameters, node, { access, signal }) {
    return proofOf(
      eventually(
        `${node} reports that its cluster is running`,
        async () => {
          const { status } = await new SsmConsole(access).haStatus(node, signal)
          return {
            value: status,
            satisfied: status.cluster === 'running',
            observed: `${node}: cluster ${status.cluster}`,
          }
        },
        // No document says how long a start takes.
        { within: `${bootLimitMs(access.target)}ms`, every: '200ms', signal },
      ),
    )
  },

  plan: (_parameters, node) => ({
    do: [`in the console of ${node}: ha_cluster_stop`],
    proof: [`${node} reports a stopped cluster, and its peer no replication to it, within ${seenByPeerWithin}`],
  }),

  undo: (_parameters, node) => `ha_cluster_start in the console of ${node}`,
}

async function command(
  node: string,
  name: string,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string> {
  const { code, stdout, stderr } = await access.console(node).run(name, { signal, timeoutMs: commandLimitMs })
  const said = stdout + stderr
  if (code !== null && code !== 0) throw new Error(`${name} on ${node} exited with code ${code}:\n${said.trim()}`)
  return answered(`${name} on ${node}`, said)
}

type View = { satisfied: boolean; observed: string }

async function ownView(node: string, access: Access, signal: AbortSignal): Promise<View> {
  const { status } = await new SsmConsole(access).haStatus(node, signal)
  const role = ifReadable(() => status.replication?.role)
  const stillHas = status.cluster === 'stopped' && (role === 'master' || role === 'slave')
  return {
    satisfied: status.cluster === 'stopped' && !stillHas,
    observed: `${node}: cluster ${status.cluster}${stillHas ? `, but its database is still ${role}` : ''}`,
  }
}

async function peerView(peer: string, node: string, access: Access, signal: AbortSignal): Promise<View> {
  try {
    const { status } = await new SsmConsole(access).haStatus(peer, signal)
    const addresses = Object.values(access.target.nodes.find(({ name }) => name === node)?.addresses ?? {})
    const streams = ifChecked(() =>
      (status.replication?.toStandby ?? []).filter(({ clientAddr }) => addresses.includes(clientAddr)),
    )
    if (!streams) return { satisfied: true, observed: `${peer}: its standbys are not checked` }
    return {
      satisfied: streams.length === 0,
      observed: `${peer}: cluster ${told(() => status.cluster)}, ${streams.length > 0 ? 'still streams' : 'no stream'} to ${node}`,
    }
  } catch (error) {
    // If the peer is down too, the node's own status has to suffice.
    if (error instanceof AccessError && error.kind === 'unreachable')
      return { satisfied: true, observed: `${peer}: cannot be reached` }
    throw error
  }
}

function peersOf(node: string, { target }: Access): string[] {
  return target.nodes.map(({ name }) => name).filter(name => name !== node)
}
