// Finds the cases that share test data by `$HAYWIRE_UNIQUE`. A check for another run's data would test nothing.
import { chainsOf } from './chains.ts'
import type { Case, TestPlan } from './schema.ts'

type Cases = Pick<TestPlan, 'cases'>

/**
 * The `chosen` ids, and for a case that only reads such data, all cases from the one that makes it: those in between
 * may be what the data has to survive. `done` have already run with the same value.
 */
export function withMakers(plan: Cases, chosen: readonly string[], done: readonly string[] = []): string[] {
  const chains = chainsOf(plan)
  const cases = chains.flat()
  const needed = new Set(chosen)
  for (const chain of chains.toReversed()) {
    const read = chain.slice(0, 1 + chain.findLastIndex(({ id }) => needed.has(id))).flatMap(namesReadBy)
    const own = chain.flatMap(({ steps = [] }) => steps.flatMap(step => namesIn(step.do)))
    const foreign = read.filter(name => !isAmong(name, own))
    const earlier = cases.slice(0, cases.indexOf(chain[0]))
    const maker = earlier.findIndex(one => foreign.some(name => isAmong(name, namesLeftBy(one))))
    for (const { id } of maker < 0 ? [] : earlier.slice(maker)) if (!done.includes(id)) needed.add(id)
  }
  return cases.flatMap(({ id }) => (needed.has(id) ? id : []))
}

/** Whether one of these cases may create data under the value, so that it needs a new one to run again. */
export function makesData({ cases }: Cases, ids: readonly string[]): boolean {
  return cases
    .filter(({ id }) => ids.includes(id))
    .some(({ scenario, steps = [] }) => scenario !== undefined || steps.some(step => namesIn(step.do).length > 0))
}

function namesReadBy({ steps = [] }: Case): string[] {
  return steps.flatMap(({ check, from }) => namesIn([check, from]))
}

function namesLeftBy({ steps = [] }: Case): string[] {
  return steps.flatMap(step => (step.undo === undefined ? namesIn(step.do) : []))
}

/** Such as `demo-$HAYWIRE_UNIQUE`. */
function namesIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(namesIn)
  const words = typeof value === 'string' ? value.replaceAll(/[{}]/g, '').split(/[^\w$-]+/) : []
  return words.filter(word => word.includes('$HAYWIRE_UNIQUE'))
}

/** A check may look for only a part of a name. */
function isAmong(name: string, names: string[]): boolean {
  return names.some(other => other.includes(name) || name.includes(other))
}
