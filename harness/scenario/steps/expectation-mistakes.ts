// Refuses a wrong argument of `story.expect()`, since no type check runs before a scenario.
import { milliseconds, type Duration } from '../../time/duration.ts'

const example =
  "story.expect('title', { check: 'my-check', expected: 'in words', within: '30s', " +
  "look: async signal => ({ value, satisfied: true, observed: 'in words' }) })"

const required = { check: 'string', expected: 'string', look: 'function' }

export function requireExpectation(title: unknown, expectation: unknown): void {
  if (typeof title !== 'string' || typeof expectation !== 'object' || expectation === null)
    throw new TypeError(`story.expect() takes a title and an object, as in ${example}`)
  const given = expectation as Record<string, unknown>
  for (const [key, type] of Object.entries(required))
    if (typeof given[key] !== type) throw new TypeError(`"${title}": \`${key}\` must be a ${type}, as in ${example}`)
  for (const key of ['within', 'for', 'every']) if (given[key] !== undefined) milliseconds(given[key] as Duration)
}

/** What is wrong with the result of `look`. A promise as `satisfied` would always pass. */
export function mistakeInPoll(result: unknown): string | undefined {
  const { satisfied } = Object(result) as Record<string, unknown>
  const isAnswer = 'satisfied' in Object(result) && !(satisfied instanceof Promise)
  return isAnswer ? undefined : '`look` must return { value, satisfied, observed }, with true or false as `satisfied`'
}
