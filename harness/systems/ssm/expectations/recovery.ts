// Assertions that the consoles, the GUI and the VIP together show a healthy cluster.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { health } from '../health.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { masterOf, normalPage, pcsdOf, slaveOf } from './shown.ts'
import { expectStatus } from './roles.ts'
import { expectPage } from './pages.ts'
import { expectVipServedBy } from './vip.ts'
import type { SsmParts } from './parts.ts'

export async function expectSteady(ssm: SsmParts, wait: ExpectOptions): Promise<void> {
  await expectHealth(ssm, 'cluster-converges', wait)
}

async function expectHealth(
  ssm: SsmParts,
  check: 'cluster-converges' | 'console-as-documented',
  wait: ExpectOptions,
): Promise<void> {
  await ssm.story.expect(message('step.cluster-healthy', 'the cluster is healthy'), {
    check,
    expected: message(
      'reason.one-master-and-its-streaming-slave',
      'one master that serves the VIP, a streaming slave, no transition in progress, and Normal on the page',
    ),
    every: '500ms',
    ...wait,
    look: signal => health(ssm.cluster, ssm.console, ssm.gui, signal),
  })
}

export async function expectFollows(
  ssm: SsmParts,
  standby: ClusterNode,
  active: ClusterNode,
  { rows }: { rows?: string[] } = {},
): Promise<void> {
  const proves = rows ? { rows } : {}
  const pcsd = pcsdOf(ssm.cluster)
  await expectStatus(ssm, standby, { ...slaveOf(active), pcsd }, { within: ssm.timeouts.rejoin, ...proves })
  await expectStatus(ssm, active, { ...masterOf(standby), pcsd }, { within: ssm.timeouts.rejoin, ...proves })
  await expectPage(ssm, normalPage(ssm.cluster, active), { within: ssm.timeouts.view, ...proves })
  await expectHealth(ssm, 'console-as-documented', { within: ssm.timeouts.rejoin })
}

export async function expectHealthy(ssm: SsmParts, active: ClusterNode): Promise<void> {
  await expectSteady(ssm, { within: ssm.timeouts.rejoin })
  await expectVipServedBy(ssm, active, { for: '4s' })
}
