// Groups the cases of a test plan into chains, each of which runs as one scenario.
import { createHash } from 'node:crypto'
import type { Case, TestPlan } from './schema.ts'

/** A case and those that continue it. */
export type Chain = [Case, ...Case[]]

/** In the plan's order. With `chosen`, only what these cases need: a chain ends with its last chosen case. */
export function chainsOf({ cases }: Pick<TestPlan, 'cases'>, chosen?: readonly string[]): Chain[] {
  const chains: Case[][] = []
  for (const testCase of cases) {
    if (!testCase.continues) chains.push([])
    if (testCase.notApplicable === undefined) chains.at(-1)?.push(testCase)
  }
  return chains
    .map(chain => chain.slice(0, 1 + chain.findLastIndex(({ id }) => chosen?.includes(id) ?? true)))
    .filter((chain): chain is Chain => chain.length > 0)
}

/** A scenario's id also names folders, so an id with other characters gets a digest in their place. */
export function scenarioIdOf({ id }: Pick<Case, 'id'>): string {
  const safe = (id.match(/\w+(?:[.-]\w+)*/g) ?? []).join('-')
  return `case/${safe === id ? id : [safe, digestOf(id).slice(0, 6)].filter(Boolean).join('-')}`
}

export function digestOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16)
}
