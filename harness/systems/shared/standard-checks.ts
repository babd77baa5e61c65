// Which checks judge a scenario for any cluster. One table serves all systems; each lists only its differences.
import type { Check } from '../../check.ts'
import { losesNodes, losesQuorum, losesThePrimary, type DisruptionFacts } from '../../scenario/disruption.ts'
import { nodeLossChecks } from './node-loss-checks.ts'

/** Whether a check applies to a disruption. */
export type Rule = (facts: DisruptionFacts) => boolean

/** Rules by the id of their check. */
export type Rules = Record<string, Rule>

export const always: Rule = () => true
export const never: Rule = () => false

/** Clients must notice nothing. */
export const primaryStays: Rule = ({ primary }) => primary === 'stays'

/** The cluster either serves every request or none. One that is only degraded may refuse some. */
export const servesCleanly: Rule = facts =>
  primaryStays(facts) || !['disk-full', 'degraded', 'overlapping'].includes(facts.failure)

/** Some nodes carry on without a lost one, and are examined meanwhile. */
export const hasSurvivors: Rule = facts =>
  losesNodes(facts) && facts.affects !== 'all' && facts.checkSurvivors && !facts.duringUpgrade

/** The same rule for each of these checks. */
export function ruleFor(checks: readonly string[], rule: Rule): Rules {
  return Object.fromEntries(checks.map(check => [check, rule]))
}

const standard: Rules = {
  'one-holder-at-a-time': always,
  'service-is-held': always,
  'no-acknowledged-record-lost': always,
  'content-is-intact': always,
  'no-record-stored-twice': always,
  'records-keep-their-order': always,
  'failed-writes-work-when-repeated': always,
  'login-works-or-ends': always,
  'login-survives': always,
  'outage-shorter-than-bound': always,
  'recovery-interrupts-nobody': always,
  'writes-stall-shorter-than-bound': always,
  'no-automatic-failback': always,
  'cluster-converges': always,
  'every-fault-proven-and-healed': always,
  'nothing-left-behind': always,
  'load-high-enough': always,
  'logs-tell-no-bad-news': always,
  'gives-up-before-takeover': facts => facts.failure === 'partition' && losesThePrimary(facts),
  'minority-holds-nothing': facts =>
    facts.failure === 'partition' || losesQuorum(facts) || (losesNodes(facts) && facts.affects === 'several'),
  'service-stays': facts => primaryStays(facts) || facts.failure === 'upgrade',
  'reads-see-no-gap': primaryStays,
  'no-read-refused-in-service': servesCleanly,
  'no-write-refused-in-service': servesCleanly,
  'one-start-for-each-fault': servesCleanly,
  'no-write-fails': facts => facts.failure === 'node-loss' && primaryStays(facts),
  ...ruleFor([...nodeLossChecks, 'lists-are-current'], hasSurvivors),
}

/** The products' documents do not say what the other nodes show during a network partition. */
export const survivorsOfNodeLossOnly: Rules = ruleFor(
  nodeLossChecks,
  facts => hasSurvivors(facts) && facts.failure === 'node-loss',
)

/** The ids of the checks that apply, among those that a system has. Its `differences` replace or add rules. */
export function standardChecks(facts: DisruptionFacts, available: readonly Check[], differences: Rules = {}): string[] {
  return Object.entries({ ...standard, ...differences })
    .filter(([id, applies]) => applies(facts) && available.some(({ name }) => name === id))
    .map(([id]) => id)
}
