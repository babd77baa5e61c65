// What the console and the page show in each state of an SSM cluster.
import type { ClusterNode } from '../../../cluster.ts'
import type { Partially } from '../../../scenario/steps/matching.ts'
import type { SsmCluster } from '../cluster.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import type { HaStatus } from '../parse/ha-status.ts'
import { degradedSentence, normalSentence } from '../readings/high-availability.ts'

/** Running and enabled at boot, on both servers (SSM-08). */
const daemons = { corosync: 'active/enabled', pacemaker: 'active/enabled', pcsd: 'active/enabled' }

/** `ha_status` of the active server while its standby streams. */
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

/** `ha_status` of the active server once its standby has caught up (SSM-08: lags of 0). */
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

/** `ha_status` of the active server while its standby is down: master, no rows. */
export function masterAlone(standby: ClusterNode): Partially<HaStatus> {
  return {
    cluster: 'running',
    replication: { role: 'master', peer: { name: standby.name, address: standby.address('public') }, toStandby: [] },
  }
}

/** `ha_status` of the active server while its peer is powered off, so that the peer's pcsd is Offline too. */
export function masterBesideDead(active: ClusterNode, lost: ClusterNode): Partially<HaStatus> {
  return { ...masterAlone(lost), pcsd: { [lost.name]: 'Offline', [active.name]: 'Online' } }
}

/** Matches a PostgreSQL LSN: https://www.postgresql.org/docs/15/datatype-pg-lsn.html */
export const replayLocation = /^[0-9A-F]+\/[0-9A-F]+$/

/** `ha_status` of the standby. */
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

/** PCSD Status with every node Online. pcsd keeps running when HA is stopped. */
export function pcsdOf({ nodes }: Pick<SsmCluster, 'nodes'>): Record<string, string> {
  return Object.fromEntries(nodes.map(({ name }) => [name, 'Online']))
}

/** `ha_status` on a server whose HA is stopped. */
export const stopped: Partially<HaStatus> = {
  cluster: 'stopped',
  replication: { role: 'down', peer: null, toStandby: [] },
}

/** `ha_status` on a server without a cluster. */
export const notEnabled: Partially<HaStatus> = { cluster: 'not-enabled', replication: null }

/** The page of a healthy cluster. */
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

/** The page while one server is down. */
export function degradedPage(cluster: SsmCluster, active: ClusterNode): Partially<HaPage> {
  const standby = cluster.otherThan(active)
  return {
    cluster: 'Degraded',
    message: degradedSentence,
    heartbeat: 'Disconnected',
    vip: cluster.vip,
    active: { ...tile(active), role: 'Active Server', state: 'Active' },
    standby: { ...tile(standby), role: 'Standby Server', state: 'Degraded' },
  }
}

/** The page while the heartbeat network is partitioned but both servers are up. */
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
