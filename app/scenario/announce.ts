// Records which checks and limits apply to a scenario on this target, and which checks cannot be judged there.
import { sameOutputAfterRecovery } from '../../harness/checks/recovery/same-output-after-recovery.ts'
import type { LimitValues } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import { limitsFor, hostCrowded, hostCrowdedByContainers, type Scenario } from '../../harness/scenario/scenario.ts'
import { hasContainers } from '../../harness/target/target.ts'
import {
  asksFor,
  exemptionsOn,
  checksOn,
  inapplicableOn,
  lackingFor,
  unprovableOn,
  unseenOn,
} from '../catalogue/capabilities.ts'
import { recoveryWatchOf } from '../catalogue/recovery-watch.ts'
import { mayDifferIn } from './state-snapshots.ts'
import { uniqueOf } from '../../harness/run-context.ts'
import type { Session } from './session.ts'
import { checksOutOfScope } from '../catalogue/test-plan/scope.ts'

export function announce(
  scenario: Scenario,
  { context, system, history, nodeAddresses }: Session,
  steadyMs: number,
): { checks: string[]; limits: LimitValues } {
  const { target, without } = context
  const hostCrowdedMs = hasContainers(target) ? hostCrowdedByContainers : hostCrowded
  const common = { hostCrowdedMs, ...recoveryWatchOf(target, scenario)?.limits }
  const limitsWith = (own: Scenario['bounds']): ReturnType<typeof limitsFor> =>
    limitsFor({ ...scenario, bounds: { ...common, ...own } }, target)
  const { bounds, boundSources } = limitsWith(scenario.bounds)
  const inapplicable = inapplicableOn(target, scenario)
  const outOfScope = checksOutOfScope(target, scenario)
  const unseen = [...unseenOn(target, scenario), ...unprovableOn(target, scenario, nodeAddresses)].map(
    ([check, why]) => ({
      check,
      why,
      ...(outOfScope.includes(check) && { outOfScope: true as const }),
      ...(!scenario.promises.includes(check) && { needsFault: true as const }),
    }),
  )
  const checks = checksOn(target, scenario).filter(check => !without.includes(check))
  const exemptions = exemptionsOn(target, scenario).filter(({ check }) => !without.includes(check))
  const { badNews, expected } = system.log?.(target).lists ?? { badNews: [], expected: [] }
  const unused = (scenario.uses ?? []).flatMap(capability => {
    const lacking = lackingFor(target, { needs: [capability] })
    return lacking && !unseen.some(({ why }) => why === lacking) ? [{ capability, lacking }] : []
  })
  const customChecks = (scenario.customChecks ?? []).map(({ name, title, statement }) => ({
    name,
    ...(title !== undefined && { title }),
    statement,
  }))
  const disruptions = scenario.variants?.map(({ facts: { failure, affects }, promises, bounds: own }) => ({
    failure,
    affects,
    checks: checks.filter(check => promises.includes(check)),
    ...limitsWith(own),
  }))
  history.append({
    type: 'scenario',
    scenario: scenario.id,
    phase: 'begin',
    title: scenario.title,
    covers: scenario.covers,
    ...(scenario.expected && { expected: scenario.expected }),
    promises: checks.filter(check => scenario.promises.includes(check)),
    ...(exemptions.length > 0 && { exemptions }),
    ...(system.record && !asksFor(scenario, 'recorder') && { withoutRecorder: true }),
    ...(disruptions && { disruptions }),
    ...(inapplicable.length > 0 && { inapplicable }),
    ...(scenario.checksNeedingFault && { withoutFault: true }),
    ...(scenario.byHand && { byHand: true }),
    ...(customChecks.length > 0 ? { customChecks } : {}),
    bounds,
    boundSources,
    logs: { badNews, expected: [...expected, ...(scenario.expectedLines ?? [])] },
    ...(checks.includes(sameOutputAfterRecovery.name)
      ? { mayDiffer: mayDifferIn(scenario, system, target, uniqueOf(context)) }
      : {}),
    ...(unseen.length > 0 ? { unseen } : {}),
    ...(target.unwatched && Object.keys(target.unwatched).length > 0 ? { unwatched: target.unwatched } : {}),
    faultsMayOverlap: scenario.faultsMayOverlap === true,
    ...(unused.length > 0 ? { lessEvidence: unused.map(({ lacking }) => lacking) } : {}),
    steadyMs,
  })
  for (const { capability, lacking } of unused)
    history.append({
      type: 'step',
      step: `${scenario.id}#${capability}`,
      phase: 'end',
      title: message('step.some-of-it-left-out', 'partly skipped: {why}', { why: nested(lacking) }),
      stage: 'steady',
    })
  return { checks, limits: bounds }
}
