// Formats times, limits and lists, so that all checks print them alike.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { nobodyStates, setByPreset, setByScenario, setByTarget } from '../../scenario/scenario.ts'
import { limitName } from '../../target/limit-names.ts'
import { readable } from '../../units.ts'

/** `at 12.34 s`: seconds since the run's start. */
export function atTime(t: number): string {
  return `at ${sayMs(t)}`
}

export function fromTo(from: number, to: number): string {
  return `from ${sayMs(from)} to ${sayMs(to)}`
}

export interface AppliedLimit {
  limit: number
  /** `15 s (outage: T2 8 s + promotion)`: the limit, its name and its source */
  said: string
}

/** A limit from the history, with its source; undefined if it is missing or not a number. */
export function limitOf(view: ScenarioView, name: string): AppliedLimit | undefined {
  const limit: unknown = view.bounds[name]
  if (typeof limit !== 'number' || !Number.isFinite(limit)) return undefined
  const source = view.begin?.boundSources?.[name] ?? view.run?.boundSources?.[name]
  const amount = name.endsWith('Ms') ? sayMs(limit) : readable(limit)
  return { limit, said: `${amount} (${limitName(name)}${source ? `: ${source}` : ''})` }
}

/** Whether the vendor's documentation or the target file states that limit. */
export function isStated(view: ScenarioView, name: string): boolean {
  return !(view.begin?.boundSources?.[name] ?? '').startsWith(nobodyStates)
}

export function isSetByTarget(view: ScenarioView, name: string): boolean {
  return [setByTarget, setByPreset, setByScenario].includes(view.begin?.boundSources?.[name] ?? '')
}

export function missingLimit(name: string): string {
  return `the history has no value for the limit ${limitName(name)}`
}

/** `a`, `a and b`, `a, b and c` */
export function listed(names: readonly string[], conjunction = 'and'): string {
  return names.length < 3
    ? names.join(` ${conjunction} `)
    : `${names.slice(0, -1).join(', ')} ${conjunction} ${names.at(-1)}`
}

/** `an account`, `a setting` */
export function withArticle(thing: string): string {
  return `${/^[aeiou]/.test(thing) ? 'an' : 'a'} ${thing}`
}

/** How close a value came to its limit: `40 % of it used`. */
export function margin(value: number, limit: number): string {
  return limit > 0 ? `${Math.round((100 * value) / limit)} % of it used` : 'no margin'
}

/** A measured time against the limit `name`: `limit 15 s (outage), 40 % of it used`, or that no limit is set. */
export function describeAgainstLimit(view: ScenarioView, name: string, ms: number): string {
  const limit = isStated(view, name) ? limitOf(view, name) : undefined
  return limit ? `limit ${limit.said}, ${margin(ms, limit.limit)}` : `no limit is set (${limitName(name)})`
}
