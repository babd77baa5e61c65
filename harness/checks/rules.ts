// Selects the checks for a disruption, and has the rules that several checks share.
import type { Check, Rule } from '../check.ts'
import { losesNodes, type DisruptionFacts } from '../scenario/disruption.ts'

/** The ids of the checks that judge a scenario with this disruption. */
export function checksJudging(facts: DisruptionFacts, checks: readonly Check[]): string[] {
  return checks.filter(({ judges }) => judges?.(facts)).map(({ name }) => name)
}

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

/** The products' documents do not say what the other nodes show during a network partition. */
export const hasSurvivorsOfNodeLoss: Rule = facts => hasSurvivors(facts) && facts.failure === 'node-loss'
