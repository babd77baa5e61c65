// The health check of an SSM cluster: the consoles, the page and the VIP agree on one master with a streaming standby,
// and no transition is in progress.
import type { SsmCluster } from './cluster.ts'
import { unlike } from '../../scenario/steps/matching.ts'
import type { PollResult } from '../../time/eventually.ts'
import { unsettledIn } from './parse/cluster-top.ts'
import type { SsmConsole } from './access/console.ts'
import type { SsmGui } from './access/gui.ts'
import type { HaStatus } from './parse/ha-status.ts'
import { readsGui } from './target.ts'
import { serverAt } from './access/server-at.ts'

export async function health(
  cluster: SsmCluster,
  console: SsmConsole,
  gui: SsmGui,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  const statuses = await Promise.all(
    cluster.nodes.map(async node => ({ node, ...(await console.haStatus(node, signal)) })),
  )
  const masters = statuses.filter(({ status }) => status.replication?.role === 'master')
  const [master, ...more] = masters
  if (!master || more.length > 0)
    return unlike(
      undefined,
      'expected one replication master, but ' +
        statuses
          .map(({ node, status }) => `${node} says ${status.replication?.role ?? 'HA is not enabled'}`)
          .join(' and '),
    )
  const unhealthy = Object.entries({ ...master.status.daemons, ...master.status.pcsd }).find(
    ([, state]) => !['active/enabled', 'Online'].includes(state),
  )
  if (unhealthy) return unlike(undefined, `${master.node} says ${unhealthy[0]}: ${unhealthy[1]}`)
  // Two servers that have just reconnected may each look healthy for a moment and then restart their resources.
  const [unsettled] = statuses.flatMap(({ node, transcript }) =>
    unsettledIn(transcript).map(line => `${node} says ${JSON.stringify(line)}`),
  )
  if (unsettled) return unlike(undefined, unsettled)
  const standby = cluster.otherThan(master.node)
  const [sender, ...others] = master.status.replication?.toStandby ?? []
  const { heartbeat = sender?.clientAddr } = standby.addresses
  if (!sender || others.length > 0 || sender.state !== 'streaming' || sender.clientAddr !== heartbeat)
    return unlike(undefined, `${master.node} does not stream to ${standby} at ${heartbeat}: ${describe(master.status)}`)
  const slave = statuses.find(({ node }) => node === standby)?.status.replication
  if (slave?.role !== 'slave' || slave.peer?.name !== master.node.name)
    return unlike(
      undefined,
      `${standby} does not follow ${master.node}: it says ${slave?.role ?? 'nothing'} of ` +
        `${slave?.peer?.name ?? 'no peer'}`,
    )
  const answer = await serverAt(cluster.vip, cluster.target, signal)
  // If this host cannot tell which server answered, the page below identifies it.
  if (!answer.serves || (answer.server ?? master.node.name) !== master.node.name)
    return unlike(undefined, `the VIP is not served by the master ${master.node}: ${answer.observed}`)
  const roles = `${master.node} is active, ${standby} streams`
  if (!readsGui(cluster.target)) return { value: master.node.name, satisfied: true, observed: roles }
  const page = await gui.haPage(signal)
  if (page.cluster !== 'Normal' || page.heartbeat !== 'Connected')
    return unlike(undefined, `the page shows ${page.cluster}, heartbeat ${page.heartbeat}: ${page.message}`)
  if (page.active.node !== master.node.name)
    return unlike(undefined, `the page shows ${page.active.node} as active, but ${master.node} is master`)
  return {
    value: master.node.name,
    satisfied: true,
    observed: `${roles}, the page shows Normal`,
  }
}

function describe(status: HaStatus): string {
  const rows = status.replication?.toStandby ?? []
  return rows.length === 0 ? 'no rows' : rows.map(({ clientAddr, state }) => `${clientAddr} ${state}`).join(', ')
}
