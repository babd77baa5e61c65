// Turns a user's function of the history into a check that is judged and reported like a built-in one.
import { inspect } from 'node:util'
import { z } from 'zod'
import { unknown, type Check, type ScenarioView, type Verdict } from '../check.ts'
import { textOf } from '../text/error-text.ts'
import { knownChecks } from '../systems/checks.ts'
import { callable, fields, newName, placeOf, text, validate } from './definition.ts'

/** What `defineCheck` takes: the name of a check, its statement, and the function that judges a history. */
export interface CheckDefinition {
  /** The check's id in histories and reports, such as `page-is-unchanged`. */
  name: string
  /** A short name for summaries and reports, such as `No error page`. Default: `name` as words. */
  title?: string
  /** One sentence that should be true. Reports show it beside the verdict. */
  description: string
  /** Returns `pass(…)`, `fail(…)` or `unknown(…)`. Anything else, or an exception, counts as unknown. */
  judge: (history: ScenarioView) => Verdict
}

/**
 * Defines a check: a pure function that judges the history of a scenario after it has ended. List it in the scenario's
 * `checks`.
 *
 * @example
 * const noErrorPage = defineCheck({
 *   name: 'no-error-page',
 *   title: 'No error page',
 *   description: 'The home page always has status 200.',
 *   judge(history) {
 *     const wrong = observations(history, 'status').find(({ value }) => value !== '200')
 *     return wrong ? fail(`${wrong.node} answered ${wrong.value}`, wrong.t) : pass('every status was 200')
 *   },
 * })
 */
export function defineCheck(definition: CheckDefinition): Check {
  validate(definitionSchema, definition, placeOf('defineCheck', definition))
  const { name, title, description, judge } = definition
  // `judge` first runs after the scenario, so only its source can show this mistake in time.
  const [, bare] = /(?:return|=>|\s[?:])\s*(pass|fail|unknown)\(\s*\)/.exec(String(judge)) ?? []
  if (bare)
    throw new TypeError(
      `${placeOf('defineCheck', definition)}: ${bare}() needs a reason, as in ${bare}('what was seen')`,
    )
  return {
    name,
    ...(title !== undefined && { title }),
    statement: description,
    bounds: [],
    applies: () => true,
    judge(view) {
      try {
        // A copy, so that a check that sorts or edits events cannot change the verdict of another.
        return asVerdict(judge(structuredClone(view)))
      } catch (error) {
        return unknown(`the check could not decide: ${textOf(error)}`)
      }
    },
  }
}

const definitionSchema = fields({
  name: newName(
    'check',
    knownChecks.map(({ name }) => name),
  ),
  title: text('a short name, such as "No error page"').optional(),
  description: text('one sentence that should be true'),
  judge: callable('a function that takes the history and returns pass(…), fail(…) or unknown(…)'),
})

/** It drops all other fields: only built-in checks may claim tolerances or missed limits. */
const verdictSchema = z.object({
  verdict: z.enum(['pass', 'fail', 'unknown']),
  why: z.string().regex(/\S/),
  at: z.array(z.number()),
})

function asVerdict(returned: unknown): Verdict {
  if (returned instanceof Promise) {
    // An unhandled rejection would end the run.
    returned.catch(() => undefined)
    return unknown('`judge` returned a promise. It must not be async: record what it needs with t.observe().')
  }
  const shown = (): string => inspect(returned, { breakLength: Infinity }).slice(0, 200)
  return (
    verdictSchema.safeParse(returned).data ??
    unknown(`\`judge\` returned ${shown()}. It must return pass(reason), fail(reason) or unknown(reason).`)
  )
}
