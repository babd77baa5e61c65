// Reads a cluster and its health outside a scenario, for `target check`, `haywire try` and `haywire heal`.
import type { Access } from '../../access.ts'
import { KeptBrowser } from '../../access/browser/browser.ts'
import { Cluster } from '../../cluster.ts'
import type { NodesHealth } from '../../leases/returns.ts'
import { RehearsedStory } from '../../scenario/steps/dry-run.ts'
import type { Opened, Parts, System } from '../contract/system.ts'

/** The same test as before a run's first fault. It cannot change the cluster. */
export async function openHealth(
  system: Pick<System, 'open'>,
  { access, browser }: { access: Access; browser: KeptBrowser },
): Promise<Pick<Opened<unknown>, 'health'> & AsyncDisposable> {
  const opened = await openForReading(system, { access, browser, story: new RehearsedStory('look', () => undefined) })
  return { health: signal => opened.health(signal), [Symbol.asyncDispose]: () => opened.close() }
}

/** A system that cannot ask single nodes must be healthy as a whole. */
export function healthOfNodes(system: Pick<System, 'open' | 'nodeHealth'>, access: Access): NodesHealth {
  return async (nodes, signal) => {
    if (system.nodeHealth) return system.nodeHealth.of(access, nodes, signal)
    await using browser = new KeptBrowser()
    await using opened = await openHealth(system, { access, browser })
    return await opened.health(signal)
  }
}

/** Opens the system without faults and without a workload. */
export function openForReading(
  system: Pick<System, 'open'>,
  { access, browser, story }: { access: Access } & Pick<Parts, 'browser' | 'story'>,
): Promise<Opened<unknown>> {
  const never = (): Promise<never> => Promise.reject(new Error('a health check must not change the cluster'))
  const nothing = (): undefined => undefined
  return system.open({
    cluster: new Cluster(access.target, access, { inject: never }),
    story,
    browser,
    workload: { acknowledgedOnce: never, unlisted: never },
    alsoWrite: never,
    unique: 'look',
    activeAtFirst: nothing,
    willMake: nothing,
    willDestroy: nothing,
    destroyed: nothing,
  })
}
