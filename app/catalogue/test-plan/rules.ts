// The rules of a test plan that its schema cannot express.
import { expectsText, longForm } from '../../../harness/source.ts'
import { absentIsText, looksLikePattern } from '../../../harness/sources/near-misses.ts'
import { endsInTest } from '../../../harness/sources/read-command.ts'
import type { Mistake } from '../../input/content.ts'
import { allNeeds } from '../mistakes.ts'
import { byHandMistakes } from './by-hand.ts'
import { unknownName } from './mistake.ts'
import { keysByAction, sourcesOf, type Case, type Step, type TestPlan } from './schema.ts'
import { hasComparison } from '../../../harness/values/exact-read.ts'

export function mistakesIn(plan: TestPlan): Mistake[] {
  const isEmpty = plan.cases.every(({ notApplicable }) => notApplicable !== undefined)
  return [
    ...mistakeIf(isEmpty, 'cases', 'no case is applicable, so there is nothing to run'),
    ...plan.cases.flatMap((testCase, index) =>
      below(['cases', String(index)], caseMistakes(testCase, plan.cases.slice(0, index), plan)),
    ),
  ]
}

function caseMistakes(testCase: Case, earlier: Case[], plan: TestPlan): Mistake[] {
  const { id, title, scenario, steps, notApplicable, covers = [], needs = [] } = testCase
  const isRepeated = earlier.some(other => other.id.toLowerCase() === id.toLowerCase())
  const ofSteps = (steps ?? []).flatMap((step, index) => below(['steps', String(index)], stepMistakes(step)))
  const unknown = (key: string, what: string, typed: string[], known: string[]): Mistake[] =>
    typed.flatMap(name => (known.includes(name) ? [] : { path: [key], what: unknownName(what, name, known) }))
  return [
    ...mistakeIf(isRepeated, 'id', `an earlier case has the id ${id} too`),
    ...mistakeIf(!(title ?? scenario), 'title', 'is missing; say what the case shows'),
    ...mistakeIf(!(steps ?? scenario ?? notApplicable), 'steps', 'is missing; list steps, or name a `scenario`'),
    ...mistakeIf(steps && scenario, 'scenario', 'a case has either `steps` or a `scenario`'),
    ...(plan.requirements ? unknown('covers', 'requirement', covers, Object.keys(plan.requirements)) : []),
    ...unknown('needs', 'need', needs, allNeeds),
    ...ofSteps,
    ...byHandMistakes(testCase, (testCase.continues && earlier.findLast(({ continues }) => !continues)) || testCase),
    ...mistakeIf(
      steps && ofSteps.length === 0 && !notApplicable && !steps.some(verifies),
      'steps',
      'the case verifies nothing, so it could not fail; add a `check`, a `compare`, a `manual` step or a `fault`',
    ),
    ...(testCase.continues && !notApplicable ? chainMistakes(testCase, earlier, plan) : []),
  ]
}

function chainMistakes(testCase: Case, earlier: Case[], plan: TestPlan): Mistake[] {
  const { scenario, limits = {} } = testCase
  const first = earlier.findLast(({ continues }) => !continues)
  if (!first?.steps || first.notApplicable || scenario)
    return [{ path: ['continues'], what: 'needs `steps` in this case and in an applicable case before it' }]
  const chain = earlier.slice(earlier.indexOf(first))
  const injects = ({ steps = [] }: Case): boolean => steps.some(({ fault }) => fault !== undefined)
  const isInConflict = ([id, limit]: [string, number]): boolean => {
    const stated = chain.find(other => other.limits?.[id] !== undefined)?.limits?.[id]
    if (stated !== undefined) return stated !== limit
    // It would also judge the faults of the earlier cases.
    return plan.limits?.[id] !== limit && injects(testCase) && chain.some(injects)
  }
  return mistakeIf(
    Object.entries(limits).some(isInConflict),
    'limits',
    `cases that continue each other share their limits; state them in ${first.id}, or remove \`continues\``,
  )
}

export function stepMistakes(step: Step): Mistake[] {
  const [first, second] = Object.entries(keysByAction).filter(([action]) => action in step)
  if (!first) return [{ path: [], what: `needs one of: ${Object.keys(keysByAction).join(', ')}` }]
  const [action, own] = first
  if (second) return [{ path: [], what: `has both \`${action}\` and \`${second[0]}\`; start each step with a dash` }]
  const allowed = [...(step.wait && step.wait !== 'served' ? [] : own), 'title', 'expected']
  const foreign = `does not apply to this \`${action}\`, which takes: ${allowed.join(', ')}`
  return [
    ...Object.keys(step).flatMap(key => mistakeIf(key !== action && !allowed.includes(key), key, foreign)),
    ...mistakeIf(step.remember && !step.from, 'from', 'is missing; say where to read the value'),
    ...mistakeIf(step.as && !step.on && !step.fault, 'as', 'names the nodes of `on`, which is missing'),
    ...mistakeIf(step.since && !step.within, 'within', 'is missing; `since` says from when it counts'),
    ...mistakeIf(step.selfHealing && step.for, 'for', 'a `selfHealing` fault lasts until the cluster has repaired it'),
    ...sourcesOf(step).flatMap(({ key, source }) =>
      below([key], mistakeIf(source.absent?.some(looksLikePattern), 'absent', absentIsText)),
    ),
    ...uncheckedExpectation(step),
  ]
}

/** The report would show the words of `expected` as passed, whatever the output says. */
function uncheckedExpectation({ check, expected }: Step): Mistake[] {
  if (typeof check !== 'object' || check.page || expectsText(check) || endsInTest(check)) return []
  const explicit = check.url ? 'acceptStatus: [200]' : 'exitCode: 0'
  return mistakeIf(
    expected && (check.absent ?? check.exitCode ?? check.acceptStatus) === undefined,
    'expected',
    `is only shown, so any output would pass; add \`expect\` inside \`check\`, or \`${explicit}\` if that is enough`,
  )
}

function verifies({ do: action, prove, wait, remember, task }: Step): boolean {
  const source = longForm(action ?? {})
  if (action) return (prove ?? source.expect ?? source.absent) !== undefined || hasComparison(source)
  return wait ? wait === 'healthy' || wait === 'served' : (remember ?? task) === undefined
}

function below(path: string[], mistakes: Mistake[]): Mistake[] {
  return mistakes.map(mistake => ({ ...mistake, path: [...path, ...mistake.path] }))
}

function mistakeIf(isWrong: unknown, key: string, what: string): Mistake[] {
  return isWrong ? [{ path: [key], what }] : []
}
