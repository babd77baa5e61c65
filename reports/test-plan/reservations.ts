// Why the passes of a test plan prove less than they seem to: earlier attempts, dropped cases, other versions.
import { stepsCheck } from '../../harness/history/vocabulary.ts'
import { message, nested } from '../../harness/message.ts'
import type { StepReport } from '../model.ts'
import { sayFirst } from '../say.ts'
import type { ReportedRun } from '../verdict/replaced.ts'
import { sayUnexplained } from '../verdict/unexplained.ts'
import type { CaseAttempt } from './attempts.ts'
import { sayEdited } from './edits.ts'
import { hasRun, isUnexplained, type CaseResults } from './results.ts'
import { caseName } from './words.ts'

export interface PlanReservation {
  kind: 'product error' | 'unexplained attempt' | 'dropped case' | 'edited case' | 'other version'
  /** the cases */
  about: string
  why: string
}

/** Each prevents a plain acceptance. */
export function reservationsOf(cases: CaseResults[]): PlanReservation[] {
  const ofEach = (
    kind: PlanReservation['kind'],
    reasonOf: (one: CaseResults) => string | undefined,
  ): PlanReservation[] =>
    cases.flatMap(one => {
      const why = reasonOf(one)
      return why === undefined ? [] : { kind, about: caseName(one), why }
    })
  const [began] = cases
    .flatMap(({ attempts }) => attempts.filter(hasRun).map(({ run }) => run.report.startedAt))
    .toSorted()
  return [
    ...ofEach('product error', earlierError),
    ...ofEach('unexplained attempt', one => (earlierError(one) === undefined ? earlierUnknown(one, began) : undefined)),
    ...ofEach('dropped case', ({ dropped, notApplicable }) => (dropped ? notApplicable : undefined)),
    ...ofEach('edited case', editBeforePass),
    ...otherVersions(cases),
  ]
}

/** `Case 5.1: the product answered with an error …` */
export function reservationLines(cases: CaseResults[]): string[] {
  return reservationsOf(cases).map(({ about, why }) => `${about}: ${why}`)
}

/** An old history says only that a command, URL or page gave no usable answer, so an error cannot be ruled out. */
function mayShowProductError({ productError, unseen, check, outcome }: StepReport): boolean {
  return productError ?? (unseen === true && check === stepsCheck && outcome === 'unknown')
}

function earlierError({ attempts, decisive }: CaseResults): string | undefined {
  const errors = attempts
    .filter(attempt => attempt !== decisive && hasRun(attempt))
    .flatMap(attempt =>
      stepsIn(attempt)
        .filter(mayShowProductError)
        .map(step => ({ run: attempt.run.label, ...step })),
    )
  // An assertion quotes the error more briefly than the step around it.
  const error = errors.find(({ seenLast }) => seenLast !== undefined) ?? errors[0]
  if (!error) return undefined
  const values = { run: error.run, seen: error.seenLast ?? error.observed ?? '' }
  return error.productError
    ? message('case.product-error', 'the product answered with an error in run {run}: {seen}', values)
    : message('case.unusable-answer', 'a step got no usable answer in run {run}: {seen}', values)
}

/** A cluster that was not ready before testing `began` has shown nothing. An edit has a reservation of its own. */
function earlierUnknown({ attempts, decisive }: CaseResults, began: string | undefined): string | undefined {
  const { unexplained } =
    attempts
      .filter(({ run, outdated }) => !outdated && began !== undefined && run.report.startedAt >= began)
      .findLast(one => one !== decisive && isUnexplained(one))?.scenario ?? {}
  return unexplained && sayUnexplained(unexplained)
}

function stepsIn({ scenario, from, to }: CaseAttempt): StepReport[] {
  return scenario.stages.flatMap(({ steps }) => steps).filter(step => step.from >= from && step.from < to)
}

/** An edit after a failure is listed with that failure. */
function editBeforePass({ decisive, attempts, shortened }: CaseResults): string | undefined {
  if (decisive?.result !== 'pass' || attempts.some(one => one.outdated && one.result === 'fail')) return undefined
  const tried = attempts.filter(one => one.outdated && (hasRun(one) || one.scenario.ending === 'skipped'))
  const open = [...new Map(tried.map(one => [one.planned.digest, one])).values()].find(one => one.result !== 'pass')
  if (open) return sayEdited(open.planned, decisive.planned)
  return shortened ? message('case.shortened', 'steps or faults were removed after testing had begun') : undefined
}

/** A pass says nothing about a version that was installed later. */
function otherVersions(cases: CaseResults[]): PlanReservation[] {
  const decided = cases.flatMap(({ id, decisive }) => (decisive && hasRun(decisive) ? { id, ...decisive } : []))
  const last = decided
    .map(({ run }) => run)
    .toSorted((a, b) => a.report.startedAt.localeCompare(b.report.startedAt))
    .at(-1)
  if (!last) return []
  const now = versionIn(last)
  const passes = decided.filter(({ result, run }) => result === 'pass' && versionIn(run) !== now)
  return [...Map.groupBy(passes, ({ run }) => versionIn(run))].map(([earlier, those]) => ({
    kind: 'other version',
    about: message('case.ids', '{number, plural, one {Case} other {Cases}} {ids}', {
      number: those.length,
      ids: sayFirst(
        those.map(({ id }) => id),
        12,
      ),
    }),
    why: message('case.other-version', 'passed on {earlier}, but the last run tested {now}', {
      earlier: nested(earlier),
      now: nested(now),
    }),
  }))
}

function versionIn({ report: { productVersions, versions } }: ReportedRun): string {
  const version = productVersions.toSorted().join(' + ') || message('case.unknown-version', 'an unknown version')
  if (versions.build === undefined) return version
  return message('case.with-build', '{version} (build {build})', { version: nested(version), build: versions.build })
}
