// How the usual `t` of a scenario queries and asserts on SSM On-Prem.
import { message } from '../../message.ts'
import type { ClusterDriver } from '../../scenario/context.ts'
import type { Ssm } from './expectations/expectations.ts'
import { withOwnUpgrades } from '../shared/rolling-upgrade.ts'
import { SsmConsole } from './access/console.ts'

export function driverOf(ssm: Ssm): ClusterDriver {
  const { cluster, story, timeouts } = ssm
  const driver = withOwnUpgrades({
    cluster,
    story,
    detectionTime: timeouts.alone,
    primary: which => ssm.active(typeof which === 'string' ? undefined : which),
    async expectServed(by) {
      await ssm.expectVipServedByOneOf([...by], { within: timeouts.takeover })
      await ssm.expectAcknowledged(message('step.accounts-acknowledged', 'accounts are acknowledged'), {
        within: timeouts.service,
      })
    },
    expectPrimaryStays: primary => ssm.expectVipServedBy(primary, { for: timeouts.alone }),
    async expectHealthy() {
      await ssm.expectSteady({ within: timeouts.recovery })
      const active = await ssm.active()
      await ssm.expectFollows(cluster.otherThan(active), active)
    },
  })
  return {
    ...driver,
    async primariesAmong(nodes, signal) {
      const answers = await Promise.all(nodes.map(node => new SsmConsole(cluster.access).haStatus(node, signal)))
      return nodes.filter((_, index) => answers[index]?.status.replication?.role === 'master')
    },
  }
}
