// Drafts the entries of `--expected-failures` for a run's unexpected failures. The reasons are left to the user.
import { stringify } from 'yaml'
import { displayId } from '../../harness/history/stored-ids.ts'
import { oneLine } from '../redact.ts'
import { runsCases, type CaseResults, type PlanResults } from '../test-plan/results.ts'
import type { Reason } from '../verdict/reasons.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'

interface Draft {
  place: { scenario: string } | { case: string; step?: number }
  checks: string[]
}

export const draftsIntro =
  'If a failure is a known weakness, add it with a reason to the file of `--expected-failures`:'

/** One line of YAML for each. A planted defect is no weakness to put up with. */
export function draftEntries({ scenarios, strict, planted = [] }: JudgedRun, plan: PlanResults | undefined): string[] {
  if (strict || planted.length > 0) return []
  const drafts: Draft[] = [
    ...(plan?.cases ?? []).flatMap(draftsOfCase),
    ...scenarios
      .filter(({ id, verdict }) => verdict === 'fail' && !runsCases(id, plan))
      .map(({ id, failures }) => ({ place: { scenario: displayId('scenario', id) }, checks: unexpectedIn(failures) })),
  ]
  return drafts.filter(({ checks }) => checks.length > 0).map(lineOf)
}

function draftsOfCase({ id, result, steps, decisive }: CaseResults): Draft[] {
  if (result !== 'fail' || decisive?.scenario.ending !== 'fail') return []
  const stepOf = (name: string): number | undefined =>
    steps.find(({ parts }) => parts.some(({ check, outcome }) => check === name && outcome === 'fail'))?.number
  const { reasons, scope } = decisive.scenario
  // The check may be unexpected only in another case of the chain.
  const isListed = (name: string): boolean =>
    (scope.expectedFailures ?? []).some(one => one.case === id && one.check === name && one.step === undefined)
  const byStep = Map.groupBy(
    unexpectedIn(reasons).filter(name => !isListed(name)),
    stepOf,
  )
  return Array.from(byStep, ([step, checks]) => ({ place: { case: id, step }, checks }))
}

function unexpectedIn(reasons: Reason[]): string[] {
  return reasons.flatMap(({ check = [], verdict, expected, topic }) =>
    verdict === 'fail' && !expected && topic !== 'fault injection' ? check : [],
  )
}

function lineOf({ place, checks }: Draft): string {
  const ids = checks.map(check => displayId('check', check))
  const entry = { ...place, check: ids.length > 1 ? ids : ids[0], reason: '' }
  return `- ${oneLine(stringify(entry, { collectionStyle: 'flow', lineWidth: 0 }))}`
}
