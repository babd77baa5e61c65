// The form in which a scenario for any cluster is given to each system.
import { withDefaults, type DisruptionFacts } from './disruption.ts'
import type { Scenario } from './scenario.ts'
import type { ScenarioDefinition } from './define.ts'
import { contextOf, type ClusterDriver } from './context.ts'

/** A definition with its defaults filled in, from which each system makes a scenario of its own. */
export interface PortableScenario extends Pick<Scenario, 'title' | 'needs'> {
  id: `any/${string}`
  facts: DisruptionFacts
  /** The ids of the checks that it adds to the standard ones. */
  checks: string[]
  body(driver: ClusterDriver): Promise<void>
}

export function portableOf(definition: ScenarioDefinition, id: PortableScenario['id']): PortableScenario {
  const { title, needs = [], disruption = {}, checks = [], eachPrimary } = definition.options
  return {
    id,
    title,
    needs,
    facts: withDefaults([disruption].flat()[0] ?? {}),
    checks: checks.map(check => (typeof check === 'string' ? check : check.name)),
    body(driver) {
      const t = { ...contextOf(driver), ...(!needs.includes('wipe') && { wipeNode: refuseWipe }) }
      const { upgrade } = t.cluster.target
      if (upgrade && !('back' in upgrade) && !needs.includes('upgrade')) t.upgrade = refuseUpgrade
      const turn = (): Promise<void> => definition.body(t)
      return eachPrimary && driver.forEachPrimary ? driver.forEachPrimary(turn) : turn()
    },
  }
}

/** Only a scenario that needs `wipe` requires `--destroy` on a real cluster. */
function refuseWipe(): never {
  throw new Error("t.wipeNode() deletes data, so the scenario has to declare it: add `needs: ['wipe']`")
}

function refuseUpgrade(): never {
  throw new Error("t.upgrade() cannot be undone here, so the scenario has to declare it: add `needs: ['upgrade']`")
}
