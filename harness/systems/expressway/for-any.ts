// Runs the scenarios for any cluster on Expressway, where every peer serves and the primary owns the configuration.
import { message } from '../../message.ts'
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum, losesThePrimary, mixesVersions } from '../../scenario/disruption.ts'
import type { ClusterDriver } from '../../scenario/context.ts'
import { primaryStays, standardChecks, survivorsOfNodeLossOnly, type Rules } from '../shared/standard-checks.ts'
import { sipReregistrationAfterAll } from './limits.ts'
import { expresswayChecks } from './checks/index.ts'
import { expectToServe } from './expectations/sip-endpoints.ts'
import { expectFollowing } from './expectations/following.ts'
import { expresswayScenario, type ExpresswayScenario } from './scenario.ts'
import { PeerUpgrades } from './upgrades.ts'

const differences: Rules = {
  ...survivorsOfNodeLossOnly,
  // Every peer serves, so clients of the others notice nothing even if the primary is lost.
  'reads-see-no-gap': facts =>
    (primaryStays(facts) || losesThePrimary(facts)) && facts.failure !== 'blips' && !facts.duringUpgrade,
  'console-as-documented': mixesVersions,
  'failed-writes-work-when-repeated': facts => !mixesVersions(facts),
}

const ofTwoVersions = 'peers with different versions do not replicate, as their alarm 20008 says'
const upgraded: Pick<ExpresswayScenario, 'waived' | 'destroys'> = {
  waived: { 'joined-peers-keep-up': ofTwoVersions, 'cluster-converges': ofTwoVersions },
  destroys: 'for good',
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): ExpresswayScenario {
  return expresswayScenario(
    id,
    {
      title,
      ...(mixesVersions(facts) && upgraded),
      checks: [...standardChecks(facts, expresswayChecks, differences), ...checks],
      limits: losesQuorum(facts) || facts.failure === 'overlapping' ? { endpointsMs: sipReregistrationAfterAll } : {},
      covers: [],
      limit: '30min',
      needs: ['second-peer', ...needs],
      uses: ['sip'],
    },
    async expressway => {
      const { cluster, story, timeouts } = expressway
      const primary = await expressway.primary()
      const changes: string[] = []
      const upgrades = new PeerUpgrades(expressway)
      const driver: ClusterDriver = {
        upgrades,
        cluster,
        story,
        detectionTime: timeouts.notice,
        primary: async () => primary,
        async expectServed(by) {
          await expectToServe(expressway, by)
          // A change does not survive without the primary, and a full disk cannot store one.
          if (!by.includes(primary) || facts.failure === 'disk-full') return
          changes.push(await expressway.change(primary, `served-${changes.length + 1}`))
          await expressway.expectToHave(upgrades.behind.length > 0 ? primary : by, changes)
        },
        // An administrator sets the primary. The role never fails over.
        expectPrimaryStays: () =>
          story.step(message('step.others-have-time-to-notice', 'wait for the others to detect the fault'), () =>
            expressway.wait(timeouts.notice),
          ),
        async expectHealthy() {
          await expressway.answers(cluster.nodes)
          await (upgrades.behind.length > 0
            ? upgrades.expectInTouch()
            : expectFollowing(expressway, primary, { changes }))
        },
      }
      await body(driver)
    },
  )
}
