// How the usual `t` of a scenario queries and asserts on Expressway.
import { message } from '../../message.ts'
import type { ClusterDriver } from '../../scenario/context.ts'
import type { Expressway } from './expectations/expectations.ts'
import type { DisruptionFacts } from '../../scenario/disruption.ts'
import { expectFollowing } from './expectations/following.ts'
import { expectToServe } from './expectations/sip-endpoints.ts'
import { PeerUpgrades } from './upgrades.ts'

/** By default it asks the peers for the primary each time, since a scenario may choose another. */
export function driverOf(
  expressway: Expressway,
  facts: DisruptionFacts,
  primaryNow = () => expressway.primary(),
): ClusterDriver {
  const { cluster, story, timeouts } = expressway
  const changes: string[] = []
  const upgrades = new PeerUpgrades(expressway)
  return {
    upgrades,
    cluster,
    story,
    detectionTime: timeouts.notice,
    primary: primaryNow,
    async expectServed(by) {
      await expectToServe(expressway, by)
      const primary = await primaryNow()
      // A change does not survive without the primary, and a full disk cannot store one.
      if (!by.includes(primary) || facts.failure === 'disk-full') return
      changes.push(await expressway.change(primary, `served-${changes.length + 1}`))
      await expressway.expectToHave(upgrades.behind.length > 0 ? primary : by, changes)
    },
    // An administrator sets the primary. The role never fails over.
    expectPrimaryStays: () =>
      story.pause(
        message('step.others-have-time-to-notice', 'wait for the others to detect the fault'),
        timeouts.notice,
      ),
    async expectHealthy() {
      await expressway.answers(cluster.nodes)
      await (upgrades.behind.length > 0
        ? upgrades.expectInTouch()
        : expectFollowing(expressway, await primaryNow(), { changes }))
    },
  }
}
