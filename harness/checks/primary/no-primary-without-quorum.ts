// A node without a majority gives up the primary role and serves no client, because its peers may have taken over.
import type { Check, ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { demotionLimit, demotionOf, type Activity } from '../analysis/demotions.ts'
import { evidenceOf, type ProbeReading } from '../analysis/evidence.ts'
import { faultsOf, describeFault } from '../analysis/faults.ts'
import { conclude, finding, gap, violation, type Finding } from '../analysis/findings.ts'
import type { RoleHistory } from '../analysis/primaries.ts'
import { allAttemptsOf } from '../analysis/ledger.ts'
import { withoutMajority } from '../analysis/majority.ts'
import { minoritiesOf, steppedDownAt, type Minority } from '../analysis/minorities.ts'
import { fromTo, listed, describeAgainstLimit } from '../analysis/format.ts'
import { samplingTolerances } from '../analysis/windows.ts'
import { losesNodes, losesQuorum } from '../../scenario/disruption.ts'
import { storedId } from '../../history/stored-ids.ts'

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

export function noPrimaryWithoutQuorum(facts: MinorityFacts): Check {
  const { statement, what } = facts
  return {
    name: storedId('check', 'no-primary-without-quorum'),
    title: 'No primary without quorum',
    topic: 'quorum',
    judges: facts =>
      facts.failure === 'partition' || losesQuorum(facts) || (losesNodes(facts) && facts.affects === 'several'),
    failureIsFinal: () => 'after-recovery',
    statement,
    bounds: ['giveUpMs'],
    tolerances: samplingTolerances,
    applies: view => evidenceOf(view).samples.has('flight') && withoutMajority(view).length > 0,
    judge(view) {
      const { held: roles, missing, unseen: unobserved = [], tolerated } = facts.holders(view)
      const minorities = minoritiesOf(view)
      const demotions = minorities
        .flatMap(minority => activitiesOf(view, minority, facts))
        .map(activity => ({ ...demotionOf(view, activity), isRole: activity.isRole }))
      const complete = demotions.filter(({ withinMs }) => withinMs !== undefined)
      const longestMs = Math.max(...complete.map(({ withinMs = 0 }) => withinMs))
      const periods = minorities.map(({ from, to }) => fromTo(from, Math.min(to, evidenceOf(view).last)))
      return conclude({
        broken: [
          ...demotions.flatMap(({ broken }) => broken ?? []),
          ...minorities.flatMap(minority => (facts.writes ? acknowledged(view, minority, roles, facts.writes) : [])),
        ],
        missing: [
          ...unobserved,
          ...missing,
          ...demotions.flatMap(({ unclear }) => unclear ?? []),
          // A partition that is too short does not matter if another one showed that the primary steps down.
          ...demotions.flatMap(({ tooShort = [], isRole }) =>
            complete.some(one => one.isRole || !isRole) ? [] : tooShort,
          ),
          ...(minorities.length === 0
            ? [gap('occasion', 'no node ever lost its majority, so there was nothing to check')]
            : []),
        ],
        tolerated,
        seen: () =>
          finding(
            `no node held ${what} without a majority, ${periods.join(', ')}` +
              (complete.length > 0
                ? `, after a demotion of at most ${sayMs(longestMs)}; ` +
                  describeAgainstLimit(view, 'giveUpMs', longestMs)
                : ''),
          ),
      })
    },
  }
}

function activitiesOf(view: ScenarioView, minority: Minority, facts: MinorityFacts): Activity[] {
  const { proven, healing, faults, nodes } = minority
  const expected = `no primary without a majority (${listed(faults.map(describeFault))})`
  const fault = { expected, proven, healing, to: demotionLimit(view) ? minority.booted : minority.to }
  const answers = facts.answers?.(view, minority) ?? []
  return [
    ...nodes.map(({ node, until }) => {
      const samples = facts.holders(view).held.get(node) ?? []
      const resumed =
        bootedInto(view, minority, node) && samples.some(({ t, value }) => value && t > until && t < healing)
      return { ...fault, what: `${node} held ${facts.what}`, samples, isRole: true, halted: resumed ? Infinity : until }
    }),
    { ...fault, what: 'the minority answered clients', samples: answers, isRole: false, halted: Infinity },
  ]
}

/** Whether the node lost power and booted again while its peers still blocked it, so that it ran until the end. */
function bootedInto(view: ScenarioView, { faults, from, to }: Minority, node: string): boolean {
  const isBlocked = faults.some(one => one.mechanism === 'blocked-by-peers' && one.node === node)
  const last = faultsOf(view).findLast(one => one.node === node && one.effect === 'off' && one.began < to)
  const booted = last?.phases['proven-healed'] ?? Infinity
  return isBlocked && booted > from && booted < to
}

/** Writes that the minority acknowledged although none of its nodes was primary any more. */
function acknowledged(view: ScenarioView, minority: Minority, roles: RoleHistory['held'], writes: Writes): Finding[] {
  const { proven, healing, nodes, isAlone } = minority
  const [first, ...more] = allAttemptsOf(view, writes)
    .filter(({ outcome, invoked, completed }) => outcome === 'ok' && invoked > proven && completed < healing)
    .filter(({ node }) => isAlone || nodes.some(one => one.node === node))
    .filter(({ node, invoked }) => invoked > steppedDownAt(view, minority, roles, node))
  if (!first) return []
  return [
    violation(
      `no acknowledged write without a majority (${listed(minority.faults.map(describeFault))})`,
      `${first.node ?? 'the minority'} acknowledged ${more.length + 1} ` +
        `${fromTo(first.completed, (more.at(-1) ?? first).completed)}, while it was not primary`,
      first.completed,
    ),
  ]
}
