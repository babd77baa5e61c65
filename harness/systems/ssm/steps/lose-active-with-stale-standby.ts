// The steps in which a partitioned standby falls behind and the active server then dies.
import type { ClusterNode } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { isolatedPage, masterAlone, masterOf, normalPage } from '../expectations/shown.ts'
import type { Ssm } from '../expectations/expectations.ts'
import type { ProductOptions } from '../../../scenario/product-scenario.ts'
import { writeStall } from '../limits.ts'

const why = message('exemption.stale-server', 'no server may serve while only the one with stale data is up')

/** The scenario options that go with these steps. No server may serve, so the outage is not judged. */
export const staleStandbyOptions: Omit<ProductOptions, 'system' | 'title'> = {
  needs: ['workload', 'recorder', 'root-shell', 'firewall', 'power'],
  checks: ['nothing-stale-promoted'],
  // Users' scenarios may extend this list.
  without: ['outage-within-limit', 'no-recovery-outage', 'no-sporadic-read-errors'],
  exemptions: [
    { checks: ['outage-within-limit'], during: 'scenario', why },
    { checks: ['no-recovery-outage', 'no-sporadic-read-errors'], during: 'fault', why },
  ],
  limits: { writeStallMs: writeStall },
  timeout: '8min',
}

/** The options of `loseActiveWithStaleStandby()`. */
export interface StaleStandbyFaults {
  cutOff: (standby: ClusterNode) => Fault
  lose: (active: ClusterNode) => Fault
  /**
   * Heals the partition while the active server is still down, so only the standby itself can know that it is stale.
   */
  backAlone?: true
}

/** Loses the active server while the standby lacks acknowledged writes, and expects no takeover. */
export async function loseActiveWithStaleStandby(
  ssm: Ssm,
  { cutOff, lose, backAlone }: StaleStandbyFaults,
): Promise<void> {
  const { cluster, story } = ssm
  const active = await ssm.active()
  const standby = cluster.otherThan(active)

  story.stage('steady')
  await ssm.expectStatus(active, masterOf(standby))
  await ssm.expectPage(normalPage(cluster, active))
  await ssm.expectVipServedBy(active, { for: '5s' })

  story.stage('fault')
  await using cut = await cluster.inject(cutOff(standby))
  story.stage('observe')
  await ssm.expectPage(isolatedPage(active, standby), { within: ssm.timeouts.view })
  await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
  await ssm.expectVipServedBy(active, {})
  await ssm.expectAcknowledged(
    message('step.accounts-acknowledged-again-without-standby', 'accounts are acknowledged again, without the standby'),
    {
      within: ssm.timeouts.writing,
    },
  )

  story.stage('fault')
  await using loss = await cluster.inject(lose(active))
  if (backAlone) {
    story.stage('heal')
    await cut.heal()
  }
  story.stage('observe')
  // Watch for as long as a takeover may take (unplannedOutage).
  await ssm.expectVipUnserved('nothing-stale-promoted', { for: '20s' })

  story.stage('heal')
  await loss.heal()
  await ssm.expectVipServedBy(active, { within: ssm.timeouts.rejoin })
  if (!backAlone) await cut.heal()
  story.stage('settle')
  await ssm.expectAcknowledged(message('step.accounts-acknowledged-once-more', 'accounts are acknowledged once more'), {
    within: ssm.timeouts.rejoin,
  })
  await ssm.expectFollows(standby, active)
  await ssm.expectNoGui(standby, { for: '5s' })
}
