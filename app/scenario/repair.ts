// Leaves the nodes' services as they were before a scenario, once that has been judged.
import { noteServices, startLostAtBoot } from '../../harness/leases/lost-at-boot.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { upgradesForGood } from '../catalogue/capabilities.ts'
import type { Session } from './session.ts'
import { doing } from '../../harness/history/activity.ts'

/** A built-in product manages all of its machine, and an upgrade may retire a service. */
export async function prepareRepair(
  scenario: Scenario,
  { journal, access }: Session,
  signal: AbortSignal,
): Promise<void> {
  const { target } = access
  // A person may stop a service on purpose.
  if (scenario.byHand) return
  if (target.system !== 'described' || scenario.destroys === 'for good' || upgradesForGood(target, scenario)) return
  await noteServices(journal, { access, signal })
}

export async function repair({ id }: Scenario, session: Session): Promise<void> {
  using _ = doing(session.history, 'repair')
  const { healed, left } = await startLostAtBoot({ ...session, by: 'harness' })
  // The health check may ignore a lost service, and the next fault could take down its last copy.
  if (left.length > 0) session.stoppedBy = { why: left.join('\n'), clusterInDoubt: true }
  for (const [index, title] of [...healed, ...left].entries())
    session.history.append({
      type: 'step',
      step: `${id}#repair-${index}`,
      phase: 'end',
      stage: 'heal',
      title,
      repair: true,
    })
}
