// What a board is drawn from: dated changes, a few where a history has thousands of events. Drawn up to any moment, they
// show the run as it was then.
import type { Outage } from '../../harness/check.ts'
import type {
  FaultEvent,
  Outcome,
  PauseEvent,
  RemarkEvent,
  StepEvent,
  VerdictEvent,
} from '../../harness/history/history.ts'
import type { Lane } from '../../harness/presentation.ts'
import type { Decision } from '../acceptance/decision.ts'
import type { ClusterKind } from '../cluster-kind.ts'
import type { Ending } from '../run-file.ts'

export type Change = { t: number } & (
  | RunChange
  | ScenarioChange
  | StepChange
  | FaultChange
  | ThingChange
  | MadeChange
  | OutageChange
  | InterruptionChange
  | StallChange
  | VerdictChange
  | EvidenceChange
  | ({ of: 'pause' } & Omit<PauseEvent, 't' | 'type'>)
  | ({ of: 'remark' } & Omit<RemarkEvent, 't' | 'type'>)
  | EndChange
)
export interface RunChange {
  of: 'run'
  name: string
  /** as an ISO date in UTC */
  startedAt: string
  cluster: ClusterKind
  nodes: { name: string; address: string }[]
}
export interface ScenarioChange {
  of: 'scenario'
  phase: 'begin' | 'end'
  title: string
  /** how long clients may get no answer after a fault; absent where nobody states it */
  limitMs?: number
  /** with `end`: why it ended early */
  error?: string
  /** with `end`: how many of its promises nobody could see on that cluster */
  unseen?: number
}
export interface StepChange extends Pick<StepEvent, 'step' | 'phase' | 'title' | 'check' | 'outcome' | 'observed'> {
  of: 'step'
  stage: string
  /** how long it may take */
  limitMs?: number
}
export interface FaultChange extends Pick<FaultEvent, 'id' | 'node' | 'phase' | 'effect'> {
  of: 'fault'
  title: string
  /** the same for all that began together */
  blow: string
}
/** What is said of a door, a node, or the cluster; without words, nobody knows any more. */
export interface ThingChange extends Pick<Lane, 'about' | 'name'> {
  of: 'thing'
  /** of a door, the node whose own it is */
  node?: string
  words: Pick<Lane, 'style' | 'text' | 'holder'>[]
  /** of a door that does not answer */
  silentT?: number
}
export interface MadeChange {
  of: 'made'
  /** one of them; on the page the word for several */
  thing: string
  acknowledged: number
  refused: number
  unknown: number
  /** how many were acknowledged and are missing; absent until somebody has read them back */
  lost?: number
}
/** The longest time without service after a fault, as the checks measure it; dated by its beginning. */
export interface OutageChange extends Pick<Outage, 'id' | 'ms' | 'countedFrom'> {
  of: 'outage'
  /** a stall of writes has another limit than a silent endpoint; absent if none is set */
  limitMs?: number
  /** absent while it lasts */
  toT?: number
}
/** Whether the silence that goes on is an outage: a cluster without its majority promises no service. */
export interface InterruptionChange {
  of: 'silence'
  counts: boolean
}
/** Whether clients write and nothing is acknowledged; dated by the stall's beginning or end. */
export interface StallChange {
  of: 'stall'
  lasts: boolean
}
export interface VerdictChange {
  of: 'verdict'
  check: string
  /** the check's short name */
  title: string
  statement: string
  verdict: Outcome
  why: string
  /** nothing of its own kept it open, but how the scenario ended, or the host */
  undecided?: VerdictEvent['undecided']
}
export interface EvidenceChange {
  of: 'evidence'
  title: string
  kind: 'text' | 'picture'
  path: string
}
/** The verdict on the whole run. It is sent again when a reservation changes it. */
export interface EndChange {
  of: 'end'
  ending: Ending
  /** of the run's acceptance report */
  decision: Decision
  /** a blocking reservation is on record */
  vetoed: boolean
  checks: Record<'passed' | 'failed' | 'undecided' | 'notChecked', number>
  /** why it is not simply accepted, the gravest first */
  reasons: string[]
  scenarios: { title: string; ending: Ending; why: string }[]
}
