// Gives every scenario the invariants and the rules of the recovered phase, or an exemption that says why not.
import type { Check } from '../../harness/check.ts'
import { never } from '../../harness/checks/rules.ts'
import { message } from '../../harness/message.ts'
import type { DisruptionFacts } from '../../harness/scenario/disruption.ts'
import { checksInAnyPhase, reasons, type Exemption } from '../../harness/scenario/exemption.ts'
import { portableOf } from '../../harness/scenario/portable-scenario.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { isCritical } from '../../harness/topic.ts'
import { asksFor } from './capabilities.ts'

type Cause = DisruptionFacts['failure'] | 'procedure'

/** Adds each required check that the scenario neither lists nor exempts, with its limits and its evidence. */
export function withRequiredChecks(scenario: Scenario, cause: Cause): Scenario {
  const promises = [...scenario.promises]
  const exemptions = (scenario.exemptions ?? []).filter(({ check }) => !promises.includes(check))
  for (const check of omittedBy(scenario)) {
    const why = whyNotJudged(check, scenario)
    if (why) exemptions.push(exemptionFromAllPhases(check, why))
    else if (check.required === 'always') promises.push(check.name)
    else exemptions.push({ check: check.name, during: 'fault', why: whyOnlyAfterRecovery(cause) })
  }
  const { uses = [], destroys } = scenario
  // A node that is installed anew would lose its flight record.
  const addsRecorder = systemOf(scenario).record && cause === 'procedure' && !destroys && !asksFor(scenario, 'recorder')
  return withDefaultLimits({
    ...scenario,
    promises,
    exemptions,
    ...(addsRecorder && { uses: [...uses, 'recorder'] }),
  })
}

/** A scenario that lists all its checks, as in earlier releases, gets no others. Reports name those that it omits. */
export function withOmissionsNamed(scenario: Scenario): Scenario {
  const omitted = omittedBy(scenario)
  const critical = omitted.flatMap(check => (isCritical(check) && !whyNotJudged(check, scenario) ? check.name : []))
  const exemptions = omitted
    .filter(({ name }) => !critical.includes(name))
    .map(check => exemptionFromAllPhases(check, whyNotJudged(check, scenario) ?? reasons.unstated))
  return {
    ...scenario,
    promises: [...scenario.promises, ...critical],
    waived: { ...Object.fromEntries(critical.map(check => [check, reasons.unstated])), ...scenario.waived },
    exemptions: [...(scenario.exemptions ?? []), ...exemptions],
  }
}

/** The system's invariants and rules of the recovered phase, without those that a scenario has to ask for. */
function requiredChecksOf(scenario: Pick<Scenario, 'system'>): Check[] {
  return systemOf(scenario).checks.filter(({ required, judges }) => required && judges !== never)
}

function omittedBy(scenario: Scenario): Check[] {
  const { promises, exemptions = [] } = scenario
  const stated = [...promises, ...exemptions.map(({ check }) => check)]
  return requiredChecksOf(scenario).filter(({ name }) => !stated.includes(name))
}

function exemptionFromAllPhases({ name }: Check, why: string): Exemption {
  return { check: name, during: 'scenario', why }
}

function whyNotJudged({ needs = [] }: Check, scenario: Scenario): string | undefined {
  if (needs.includes('workload') && !asksFor(scenario, 'workload')) return reasons.noWorkload
  return scenario.destroys && reasons.destroys
}

function whyOnlyAfterRecovery(cause: Cause): string {
  switch (cause) {
    case 'procedure':
      return message('exemption.procedure', 'the steps of the procedure state what is expected meanwhile')
    case 'overlapping':
      return message('exemption.overlapping', 'a fault may begin before the cluster has recovered from the last one')
    case 'partition':
    case 'blips':
      return message('exemption.network', 'requests may fail and roles may change while the network is broken')
    case 'node-loss':
      return message('exemption.all-nodes-lost', 'no node has a role while all nodes are lost')
    default:
      return message('exemption.degraded', 'a degraded cluster may fail requests, answer slowly or restart a service')
  }
}

const switchover = portableOf(
  { options: { title: '', disruption: { failure: 'graceful-stop' } }, body: async () => undefined },
  'any/switchover',
)

/** These get no default, because they depend on the fault and reports compare outages with them. */
const outageLimits = ['outageMs', 'readGapMs']

/** If a required check needs a limit that the scenario lacks, it gets that of a switchover. */
function withDefaultLimits(scenario: Scenario): Scenario {
  const judged = checksInAnyPhase(scenario)
  const read = requiredChecksOf(scenario).flatMap(({ name, bounds }) => (judged.includes(name) ? bounds : []))
  const lacking = Object.entries(systemOf(scenario).forAny(switchover)?.bounds ?? {}).filter(
    ([name]) => read.includes(name) && !outageLimits.includes(name) && !(name in scenario.bounds),
  )
  return { ...scenario, bounds: { ...scenario.bounds, ...Object.fromEntries(lacking) } }
}
