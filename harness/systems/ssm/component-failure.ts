// The shared scenario for a component of the active server that dies, hangs or fails. Cisco does not document this case
// (SSM-55): we expect one server to serve again within the limit, with no data loss.
import type { ClusterNode } from '../../cluster.ts'
import type { Duration } from '../../time/duration.ts'
import type { Fault } from '../../fault.ts'
import type { ExpectedLine } from '../../logs.ts'
import { message } from '../../message.ts'
import type { Need } from '../../target/needs.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { atLeast, convergence, writeOutage } from './limits.ts'
import { masterOf, normalPage } from './expectations/shown.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'
import { takesOver } from './expectations/takes-over.ts'

export interface ComponentFailure {
  title: string
  fault: (active: ClusterNode) => Fault
  /** How long the fault lasts: long enough for the cluster to finish reacting. */
  lasts: Duration
  outage: ScenarioLimit
  /** The limit for a write stall, if it differs from that of a normal failover. */
  stall?: ScenarioLimit
  /** What the fault needs besides a root shell. */
  needs?: Need[]
  /** The limit for becoming healthy after the heal, if it differs from that after a reboot. */
  converges?: ScenarioLimit
  /** The product restarts the component, so the cluster must be healthy before the fault is healed. */
  selfHeals?: true
  /** @deprecated Use `selfHeals`. */
  mends?: true
  /** The failure must expire after recovery. Otherwise one more failure, however much later, bans the server. */
  forgets?: true
  /** Some writes may be refused while others succeed, until the standby takes over. */
  refuses?: true
  /**
   * Repeats the failure on the same server, after making it active again with this fault on its peer. State left by the
   * first failure must not affect the second.
   */
  twiceBy?: (node: ClusterNode) => Fault
  /** The errors that the fault is expected to cause in the logs. */
  expectedLines?: ExpectedLine[]
  /** The console and the page may disagree: the console shows only replication, the page also cluster membership. */
  viewsMayDiffer?: true
}

/** Builds a scenario in which one component of the active server dies, hangs or fails. */
export function componentFailure(
  id: `ssm/${string}`,
  {
    title,
    fault,
    lasts,
    outage,
    stall = writeOutage,
    needs = [],
    converges = convergence,
    mends,
    selfHeals = mends,
    forgets,
    refuses,
    twiceBy,
    expectedLines,
    viewsMayDiffer,
  }: ComponentFailure,
): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      long: true,
      covers: [],
      checks: [
        ...underLoad,
        'outage-shorter-than-bound',
        ...(viewsMayDiffer ? [] : ['views-agree']),
        'no-automatic-failback',
        'cluster-converges',
        ...(refuses ? [] : ['no-write-refused-in-service']),
      ],
      limits: { outageMs: outage, convergenceMs: converges, writeStallMs: stall },
      limit: twiceBy || forgets ? '8min' : '5min',
      needs: ['workload', 'recorder', 'root-shell', ...needs],
      ...(expectedLines ? { expectedLines } : {}),
    },
    async ssm => {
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
        await story.step(
          message('step.cluster-left-to-itself', 'wait {time} without intervening', { time: left }),
          () => loss.hold(left, story.signal),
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
        await ssm.expectSteady({ within: converges === convergence ? ssm.timeouts.rejoin : ssm.timeouts.recovery })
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
    },
  )
}
