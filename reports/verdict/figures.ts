// The figures of a run, measured in its history: outages, recovery times and what clients wrote.
import type { Convergence, Outage } from '../../harness/check.ts'
import type { ScenarioHead } from '../../harness/history/frames.ts'
import type { Tally } from '../../harness/presentation.ts'
import { nobodyStates, setByPreset } from '../../harness/scenario/scenario.ts'
import type { InScenario, OtherOutage } from '../run-file.ts'
import { precise } from '../say.ts'
import type { ObservedScenario } from './observed.ts'
import type { CheckVerdict } from './recorded.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import { exemptionsOf } from '../../harness/scenario/exemption.ts'

export interface Figures {
  outages: (Outage & InScenario)[]
  /** the same outages as each observer saw them */
  sightings: (Outage & InScenario)[]
  convergences: (Convergence & InScenario)[]
  made: Tally[]
  /** the first of `made`, as version 0.1.0 wrote it */
  accounts: Omit<Tally, 'thing'>
}

export function figuresOf(views: ObservedScenario[], verdicts: CheckVerdict[] = []): Figures {
  const measured = views.map(view => ({
    ...view.measures,
    outages: view.measures.outages
      ?.filter(({ ms }) => ms > 0 || !canOnlyFail(view))
      .map(one => withReadGap(one, view, verdicts)),
    sightings: view.measures.sightings?.map(one => withReadGap(one, view, verdicts)),
    view,
    where: view.scenario === undefined ? {} : { scenario: view.scenario },
  }))
  return {
    outages: measured.flatMap(({ outages = [], otherOutages = [], where, view }) => {
      const byOwner = Map.groupBy(otherOutages, other => outages.find(({ id }) => id === other.id))
      return outages.map(one => {
        const further = byOwner.get(one)?.map(other => ({ ...where, ...judgedOther(other, view, verdicts) }))
        const limit = (one.endedByHeal && exemptionOf(view.begin)) ?? limitOf(one, view)
        return { ...where, ...one, ...limit, ...(further && { further }) }
      })
    }),
    sightings: measured.flatMap(({ sightings = [], where }) => sightings.map(one => ({ ...where, ...one }))),
    convergences: measured.flatMap(({ convergences = [], where }) => convergences.map(one => ({ ...where, ...one }))),
    ...madeInAll(measured.flatMap(({ made = [] }) => made)),
  }
}

/** An outage for which "No read outage" did not pass has that check's limit, not the longer one of a failover. */
function withReadGap(outage: Outage, view: ScenarioHead, verdicts: CheckVerdict[]): Outage {
  const { ownLimit: _, ...gap } = { ...outage, limitName: 'readGapMs' }
  const { boundMs = Infinity } = limitOf(gap, view)
  const { from, to, ms, errorMs, affects } = outage
  if (affects === 'writes' || ms + errorMs <= boundMs) return outage
  const isNamed = verdicts
    .filter(({ scenario, check }) => scenario === view.scenario && check === storedId('check', 'no-read-outage'))
    .some(({ verdict, at }) => verdict !== 'pass' && at.some(t => from - errorMs <= t && t <= to + errorMs))
  return isNamed ? gap : outage
}

/** Whether the outage is judged by endpoints that cannot show that there was none. */
function canOnlyFail({ begin }: ScenarioHead): boolean {
  const name = storedId('check', 'outage-within-limit')
  return Boolean(begin?.promises?.includes(name) && begin.unseen?.some(({ check }) => check === name))
}

/** After a heal its limit is `recoveryGap`, unless it is longer and was accepted as the fault's own outage. */
function judgedOther(outage: Outage, view: ScenarioHead, verdicts: CheckVerdict[]): OtherOutage {
  const { from, to, ms, errorMs, afterHeal } = outage
  const isNamed = verdicts.some(
    ({ scenario, verdict, at }) =>
      scenario === view.scenario && verdict !== 'pass' && at.some(t => from - errorMs <= t && t <= to + errorMs),
  )
  const isWithin = (one: Outage): boolean => ms - errorMs <= (limitOf(one, view).boundMs ?? Infinity)
  const { ownLimit: _, ...gap } = { ...outage, limitName: 'recoveryGapMs' }
  const isGap = afterHeal && limitOf(gap, view).boundMs !== undefined && (isNamed || isWithin(gap))
  const limited = isGap ? gap : outage
  return { ...limited, ...limitOf(limited, view), tolerated: !isNamed && isWithin(limited) }
}

/** Set if the scenario expects an outage until the heal, to which no limit applies. */
export function exemptionOf(begin: ScenarioHead['begin']): Pick<InScenario, 'exempt'> | undefined {
  const exemption = exemptionsOf(begin).find(
    ({ check, during }) => check === storedId('check', 'outage-within-limit') && during !== 'preparation',
  )
  return exemption && { exempt: exemption.why }
}

/** If no limit is set, the history records a default timeout in its place, which must not be shown as a limit. */
function hasNoLimit({ begin }: ScenarioHead, name: string): boolean {
  return begin?.boundSources?.[name]?.startsWith(nobodyStates) ?? false
}

/** What clients wrote, as run.json has it. */
export function madeInAll(all: Tally[]): Pick<Figures, 'made' | 'accounts'> {
  const made = together(all)
  const { acknowledged = 0, refused = 0, unknown = 0, lost = null } = made[0] ?? {}
  return { made, accounts: { acknowledged, refused, unknown, lost } }
}

/** The tallies of several scenarios, added up. Each scenario read back its own writes. */
export function together(all: Tally[]): Tally[] {
  return [...Map.groupBy(all, ({ thing }) => thing)].map(([thing, tallies]): Tally => {
    const sum = (of: (tally: Tally) => number): number => tallies.reduce((total, tally) => total + of(tally), 0)
    const read = tallies.map(({ lost }) => lost)
    const lost = read.flatMap(names => names ?? [])
    const staleCopies = [...new Set(tallies.flatMap(one => one.staleCopies ?? []))]
    const [afterFailover] = tallies.flatMap(one => one.afterFailover ?? []).sort((a, b) => b.failed - a.failed)
    return {
      thing,
      acknowledged: sum(one => one.acknowledged),
      refused: sum(one => one.refused),
      unknown: sum(one => one.unknown),
      lost: lost.length === 0 && read.includes(null) ? null : lost,
      ...(staleCopies.length > 0 && { staleCopies }),
      ...(afterFailover && { afterFailover }),
      ...longestLoss(tallies),
    }
  })
}

/** A run has no such figure if one of its losses has none. */
function longestLoss(tallies: Tally[]): Pick<Tally, 'dataLoss'> {
  const losses = tallies.flatMap(({ dataLoss }) => dataLoss ?? [])
  const [longest] = losses.toSorted((a, b) => b.ms - a.ms)
  if (!longest || tallies.some(({ lost, dataLoss }) => lost?.length && !dataLoss)) return {}
  return { dataLoss: { ...longest, accepted: losses.every(({ accepted }) => accepted) } }
}

/** Whether acknowledged writes were lost that `limits.dataLoss` does not accept. */
export function losesTooMuch({ lost, dataLoss }: Tally): boolean {
  return lost !== null && lost.length > 0 && !dataLoss?.accepted
}

export function limitOf(
  { limitName = 'outageMs', ownLimit }: Outage,
  view: ScenarioHead,
): Pick<InScenario, 'boundMs' | 'unbounded' | 'limitOfPreset'> {
  const boundMs = ownLimit?.limit ?? view.bounds[limitName]
  if (boundMs === undefined) return {}
  if (hasNoLimit(view, limitName)) return { unbounded: true }
  const source = ownLimit?.source ?? view.begin?.boundSources?.[limitName]
  return { boundMs, ...(source === setByPreset && { limitOfPreset: true }) }
}

/**
 * `reads 3.80 s, writes 16.00 s`: the longest observation of each kind. Empty if they agree within their error bars, as
 * the outage itself then says it all.
 */
export function sayBreakdown(observations: Pick<Outage, 'affects' | 'ms' | 'errorMs' | 'connectionsOnly'>[]): string {
  const longest = (['reads', 'writes', 'kept connections'] as const).flatMap(kind =>
    observations
      .filter(({ affects }) => affects === kind)
      .toSorted((a, b) => b.ms - b.errorMs - (a.ms - a.errorMs))
      .slice(0, 1),
  )
  const differ = longest.some(a => longest.some(b => a.ms - a.errorMs > b.ms + b.errorMs))
  return differ
    ? longest
        .map(
          ({ affects, ms, connectionsOnly }) =>
            `${connectionsOnly ? 'TCP connections' : affects} ${ms === 0 ? 'not interrupted' : precise(ms)}`,
        )
        .join(', ')
    : ''
}
