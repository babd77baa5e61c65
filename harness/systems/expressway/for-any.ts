// Runs the scenarios for any cluster on Expressway, where every peer serves and the primary owns the configuration.
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import { losesQuorum, mixesVersions } from '../../scenario/disruption.ts'
import { sipReregistrationAfterAll } from './limits.ts'
import { expresswayChecks } from './checks/index.ts'
import { withWorkload, type ExpresswayScenario } from './scenario.ts'
import { driverOf } from './driver.ts'
import { checksJudging } from '../../checks/rules.ts'

const ofTwoVersions = 'peers with different versions do not replicate, as their alarm 20008 says'
const upgraded: Pick<ExpresswayScenario, 'waived' | 'destroys'> = {
  waived: { 'joined-peers-keep-up': ofTwoVersions, 'cluster-converges': ofTwoVersions },
  destroys: 'for good',
}

export function forAny({ id, title, needs, facts, checks, body }: PortableScenario): ExpresswayScenario {
  return withWorkload({
    id,
    system: 'expressway',
    title,
    ...(mixesVersions(facts) && upgraded),
    promises: [...checksJudging(facts, expresswayChecks), ...checks],
    bounds: losesQuorum(facts) || facts.failure === 'overlapping' ? { endpointsMs: sipReregistrationAfterAll } : {},
    covers: [],
    limit: '30min',
    needs: ['second-peer', ...needs],
    uses: ['sip'],
    async body(expressway) {
      const primary = await expressway.primary()
      await body(driverOf(expressway, facts, async () => primary))
    },
  })
}
