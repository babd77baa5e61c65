// Deploys a cluster from two stand-alone servers: generate keys on the first, give the public key to a fresh second
// server, and deploy from the first. No document shows the output of the three commands.
import type { ClusterNode } from '../../../cluster.ts'
import type { Entered } from '../access/console.ts'
import type { Ssm } from './expectations.ts'
import { masterOf, notEnabled, slaveOf } from './shown.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { Unreadable } from '../../../unreadable.ts'

/** The two servers in deployment order. Keys are generated on the first, whichever server is active. */
export function deployedFromTo({ cluster }: Ssm): { first: ClusterNode; second: ClusterNode } {
  return { first: cluster.node('primary-node'), second: cluster.node('secondary-node') }
}

/** The console command that provisions a standby, with the primary's public key as its answer. */
export function provision(key: string): Entered {
  return { command: 'ha_provision_standby', answer: { question: 'has printed on primary-node:', text: key } }
}

/** Reinstalls the second server, because a server that was torn down cannot join a cluster again. */
export async function reinstallSecond(ssm: Ssm): Promise<void> {
  const { second } = deployedFromTo(ssm)
  await ssm.reinstall(second)
  await ssm.expectStatus(second, notEnabled, { within: ssm.timeouts.rejoin })
}

/** Runs `ha_generatekeys` on the first server and returns the public key. */
export async function generateKeys(ssm: Ssm, rows: string[]): Promise<string> {
  const publicKey = /\b(?:ecdsa|ssh)-\S+ AAAA\S+(?: \S+$)?/m
  const { first } = deployedFromTo(ssm)
  const keys = await ssm.enter(first, { command: 'ha_generatekeys' })
  if (!ssm.story.dryRun && !publicKey.test(keys))
    throw new Unreadable('Haywire finds no public key in the output of ha_generatekeys')
  await ssm.expectSaid(first, 'ha_generatekeys', keys, publicKey, rows)
  return publicKey.exec(keys)?.[0] ?? ''
}

const successOf: Record<string, string> & Record<'ha_provision_standby' | 'ha_deploy', string> = {
  ha_provision_standby: 'This server is ready to become the standby',
  ha_deploy: 'HA cluster has been deployed',
}

/** Enters a command of the deployment out of turn, and expects a refusal that says why. */
export async function expectRefusal(
  ssm: Ssm,
  node: ClusterNode,
  { called, why, rows, ...entered }: Entered & { called: string; why: string; rows: string[] },
): Promise<void> {
  ssm.story.requireNoDoubt()
  const instead = successOf[entered.command] ?? ''
  await ssm.expectDocumented(node, called, await ssm.enter(node, entered), { says: [why], instead, rows })
}

/** Provisions the standby, deploys the cluster, and waits until the first server serves and the second replicates. */
export async function deploy(ssm: Ssm, key: string, rows: string[]): Promise<void> {
  const { first, second } = deployedFromTo(ssm)
  ssm.story.requireNoDoubt()
  await ssm.expectDocumented(second, 'ha_provision_standby', await ssm.enter(second, provision(key)), {
    says: [successOf.ha_provision_standby],
    rows,
  })
  ssm.story.requireNoDoubt()
  await ssm.expectDocumented(first, 'ha_deploy', await ssm.enter(first, { command: 'ha_deploy' }), {
    says: ['Deploying HA cluster', 'Starting Cluster (corosync)', 'Starting Cluster (pacemaker)', successOf.ha_deploy],
    rows,
  })
  ssm.story.stage('settle')
  const rejoined: ExpectOptions = { within: ssm.timeouts.rejoin, rows }
  await ssm.expectVipServedBy(first, { within: ssm.timeouts.takeover, rows })
  await ssm.expectStatus(first, masterOf(second), rejoined)
  await ssm.expectStatus(second, { ...slaveOf(first), daemons: masterOf(second).daemons }, rejoined)
}
