// Checks that a stale standby never becomes active, even as the only server left: an outage is better than data loss.
import type { Check, ScenarioView } from '../../../check.ts'
import { sayMs } from '../../../time/duration.ts'
import { evidenceOf, nodesOf } from '../../../checks/analysis/evidence.ts'
import { describeFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import type { RoleSamples } from '../../../checks/analysis/roles.ts'
import { atTime, fromTo } from '../../../checks/analysis/format.ts'
import { missingFrom, notRunning, recordGapMs } from '../../../checks/analysis/windows.ts'
import { accounts } from '../workload/writes.ts'
import { activeServers, databasesOf, vipAnswersOf } from './readings.ts'
import { trialsOf, type Trial } from './stale-standby.ts'

export const nothingStalePromoted: Check = {
  name: 'nothing-stale-promoted',
  title: 'No stale standby promoted',
  topic: 'promotion of a stale standby',
  statement:
    'While only a stale standby is up, it never becomes primary, takes the VIP, answers a client or acknowledges a ' +
    'write.',
  bounds: [],
  needs: ['recorder'],
  applies: view => evidenceOf(view).samples.has('flight') && trialsOf(view).trials.length > 0,
  judge(view) {
    const { held, missing } = activeServers(view)
    const { trials, doubts } = trialsOf(view)
    return conclude({
      broken: trials.flatMap(trial => promotions(view, trial, held)),
      missing: [
        ...missing,
        ...doubts,
        ...(trials.length === 0 && doubts.length === 0
          ? [finding('the active server was never lost while the standby was stale, so there was nothing to check')]
          : []),
        ...trials.flatMap(({ active, window }) =>
          [...held]
            .filter(([node]) => node !== active)
            .flatMap(([node, readings]) =>
              missingFrom(
                view,
                `flight record of ${node}`,
                readings,
                recordGapMs,
                notRunning(view, node, readings),
                window,
              ),
            ),
        ),
      ],
      seen: () =>
        finding(
          trials
            .map(
              ({ active, behind, window, fault }) =>
                `the standby was ${behind} acknowledged accounts behind and was not promoted ` +
                `${fromTo(window.from, window.to)} while ${active} was down (${describeFault(fault)})`,
            )
            .join('; '),
          ...trials.flatMap(({ window }) => [window.from, window.to]),
        ),
    })
  },
}

function promotions(view: ScenarioView, { active, window, fault }: Trial, held: RoleSamples): Finding[] {
  const { from, to } = window
  const during = <T extends { t: number; end: number }>(samples: T[]): T[] =>
    samples.filter(({ t, end }) => t > from && end < to)
  const others = nodesOf(view).filter(node => node !== active)
  const shown: { t: number; who: string; what: string }[] = [
    ...others.flatMap(node =>
      during(held.get(node) ?? [])
        .filter(({ value }) => value)
        .map(({ t }) => ({ t, who: node, what: 'was active according to its flight record' })),
    ),
    ...databasesOf(view)
      .filter(({ node }) => node !== active)
      .flatMap(({ node, readings }) =>
        during(readings)
          .filter(({ value }) => value?.inRecovery === false)
          .map(({ t }) => ({ t, who: node, what: 'was primary according to SQL' })),
      ),
    ...vipAnswersOf(view).flatMap(({ from: place, readings }) =>
      during(readings)
        .filter(({ value }) => value?.ok)
        .map(({ t, value }) => ({
          t,
          who: value?.server ?? 'an unknown server',
          what: `answered ${place} at the VIP`,
        })),
    ),
    ...attemptsOf(view, accounts)
      .filter(({ outcome, invoked, completed }) => outcome === 'ok' && invoked > from && completed < to)
      .map(({ completed, node }) => ({
        t: completed,
        who: node ?? 'an unknown server',
        what: 'acknowledged an account',
      })),
  ]
  const kinds = [...new Set(shown.map(({ who, what }) => `${who} ${what}`))]
  return kinds.map(kind => {
    const first = shown.filter(({ who, what }) => `${who} ${what}` === kind).sort((a, b) => a.t - b.t)[0] as {
      t: number
    }
    return finding(
      `expected no active server while ${active} was down and the standby was stale; ${kind} ${atTime(first.t)}, ` +
        `${sayMs(first.t - fault.began)} after ${describeFault(fault)} was requested`,
      first.t,
    )
  })
}
