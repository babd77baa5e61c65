// The steps for a component of the active server that dies, hangs or fails. Cisco does not document this case
// (SSM-55): we expect one server to serve again within the limit, with no data loss.
import type { ClusterNode } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Fault } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { atLeast } from '../limits.ts'
import { masterOf, normalPage } from '../expectations/shown.ts'
import { takesOver } from '../expectations/takes-over.ts'
import type { Ssm } from '../expectations/expectations.ts'

/** The options of `failComponent()`. */
export interface FailingComponent {
  fault: (active: ClusterNode) => Fault
  /** How long the fault lasts: long enough for the cluster to finish reacting. */
  lasts: Duration
  /** The product restarts the component, so the cluster must be healthy before the fault is healed. */
  selfHeals?: true
  /** The failure must expire after recovery. Otherwise one more failure, however much later, bans the server. */
  forgets?: true
  /**
   * Repeats the failure on the same server, after making it active again with this fault on its peer. State left by the
   * first failure must not affect the second.
   */
  twiceBy?: (node: ClusterNode) => Fault
  /** Pacemaker retries the failed server only after a timeout, so recovery takes longer than after a reboot. */
  recoversSlowly?: boolean
}

/** Makes one component of the active server fail, and expects the cluster to serve again and recover. */
export async function failComponent(
  ssm: Ssm,
  { fault, lasts, selfHeals, forgets, twiceBy, recoversSlowly }: FailingComponent,
): Promise<void> {
  const { cluster, story } = ssm
  const first = await ssm.active()
  const second = cluster.otherThan(first)
  await failAndHeal()
  if (!twiceBy) return
  const standby = cluster.otherThan(await ssm.active())
  if (standby === first) await takesOver(ssm, first, twiceBy)
  await failAndHeal()

  async function failAndHeal(): Promise<void> {
    story.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectPage(normalPage(cluster, first), { within: ssm.timeouts.view })
    await ssm.expectVipServedBy(first, { for: '3s' })

    story.stage('fault')
    await using loss = await cluster.inject(fault(first))
    story.stage('observe')
    const left = atLeast(lasts, cluster.target.bounds.outageMs ?? 0)
    await story.step(message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: left }), () =>
      loss.hold(left, story.signal),
    )
    // The product may either restart the component or fail over.
    await ssm.expectVipServedByOneOf([first, second], { within: ssm.timeouts.atOnce })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-while-it-lasts', 'accounts are acknowledged during the fault'),
      { within: ssm.timeouts.service },
    )

    if (selfHeals) await ssm.expectSteady({ within: ssm.timeouts.rejoin })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await ssm.expectSteady({ within: recoversSlowly ? ssm.timeouts.recovery : ssm.timeouts.rejoin })
    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    // A process that hung must rejoin the others, which may restart their resources.
    await ssm.expectFollows(standby, active)
    await ssm.expectNoGui(standby)
    if (!forgets) return
    // The twin expires failures (containers/ssm/README.md, "failures forgotten"). A real cluster may keep them.
    if (cluster.target.twin || (await ssm.forgetsFailures(active)))
      await ssm.expectStatus(active, { failedActions: [] }, { within: ssm.timeouts.recovery })
    else
      await story.step(
        'failure expiry is not checked: this cluster is configured to keep failures',
        async () => undefined,
      )
  }
}
