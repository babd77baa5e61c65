// Gives a scenario that never calls `t.stage()` its stages, so that reports do not call a broken cluster "steady".
import type { Cluster } from '../../harness/cluster.ts'
import type { Lease } from '../../harness/leases/lease.ts'
import type { Stage } from '../../harness/scenario/steps/story.ts'
import type { ScenarioContext } from '../../harness/scenario/context.ts'
import { overriding } from './overriding.ts'

export function withAutomaticStages(t: ScenarioContext): ScenarioContext {
  let stated = false
  let current: Stage = 'steady'
  let inEffect = 0
  const reach = (stage: Stage): void => {
    if (!stated && stage !== current) t.stage(stage)
    current = stage
  }
  const staged = async <Held extends Pick<Lease, 'heal'> & AsyncDisposable>(
    inject: () => Promise<Held>,
  ): Promise<Held> => {
    reach('fault')
    const lease = await inject()
    inEffect += 1
    reach('observe')
    let healed = false
    const healing = (heal: () => PromiseLike<void>) => async (): Promise<void> => {
      if (healed) return heal()
      reach('heal')
      await heal()
      if (!healed) inEffect -= 1
      healed = true
      reach(inEffect === 0 ? 'settle' : 'observe')
    }
    return overriding<Pick<Lease, 'heal'> & AsyncDisposable>(lease, {
      heal: healing(() => lease.heal()),
      [Symbol.asyncDispose]: healing(() => lease[Symbol.asyncDispose]()),
    }) as Held
  }
  return {
    ...t,
    stage(stage) {
      stated = true
      t.stage(stage)
    },
    cluster: overriding<Cluster>(t.cluster, {
      inject: (fault, options) => staged(() => t.cluster.inject(fault, options)),
      injectAll: faults => staged(() => t.cluster.injectAll(faults)),
    }),
  }
}
