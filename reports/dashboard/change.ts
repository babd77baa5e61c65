// The timestamped changes that the dashboard draws. Replayed up to any time, they show the run as it was then.
import type { Outage } from '../../harness/check.ts'
import type {
  FaultEvent,
  Outcome,
  PauseEvent,
  RemarkEvent,
  StepEvent,
  VerdictEvent,
} from '../../harness/history/history.ts'
import type { DataLoss, Lane } from '../../harness/presentation.ts'
import type { Decision } from '../acceptance/decision.ts'
import type { LostData, Result } from '../acceptance/objectives.ts'
import type { ClusterKind } from '../cluster-kind.ts'
import type { NumberedStep } from '../plan-progress.ts'
import type { Ending } from '../run-file.ts'
import type { PlanResult } from '../test-plan/words.ts'
import type { Activity } from '../../harness/history/activity.ts'

export type Change = { t: number } & (
  | RunChange
  | ScenarioChange
  | StepChange
  | TaskChange
  | ({ of: 'numbered' } & NumberedStep)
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
  /** its number in the suite, if that has several */
  position?: { number: number; all: number }
  /** of the product, if it has reported one */
  version?: string
  /** the outage limit; absent if none is set */
  limitMs?: number
  /** with `end`: why it ended early */
  error?: string
  /** with `end`: how many checks could not run on this cluster */
  unseen?: number
}
export interface StepChange extends Pick<StepEvent, 'step' | 'phase' | 'title' | 'check' | 'outcome' | 'observed'> {
  of: 'step'
  stage: string
  attestedBy?: string
  /** its timeout */
  limitMs?: number
}
/** The innermost step or activity of the runner that is in progress. */
export interface TaskChange {
  of: 'task'
  task?: { id: string; t: number; activity?: Activity; observed?: string }
}
export interface FaultChange extends Pick<FaultEvent, 'id' | 'node' | 'phase' | 'effect'> {
  of: 'fault'
  title: string
  /** the same for all faults that were injected together */
  blow: string
}
/** The state of an endpoint, a node or the cluster. Empty `words` mean that it is no longer known. */
export interface ThingChange extends Pick<Lane, 'about' | 'name'> {
  of: 'thing'
  /** for an endpoint: the node that it belongs to */
  node?: string
  words: Pick<Lane, 'style' | 'text' | 'holder' | 'upstream'>[]
  /** for an endpoint: since when it has not responded */
  silentT?: number
}
export interface MadeChange {
  of: 'made'
  /** the kind of record; translation makes it plural */
  thing: string
  acknowledged: number
  refused: number
  unknown: number
  /** acknowledged but missing; absent until they are read back */
  lost?: number
  dataLoss?: DataLoss
}
/** The longest outage after a fault, as the checks measure it. It is dated by its start. */
export interface OutageChange extends Pick<Outage, 'id' | 'ms' | 'countedFrom'> {
  of: 'outage'
  /** write stalls and endpoint outages have separate limits; absent if none is set */
  limitMs?: number
  /** absent while it lasts */
  toT?: number
}
/** Whether the current interruption counts as an outage. A cluster without quorum is not expected to serve. */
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
  displayId: string
  check: string
  /** the check's short name */
  title: string
  statement: string
  verdict: Outcome
  why: string
  /** set if it is inconclusive only because the scenario ended early or the test host was overloaded */
  undecided?: VerdictEvent['undecided']
}
export interface EvidenceChange {
  of: 'evidence'
  title: string
  kind: 'text' | 'picture'
  path: string
  judgedLines?: number[]
  /** the numbered step that it belongs to */
  step?: Pick<NumberedStep, 'case' | 'number'>
}
/** The result of a case of a test plan. */
export interface CaseLine {
  name: string
  result: PlanResult
  attested: boolean
  reasons: string[]
  steps: { name: string; result: PlanResult; expected: string[]; observed: string[]; attestedBy?: string }[]
}
/** The verdict on the whole run. It is sent again if a new open issue changes it. */
export interface EndChange {
  of: 'end'
  ending: Ending
  /** of the run's acceptance report */
  decision: Decision
  /** only the test host has kept the run from a result */
  spoiled: boolean
  /** a blocking issue is open */
  vetoed: boolean
  checks: Record<'passed' | 'failed' | 'undecided' | 'notChecked', number>
  /** why it is not accepted outright, the most serious first */
  reasons: string[]
  scenarios: { title: string; ending: Ending; why: string }[]
  /** if the run followed a test plan, all its cases in order */
  plan?: { title: string; cases: CaseLine[] }
  /** an outage that exceeded its limit, or else the longest; absent if none was measured */
  outage?: { ms: number; limitMs?: number; result: Result }
  /** absent if no write was acknowledged */
  data?: LostData
  splitBrain: Result
}
