// Check selection as released, with rules in tables by the id of their check.
import type { Check, Rule } from '../check.ts'
import { hasSurvivorsOfNodeLoss } from '../checks/rules.ts'
import type { DisruptionFacts } from '../scenario/disruption.ts'
import { nodeLossChecks } from '../systems/shared/node-loss-checks.ts'

export type { Rule } from '../check.ts'
export { always, hasSurvivors, never, primaryStays, servesCleanly } from '../checks/rules.ts'

export type Rules = Record<string, Rule>

export function ruleFor(checks: readonly string[], rule: Rule): Rules {
  return Object.fromEntries(checks.map(check => [check, rule]))
}

export const survivorsOfNodeLossOnly: Rules = ruleFor(nodeLossChecks, hasSurvivorsOfNodeLoss)

export function standardChecks(facts: DisruptionFacts, available: readonly Check[], differences: Rules = {}): string[] {
  return available.filter(({ name, judges }) => (differences[name] ?? judges)?.(facts)).map(({ name }) => name)
}
