// A node without a majority gives up the primary role and serves no client, because its peers may have taken over.
import type { Check, ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Writes } from '../presentation.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf, type ProbeReading } from './analysis/evidence.ts'
import { faultsOf, named } from './analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import type { RoleHistory } from './analysis/primaries.ts'
import { attemptsOf } from './analysis/ledger.ts'
import { withoutMajority } from './analysis/majority.ts'
import { minoritiesOf, type Minority } from './analysis/minorities.ts'
import { clockSkew } from './analysis/node-state.ts'
import { atTime, limitOf, fromTo, isStated, listed } from './analysis/say.ts'
import { samplingTolerances } from './analysis/watch.ts'

export interface MinorityFacts {
  statement: string
  /** what the primary holds: `the management VM` */
  what: string
  holders(view: ScenarioView): RoleHistory
  /** The requests that this minority could have answered as primary, each with whether it did. */
  answers?(view: ScenarioView, minority: Minority): ProbeReading<boolean>[]
  /** what clients write; only if `holders` says "primary" for as long as a node accepts writes */
  writes?: Writes
}

const timeToGiveUp: Tolerance = {
  name: 'time-to-give-up',
  allows:
    'a primary that keeps its role for `limits.demotion` after it has lost its majority; ' +
    'without that limit, if it steps down before the majority returns',
  reason: 'A node learns only by a timeout that the others can no longer reach it.',
}

/** Without `limits.demotion`, a primary that keeps its role this long without a majority fails the check. */
const conclusiveMs = 30_000
/** Consoles are polled every 5 s, and may take as long again to answer. */
const atTheEndMs = 15_000

export function minorityHoldsNothing(facts: MinorityFacts): Check {
  const { statement, what } = facts
  return {
    name: 'minority-holds-nothing',
    title: 'No primary without quorum',
    statement,
    bounds: ['giveUpMs'],
    tolerances: [timeToGiveUp, ...samplingTolerances],
    applies: view => evidenceOf(view).samples.has('flight') && withoutMajority(view).length > 0,
    judge(view) {
      const { held, missing, tolerated = [] } = facts.holders(view)
      const minorities = minoritiesOf(view)
      const conducts = minorities.flatMap(minority => [
        ...minority.nodes.map(({ node, until }) =>
          conductOf(view, minority, {
            who: node,
            did: `held ${what}`,
            looks: held.get(node) ?? [],
            until: bootedInto(view, minority, node) ? Infinity : until,
            isRole: true,
          }),
        ),
        conductOf(view, minority, {
          who: 'the minority',
          did: 'answered clients',
          looks: facts.answers?.(view, minority) ?? [],
          until: Infinity,
        }),
      ])
      // A partition that is too short does not matter if another one showed that the primary steps down.
      const tested = (conduct: Conduct): boolean =>
        conducts.some(({ gaveUp, isRole }) => gaveUp && (isRole || !conduct.isRole))
      const periods = minorities.map(({ from, to }) => fromTo(from, Math.min(to, evidenceOf(view).last)))
      return conclude({
        broken: [
          ...conducts.flatMap(({ broken }) => broken ?? []),
          ...minorities.flatMap(minority => (facts.writes ? acknowledged(view, minority, held, facts.writes) : [])),
        ],
        missing: [
          ...missing,
          ...conducts.flatMap(conduct => conduct.unclear ?? (tested(conduct) ? undefined : conduct.tooShort) ?? []),
          ...(minorities.length === 0
            ? [finding('no node ever lost its majority, so there was nothing to check')]
            : []),
        ],
        tolerated: [...tolerated, conducts.some(({ gaveUp, tooShort }) => gaveUp ?? tooShort) && timeToGiveUp],
        seen: () => finding(`no node held ${what} without a majority, ${periods.join(', ')}`),
      })
    },
  }
}

/** Whether the node lost power and booted again while its peers still blocked it, so that it ran until the end. */
function bootedInto(view: ScenarioView, { faults, from, to }: Minority, node: string): boolean {
  const isBlocked = faults.some(one => one.fault === 'partition-at-peers' && one.node === node)
  const last = faultsOf(view).findLast(one => one.node === node && one.effect === 'off' && one.began < to)
  const booted = last?.phases['proven-healed'] ?? Infinity
  return isBlocked && booted > from && booted < to
}

/** Something that only a primary does, sample by sample. */
interface Activity {
  who: string
  did: string
  looks: ProbeReading<boolean>[]
  /** when the node itself lost power or was frozen */
  until: number
  isRole?: true
}

interface Conduct extends Pick<Activity, 'isRole'> {
  broken?: Finding
  /** the nodes' clocks are not exact enough to tell */
  unclear?: Finding
  /** it continued to the end, but the majority returned too soon to tell whether it would have stopped */
  tooShort?: Finding
  /** it continued for a while, and stopped in time */
  gaveUp?: true
}

function conductOf(
  view: ScenarioView,
  minority: Minority,
  { who, did, looks: samples, until, isRole }: Activity,
): Conduct {
  const limit = isStated(view, 'giveUpMs') ? (limitOf(view, 'giveUpMs') ?? { limit: 0, said: '0 ms' }) : undefined
  const { from } = minority
  const to = Math.min(limit ? minority.booted : minority.to, evidenceOf(view).last)
  const during = samples.filter(({ t, end, value }) => value !== undefined && t > from && end < to)
  const active = during.filter(({ value }) => value)
  const last = active.at(-1)
  if (!last) return {}
  const wrong = (first: ProbeReading<boolean>, how: string): Finding =>
    violation(
      `no primary without a majority (${listed(minority.faults.map(named))})`,
      `${who} ${did} ${fromTo(first.t, last.end)}, ${how}`,
      first.t,
    )
  const toTheEnd = last === during.at(-1) && until >= to && last.end > to - atTheEndMs
  if (limit) {
    const late = active.find(({ t }) => t > from + limit.limit)
    const byMs = last.t - from - limit.limit - clockSkew(view)
    const found = late && wrong(late, `until ${sayMs(last.t - from)} after the majority was lost; limit ${limit.said}`)
    if (found && byMs <= 0)
      return { unclear: finding(`${found.why}, but clocks may be off by ${sayMs(clockSkew(view))}`, ...found.at) }
    if (found) return { broken: toTheEnd ? found : tooLate({ byMs, from, to: last.t }, found) }
  } else {
    const standby = during.find(({ t, value }) => !value && t > minority.proven)
    const taken = isRole && standby && active.find(({ t }) => t > standby.t)
    if (taken) return { broken: wrong(taken, 'and took that role while it had no majority') }
    if (toTheEnd && to - from >= conclusiveMs)
      return {
        broken: wrong(
          active[0] ?? last,
          `and did not stop in ${sayMs(to - from)}; set \`limits.demotion\` if it needs longer`,
        ),
      }
  }
  if (!toTheEnd) return until >= to ? { gaveUp: true, isRole } : {}
  return {
    isRole,
    tooShort: finding(
      `${who} still ${did} ${atTime(last.t)}, but the majority was lost for only ${sayMs(to - from)}: ` +
        `too short to see whether that stops`,
      last.t,
    ),
  }
}

/** Writes that the minority acknowledged although none of its nodes was primary any more. */
function acknowledged(view: ScenarioView, minority: Minority, held: RoleHistory['held'], writes: Writes): Finding[] {
  const { proven, to, nodes, isAlone } = minority
  const steppedDown = nodes.map(({ node, until }) => {
    const samples = (held.get(node) ?? []).filter(({ end }) => end < to)
    const lastPrimary = samples.findLast(({ value }) => value)?.t ?? -Infinity
    return Math.min(until, samples.find(({ t, value }) => t > lastPrimary && value === false)?.end ?? Infinity)
  })
  const since = Math.max(proven, ...steppedDown) + clockSkew(view)
  const [first, ...more] = attemptsOf(view, writes).filter(
    ({ outcome, node, invoked, completed }) =>
      outcome === 'ok' && invoked > since && completed < to && (isAlone || nodes.some(one => one.node === node)),
  )
  if (!first) return []
  return [
    violation(
      `no acknowledged write without a majority (${listed(minority.faults.map(named))})`,
      `${first.node ?? 'the minority'} acknowledged ${more.length + 1} ` +
        `${fromTo(first.completed, (more.at(-1) ?? first).completed)}, while it was not primary`,
      first.completed,
    ),
  ]
}
