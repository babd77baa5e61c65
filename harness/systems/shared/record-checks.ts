// The checks that go with a scenario's guarantee that no record is lost.
import { repeats } from '../../workload/repeats.ts'
import type { Scenario } from '../../scenario/scenario.ts'

/** `onHeld` are the product's checks of sessions held across a fault. A destroyed cluster never recovers. */
export function checksOnRecords({ destroys }: Partial<Pick<Scenario, 'destroys'>>, onHeld: string[]): string[] {
  return ['content-is-intact', ...(destroys ? [] : [repeats.check, ...onHeld])]
}
