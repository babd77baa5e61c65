// How the usual `t` of a scenario queries and asserts on ZStack.
import { message } from '../../message.ts'
import type { ClusterDriver } from '../../scenario/context.ts'
import type { Zstack } from './expectations/expectations.ts'
import { withOwnUpgrades } from '../shared/rolling-upgrade.ts'

export function driverOf(zstack: Zstack): ClusterDriver {
  const { cluster, story, timeouts } = zstack
  return withOwnUpgrades({
    cluster,
    story,
    detectionTime: timeouts.told,
    primary: which => zstack.primary(typeof which === 'string' ? undefined : which),
    async expectServed(by) {
      const [asked] = by
      if (asked) await zstack.expectRuns({ among: by, by: asked })
      await zstack.expectAcknowledged(message('step.zones-acknowledged', 'the VM accepts new zones'))
    },
    expectPrimaryStays: primary => zstack.expectStaysOn(primary, { for: timeouts.takenOver }),
    async expectHealthy() {
      await zstack.expectSteady({ within: timeouts.hosts })
      await zstack.expectHostsConnected({ within: timeouts.hosts })
    },
  })
}
