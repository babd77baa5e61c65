// Whether a cluster is whole, asked outside of any scenario: of a target file that is checked, and by whoever heals.
import type { Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import { Cluster } from '../cluster.ts'
import { RehearsedStory } from '../steps/dry-run.ts'
import type { Opened, System } from './system.ts'

/** As it is asked before the first fault of a run. Nothing can be done to the cluster by it. */
export async function openHealth(
  system: Pick<System, 'open'>,
  { access, browser }: { access: Access; browser: KeptBrowser },
): Promise<Pick<Opened<unknown>, 'health'> & AsyncDisposable> {
  const never = (): Promise<never> => Promise.reject(new Error('nothing is done to a cluster that is looked at'))
  const nothing = (): undefined => undefined
  const opened = await system.open({
    cluster: new Cluster(access.target, access, { inject: never }),
    story: new RehearsedStory('look', nothing),
    browser,
    workload: { acknowledgedOnce: never, unlisted: never },
    alsoWrite: never,
    unique: 'look',
    activeAtFirst: nothing,
    willMake: nothing,
    willDestroy: nothing,
    destroyed: nothing,
  })
  return { health: signal => opened.health(signal), [Symbol.asyncDispose]: () => opened.close() }
}
