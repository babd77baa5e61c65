// What console and page show of an SSM cluster in each of its states.
import type { ClusterNode } from '../../cluster.ts'
import type { Partially } from '../../steps/matching.ts'
import type { SsmCluster } from './cluster.ts'
import type { HaPage } from './pages/high-availability.ts'
import type { HaStatus } from './parse/ha-status.ts'
import { normalSentence } from './readings.ts'

/** They run, and a boot starts them; on both servers (SSM-08). */
const daemons = { corosync: 'active/enabled', pacemaker: 'active/enabled', pcsd: 'active/enabled' }

/** `ha_status` of the active server while its standby streams (G-SSM-1). */
export function masterOf(standby: ClusterNode): Partially<HaStatus> {
  return {
    cluster: 'running',
    daemons,
    replication: {
      role: 'master',
      peer: { name: standby.name, address: standby.address('public') },
      toStandby: [{ clientAddr: standby.address('heartbeat'), state: 'streaming' }],
    },
  }
}

/** The same once the standby has all that was written (SSM-08: lags of 0). */
export function masterCaughtUp(standby: ClusterNode): Partially<HaStatus> {
  const expected = masterOf(standby)
  return {
    ...expected,
    replication: {
      ...expected.replication,
      toStandby: [
        { clientAddr: standby.address('heartbeat'), state: 'streaming', writeLag: 0, flushLag: 0, replayLag: 0 },
      ],
    },
  }
}

/** `ha_status` of the active server while its standby is away: master, no rows (G-SSM-4b). */
export function masterAlone(standby: ClusterNode): Partially<HaStatus> {
  return {
    cluster: 'running',
    replication: { role: 'master', peer: { name: standby.name, address: standby.address('public') }, toStandby: [] },
  }
}

/** The same beside a server without power: of that one pcsd is silent, too. */
export function masterBesideDead(active: ClusterNode, lost: ClusterNode): Partially<HaStatus> {
  return { ...masterAlone(lost), pcsd: { [lost.name]: 'Offline', [active.name]: 'Online' } }
}

/** As PostgreSQL prints an LSN: https://www.postgresql.org/docs/15/datatype-pg-lsn.html */
export const replayLocation = /^[0-9A-F]+\/[0-9A-F]+$/

/** `ha_status` of the standby (G-SSM-2). */
export function slaveOf(active: ClusterNode): Partially<HaStatus> {
  return {
    cluster: 'running',
    daemons,
    replication: {
      role: 'slave',
      peer: { name: active.name, address: active.address('public') },
      toStandby: [],
      replayLocation,
    },
  }
}

/** What `ha_status` says of pcsd: it runs where HA is stopped as well (G-SSM-4b). */
export function pcsdOf({ nodes }: Pick<SsmCluster, 'nodes'>): Record<string, string> {
  return Object.fromEntries(nodes.map(({ name }) => [name, 'Online']))
}

/** `ha_status` on a server whose HA is stopped (G-SSM-4). */
export const stopped: Partially<HaStatus> = {
  cluster: 'stopped',
  replication: { role: 'down', peer: null, toStandby: [] },
}

/** `ha_status` on a server without a cluster (G-SSM-8). */
export const notEnabled: Partially<HaStatus> = { cluster: 'not-enabled', replication: null }

/** The page of a healthy cluster (G-SSM-9). */
export function normalPage(cluster: SsmCluster, active: ClusterNode): Partially<HaPage> {
  const standby = cluster.otherThan(active)
  return {
    cluster: 'Normal',
    message: normalSentence,
    heartbeat: 'Connected',
    vip: cluster.vip,
    active: { ...tile(active), role: 'Active Server', state: 'Active' },
    standby: { ...tile(standby), role: 'Standby Server', state: 'Standby' },
  }
}

/** The page while one server is away (G-SSM-9). */
export function degradedPage(cluster: SsmCluster, active: ClusterNode): Partially<HaPage> {
  const standby = cluster.otherThan(active)
  return {
    cluster: 'Degraded',
    message: 'The cluster is degraded One of the cluster nodes is offline',
    heartbeat: 'Disconnected',
    vip: cluster.vip,
    active: { ...tile(active), role: 'Active Server', state: 'Active' },
    standby: { ...tile(standby), role: 'Standby Server', state: 'Degraded' },
  }
}

/** The page while the servers hear each other, but not over the heartbeat network. */
export function isolatedPage(active: ClusterNode, standby: ClusterNode): Partially<HaPage> {
  return {
    cluster: 'Degraded',
    heartbeat: 'Disconnected',
    active: { node: active.name, state: 'Active' },
    standby: { node: standby.name, state: 'Degraded' },
  }
}

function tile(node: ClusterNode): { node: string; publicAddress: string; heartbeatAddress: string } {
  return { node: node.name, publicAddress: node.address('public'), heartbeatAddress: node.address('heartbeat') }
}
