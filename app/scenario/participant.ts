// One thing that runs alongside a scenario, and what it may use.
import type { ExtraEvidence } from '../../harness/check.ts'
import type { Facts } from '../../harness/history/facts.ts'
import type { BootWatch } from '../../harness/leases/power-watch.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'
import type { Observer, ScenarioTeardown } from '../../harness/systems/contract/observer.ts'
import type { Deadline } from '../../harness/time/deadline.ts'
import type { Writer } from '../../harness/workload/workload.ts'
import type { Clients } from './clients.ts'
import type { Leftovers } from './leftovers.ts'
import type { LiveView } from './live-view.ts'
import type { Losses } from './losses.ts'
import type { ReadingFound } from './readings.ts'
import type { Session } from './session.ts'
import type { StateSnapshots } from './state-snapshots.ts'

/** If a participant fails, the scenario goes on but is inconclusive. */
export interface Participant extends Pick<Observer, 'beforeChange'> {
  /** names the step in the message if it fails */
  begins: string
  ends: string
  start?(signal: AbortSignal): Promise<unknown>
  stop?(ending: ScenarioTeardown): Promise<unknown>
}

export interface Around {
  scenario: Scenario
  session: Session
  story: Story
  facts: Facts
  clients: Clients
  writer: Writer | undefined
  leftovers: Leftovers
  losses: Losses
  power: BootWatch | undefined
  /** the checks that judge the scenario on this target */
  checks: string[]
  snapshots: StateSnapshots
  live: LiveView
  /** the scenario's time limit */
  limit: Deadline
  /** readings just taken of the healthy cluster, if any */
  found: ReadingFound[] | undefined
}

export function isWanted(evidence: ExtraEvidence, { session, checks: judged }: Around): boolean {
  return session.system.checks.some(check => judged.includes(check.name) && check.evidence?.includes(evidence))
}
