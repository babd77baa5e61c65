// Lets a scenario take a node away only if its return can be seen, and keeps the node in the journal until then.
import { nodesBrokenBy, type Fault } from '../../harness/fault.ts'
import { doing } from '../../harness/history/activity.ts'
import { noted } from '../../harness/leases/journal.ts'
import { awaitReturns } from '../../harness/leases/returns.ts'
import { limitsFor, type Scenario } from '../../harness/scenario/scenario.ts'
import { whyReturnUnseen } from '../../harness/systems/hazards.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { healthOfNodes } from '../../harness/systems/shared/health.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { dismantles } from '../catalogue/capabilities.ts'
import type { Session } from './session.ts'
import { settlesWithin } from './steady.ts'

export class Returns {
  /** Nobody waits for a twin, which is thrown away, or for a cluster that the scenario takes apart. */
  readonly areAwaited: boolean
  readonly #scenario: Scenario
  readonly #session: Session
  #away = new Set<string>()

  constructor(scenario: Scenario, session: Session) {
    this.#scenario = scenario
    this.#session = session
    this.areAwaited = !session.context.target.twin && !dismantles(scenario)
  }

  /** Throws if the return of a node could not be seen. A dry run finds that earlier, but a test has none. */
  beforeFault(fault: Fault): void {
    const { context, journal } = this.#session
    const unseen = whyReturnUnseen(fault, context.target)
    if (unseen !== undefined) throw new Error(`${fault.title}: not injected, because ${unseen}`)
    const broken = new Set(nodesBrokenBy([fault], faultKinds, context.target))
    if (!this.areAwaited || broken.isSubsetOf(this.#away)) return
    this.#away = this.#away.union(broken)
    const withinMs = milliseconds(settlesWithin(undefined, limitsFor(this.#scenario, context.target).bounds))
    journal.append({ type: 'away', by: 'harness', nodes: [...this.#away], withinMs })
  }

  /** Call it if the checks have judged the recovery, so that nothing needs to wait for the nodes. */
  judged(): void {
    if (this.#away.size > 0) noted(() => this.#session.journal.append({ type: 'away', by: 'harness', nodes: [] }))
    this.#away.clear()
  }

  /** Waits for the nodes, unless their recovery was judged. Resolves with a message if any has not returned. */
  async awaited(): Promise<string[]> {
    if (this.#away.size === 0) return []
    const { system, access, journal, history, ownership } = this.#session
    // The next owner of a shared cluster may have injected faults of its own.
    if ((await ownership?.successor()) !== undefined) return []
    using _ = doing(history, 'health')
    const { left } = await awaitReturns({ journal, by: 'harness', health: healthOfNodes(system, access) })
    return left
  }
}
