// A step as `haywire try` takes it, and what comes of it.
import type { Output } from '../../../harness/source-result.ts'
import { longForm } from '../../../harness/source.ts'
import type { InspectionKeys, NamedCheck } from '../../../harness/sources/keys.ts'
import { momentsOf } from '../../../harness/sources/placeholders.ts'
import type { Target } from '../../../harness/target/target.ts'
import { spelt } from '../../catalogue/test-plan/mistake.ts'
import type { Step, TestPlan } from '../../catalogue/test-plan/schema.ts'

export interface Trial {
  title: string
  /** its place in a test plan */
  case?: string
  number?: number
  step: Step
  /** those that its plan defines */
  faults?: TestPlan['faults']
  /** why it is not taken */
  skipped?: string | undefined
  /** why a yes or no would say nothing about its result in a run */
  notJudged?: string | undefined
}

export type Answer = 'yes' | 'no' | 'unknown'

/** All its texts are without secrets. */
export interface Result extends Pick<Trial, 'title' | 'case' | 'number'>, Partial<Listing> {
  answer: Answer | 'not-judged' | 'skipped'
  /** if it is not judged: whether it holds on the cluster as it is */
  holdsNow?: boolean
  expected?: string
  observed?: string
  notes: string[]
  outputs: ShownOutput[]
  pages: { node?: string | undefined; controls: NonNullable<Output['controls']> }[]
}

/** The values of a step's first output. */
export interface Listing {
  values: { place: string; value: string; check: string }[]
  /** how many more it has */
  furtherValues: number
}

export interface ShownOutput {
  title: string
  lines: string[]
  /** the numbers, from 1, of the lines on which the answer rests */
  judgedLines: number[]
  screenshot?: string
}

export function answerOf(results: Result[]): Answer {
  return (['no', 'unknown', 'yes'] as const).find(one => results.some(({ answer }) => answer === one)) ?? 'unknown'
}

export function checksOf({ checks = {} }: Target & InspectionKeys): Record<string, NamedCheck> {
  return checks
}

/** Undefined if it has none of its own. */
export function sourceOf({ check, do: action, from }: Step, target: Target): NamedCheck | undefined {
  const checks = checksOf(target)
  const source = typeof check === 'string' ? checks[spelt(check, Object.keys(checks)) ?? ''] : (check ?? action ?? from)
  return source === undefined ? undefined : longForm(source)
}

/** Whether the target file says that this check holds only while a fault is in effect. */
export function isForFaults(check: NamedCheck): boolean {
  const moments = momentsOf(check)
  return moments.length > 0 && !moments.includes('before') && !moments.includes('after')
}
