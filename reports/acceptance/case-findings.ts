// What the cases of a test plan contribute to the acceptance decision.
import { message } from '../../harness/message.ts'
import { countedResult, type CaseResults } from '../test-plan/results.ts'
import { caseName } from '../test-plan/words.ts'
import type { DecisionReason } from './decision.ts'
import { reservationsOf } from '../test-plan/reservations.ts'

/** Cases that did not run share one reason, so that a long plan does not fill the first page. */
export function caseFindings(cases: CaseResults[]): DecisionReason[] {
  const notRun = cases.filter(({ result }) => result === 'not run').map(caseName)
  const reservations = reservationsOf(cases)
  const isExplained = (one: CaseResults): boolean =>
    !hasEverFailed(one) && reservations.some(({ about }) => about === caseName(one))
  return [
    ...cases.flatMap(one => {
      const kind = kindOf(one)
      return kind ? { kind, about: caseName(one), why: one.reasons[0] ?? '' } : []
    }),
    ...(notRun.length > 0 ? [{ kind: 'cases not run' as const, about: notRun.join('; '), why: '' }] : []),
    ...withoutAnyFault(cases),
    ...reservations,
    ...cases.filter(one => !isExplained(one)).flatMap(repeated),
  ]
}

export function hasEverFailed({ attempts }: CaseResults): boolean {
  return attempts.some(({ result }) => result === 'fail')
}

function kindOf({ result, decisive }: CaseResults): DecisionReason['kind'] | undefined {
  const ending = decisive?.scenario.ending
  // A case that could not start has found an unhealthy cluster.
  if (result === 'not run') return ending === 'unfit' ? 'not proven' : undefined
  if (ending === 'unhealed') return 'not healed'
  const counted = countedResult({ result, decisive })
  return counted === 'fail' ? 'failed case' : counted === 'inconclusive' ? 'not proven' : undefined
}

/** The other cases say nothing about high availability. */
function withoutAnyFault(cases: CaseResults[]): DecisionReason[] {
  const planned = cases.filter(({ injects }) => injects).map(({ result }) => result)
  if (planned.length === 0 || planned.some(result => result !== 'not run' && result !== 'not applicable')) return []
  const kind = planned.includes('not run') ? 'not proven' : 'not tested'
  return [{ kind, about: message('case.no-fault-run', 'No case with a fault was run'), why: '' }]
}

function repeated(one: CaseResults): DecisionReason[] {
  const reasons = one.attempts
    .filter(
      ({ result, scenario }) => result === 'fail' || (result === 'inconclusive' && scenario.ending !== 'interrupted'),
    )
    .flatMap(({ replaced }) => replaced?.reason ?? [])
  return [...new Set(reasons)].map(why => ({ kind: 'tested again', about: caseName(one), why }))
}
