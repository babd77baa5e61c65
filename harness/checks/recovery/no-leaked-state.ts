// After the scenario each node is as it was before, apart from its role: Haywire left nothing and changed nothing.
import type { Check, ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, isRecord } from '../analysis/evidence.ts'
import { conclude, finding, violation, type Finding } from '../analysis/findings.ts'
import { lostServices } from '../analysis/lost-services.ts'
import { linesOf, movedLines, surplus, type MovableField } from '../analysis/moved-state.ts'
import { auditsOf, type Audit } from '../analysis/node-state.ts'
import { atTime, limitOf, listed, type AppliedLimit } from '../analysis/format.ts'
import { observationWindowOf } from '../analysis/windows.ts'
import { clockCorrection, clockSetAtBoot, clockToleranceFor, isClockUnclear } from '../tolerances/moved-clock.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

export interface LeakedStateFacts {
  statement: string
  /** floating addresses, which may be on any node; `unsaid` is the reason if the history does not name them */
  moves?: { addresses(view: ScenarioView): string[] | undefined; unsaid: string }
  /** routes and firewall rules may move from one node to another too */
  rulesMove?: boolean
  /** the system's own fields of a snapshot, by name */
  sections: Record<string, Section>
  /** Findings that need the snapshots of all nodes. */
  together?(audits: Audit[]): Finding[]
}

/** How to compare one field of two snapshots. */
export interface Section<T = unknown> {
  /** Returns undefined for an invalid value, which counts as missing evidence. */
  read(value: unknown): T | undefined
  /** Describes the change; undefined if there is none that matters. */
  problem(was: T, is: T): string | undefined
}

export function noLeakedState(facts: LeakedStateFacts): Check {
  return {
    name: storedId('check', 'no-leaked-state'),
    title: 'No leaked state',
    topic: 'leaked state',
    judges: always,
    required: 'always',
    finalState: 'unchanged',
    statement: facts.statement,
    bounds: ['diskGrowthMb'],
    tolerances: [clockCorrection, clockSetAtBoot],
    needs: ['root-shell'],
    applies: view => evidenceOf(view).samples.has('residue'),
    judge(view) {
      const audits = auditsOf(view)
      const healed = evidenceOf(view).faults.at(-1)?.t ?? -Infinity
      const judged = audits.map(audit => compare(view, audit, facts))
      return conclude({
        broken: [...judged.flatMap(({ broken }) => broken), ...(facts.together?.(audits) ?? [])],
        missing: [
          ...audits.flatMap(({ odd }) => odd),
          ...(audits.length === 0 ? [finding('no snapshot of any node was taken')] : []),
          ...judged.flatMap(({ missing }) => missing),
          ...audits.flatMap(({ node, after }) =>
            after && after.t < healed
              ? [
                  finding(
                    `the last snapshot of ${node} was taken ${atTime(after.t)}, ` +
                      `before the last fault ended ${atTime(healed)}`,
                    after.t,
                  ),
                ]
              : [],
          ),
          ...audits.flatMap(({ node, before }) =>
            before && before.t > observationWindowOf(view).from && healed > -Infinity
              ? [
                  finding(
                    `the first snapshot of ${node} was taken ${atTime(before.t)}, after the first fault`,
                    before.t,
                  ),
                ]
              : [],
          ),
        ],
        tolerated: [clockCorrection, clockSetAtBoot].filter(one =>
          audits.some(audit => clockToleranceFor(view, audit) === one),
        ),
        seen: () =>
          finding(
            `no leaked state on ${listed(audits.map(describeCompared))}`,
            ...audits.flatMap(({ after }) => after?.t ?? []),
          ),
      })
    },
  }
}

/** A list that must stay the same, in any order. `called` names it: `cluster constraints`. */
export function sameList(called: string): Section<string[]> {
  return { read: listOf, problem: (was, is) => changed(called, was, is) }
}

/** A string, or `null`, that must stay the same. */
function sameString(called: string): Section<string> {
  return {
    read: value => (typeof value === 'string' || value === null ? (value ?? 'none') : undefined),
    problem: (was, is) => (was === is ? undefined : `${called} was ${was} and is now ${is}`),
  }
}

export function sameFlag(called: string): Section<boolean> {
  return {
    read: value => (typeof value === 'boolean' ? value : undefined),
    problem: (was, is) => (was === is ? undefined : `${called} was ${was} and is now ${is}`),
  }
}

/** What an earlier run left is a failed precondition, and does not fail this scenario. */
const ours: Section<string[]> = {
  read: listOf,
  problem(was, is) {
    const left = is.filter(item => !was.includes(item))
    return left.length > 0 ? `Haywire left ${left.join(', ')} behind` : undefined
  },
}
/** A finding names at most this many added rules, and as many removed ones. */
const mostRulesShown = 5
/** It is `null` without nft. Rules of legacy iptables are not compared. */
const nft = ({ before, after }: Audit, hasMoved: (rule: string) => boolean): Section<string> => ({
  read: sameString('').read,
  problem(was, is) {
    if (was === is) return undefined
    const [earlier, later] = [linesOf(before, 'firewall'), linesOf(after, 'firewall')]
    const [removed, added] = [surplus(earlier, later), surplus(later, earlier)]
    // Old histories have only the fingerprints.
    if (removed.length + added.length === 0)
      return `the ${later.length > 0 ? 'order of the ' : ''}firewall rules changed from ${was} to ${is}`
    const shown = (rules: string[]): string[] => {
      const own = rules.filter(rule => !hasMoved(rule)).map(rule => `\`${rule}\``)
      return own.length > mostRulesShown
        ? [...own.slice(0, mostRulesShown), `${own.length - mostRulesShown} more`]
        : own
    }
    const changes = describeChanges('firewall rules', shown(removed), shown(added))
    return changes && `${changes}. If another program manages them, set \`ignoreFirewallRules\``
  },
})
/** A scenario's own writes take space too, so only growth over the limit counts. */
const disks = (growth: AppliedLimit): Section<Record<string, unknown>> => ({
  read: value => (isRecord(value) ? value : undefined),
  problem(was, is) {
    const grown = Object.entries(is).flatMap(([mount, used]) => {
      const mb = Number(used) - Number(was[mount] ?? used)
      return mb > growth.limit ? [`disk use at ${mount} grew by ${mb} MiB`] : []
    })
    return grown.length > 0 ? `${listed(grown)}; limit ${growth.said}` : undefined
  },
})
const clock = (view: ScenarioView, audit: Audit): Section<number> => ({
  read: value => (typeof value === 'number' ? value : undefined),
  problem(was, is) {
    const movedMs = Math.abs(is - was)
    return movedMs === 0 || clockToleranceFor(view, audit) ? undefined : `the clock moved by ${sayMs(movedMs)}`
  },
})

/** It is `null` without systemd. */
const units: Section<string[]> = {
  read: value => (value === null ? [] : listOf(value)),
  problem: sameList('enabled systemd units').problem,
}

function compare(
  view: ScenarioView,
  audit: Audit,
  { moves, rulesMove, sections }: LeakedStateFacts,
): { broken: Finding[]; missing: Finding[] } {
  const broken: Finding[] = []
  const missing: Finding[] = []
  const { node, before, after } = audit
  if (!before || !after) return { broken, missing: missingSnapshots(view, audit) }
  const renewed = renewedFields(audit)
  const compareSection = <T>(field: string, { read, problem }: Section<T>): void => {
    if (renewed.includes(field)) return
    const was = read(before.fields[field])
    const is = read(after.fields[field])
    if (was === undefined || is === undefined) {
      missing.push(
        finding(
          `${node}: ${field} was not recorded ${was === undefined ? 'before' : 'after'} the scenario`,
          was === undefined ? before.t : after.t,
        ),
      )
      return
    }
    const wrong = problem(was, is)
    if (wrong)
      broken.push(
        violation(`${node} to be the same ${atTime(after.t)} as ${atTime(before.t)}`, wrong, before.t, after.t),
      )
  }
  /** Old histories lack some fields. */
  const isRecorded = (field: string): boolean => field in before.fields || field in after.fields
  compareSection('ours', ours)
  const moving = moves ? moves.addresses(view) : []
  const moved = (field: MovableField): ((line: string) => boolean) =>
    rulesMove ? movedLines(auditsOf(view), field, audit) : () => false
  // A rule may still be on its way, with the address.
  if (moving !== undefined || !rulesMove) compareSection('nft', nft(audit, moved('firewall')))
  if (moving === undefined)
    missing.push(finding(`${moves?.unsaid}, so it is not known which addresses of ${node} may have moved`))
  else {
    const own = (addresses: string[]): string[] =>
      addresses.filter(address => !moving.some(one => address === one || address.startsWith(`${one}/`)))
    compareSection('addresses', { read: listOf, problem: (was, is) => changed('addresses', own(was), own(is)) })
    const hasMoved = moved('routes')
    // A route may name a floating address as its source. If routes are known to move, it must arrive on another node.
    const ownRoutes = (routes: string[]): string[] =>
      routes.filter(route => (rulesMove ? !hasMoved(route) : !moving.some(one => route.split(' ').includes(one))))
    if (isRecorded('routes'))
      compareSection('routes', { read: listOf, problem: (was, is) => changed('routes', ownRoutes(was), ownRoutes(is)) })
  }
  const growth = limitOf(view, 'diskGrowthMb')
  if (growth && isRecorded('usedMb')) compareSection('usedMb', disks(growth))
  for (const [field, section] of Object.entries(sections)) compareSection(field, section)
  compareSection('enabledUnits', units)
  const lost = lostServices(auditsOf(view), audit)
  const problem = describeChanges('running services', lost, [])
  if (problem && (view.end?.error !== undefined || auditsOf(view).some(other => !other.before || !other.after)))
    missing.push(finding(`${node} no longer runs ${listed(lost)}, which may be moving to another node`, after.t))
  else if (isRecorded('services')) compareSection('services', { read: listOf, problem: () => problem })
  compareSection('files', sameList('files of the product'))
  if (isClockUnclear(view, audit) && !renewed.includes('clockOffsetMs'))
    missing.push(finding(`the clock of ${node} was read too slowly to tell if it moved`))
  else compareSection('clockOffsetMs', clock(view, audit))
  compareSection('power', sameString('power'))
  compareSection('stoppedProcesses', sameList('stopped processes'))
  return { broken, missing }
}

/** Kubernetes gives a pod a new network when it or its worker starts, and each worker has its own clock and disks. */
function renewedFields({ before, after }: Audit): string[] {
  const [was, is] = [before?.fields.pod, after?.fields.pod]
  if (!isRecord(was) || !isRecord(is)) return []
  return [
    ...(was.uid === is.uid && was.address === is.address ? [] : ['addresses', 'routes']),
    ...(was.worker === is.worker ? [] : ['clockOffsetMs', 'usedMb']),
  ]
}

function describeCompared(audit: Audit): string {
  return renewedFields(audit).length > 0 ? `${audit.node} (apart from what is new with its pod)` : audit.node
}

function missingSnapshots({ end }: ScenarioView, audit: Audit): Finding[] {
  const causes = { ...(end?.error !== undefined && { after: 'the scenario ended early' }), ...audit.errors }
  const absent = (['before', 'after'] as const).filter(at => !audit[at])
  return [...Map.groupBy(absent, at => causes[at])].map(([cause, ats]) =>
    finding(`no snapshot of ${audit.node} was taken ${listed(ats, 'or')} the scenario${cause ? `: ${cause}` : ''}`),
  )
}

function changed(what: string, was: string[], is: string[]): string | undefined {
  const removed = was.filter(item => !is.includes(item))
  const added = is.filter(item => !was.includes(item))
  return describeChanges(what, removed, added)
}

function describeChanges(what: string, removed: string[], added: string[]): string | undefined {
  if (removed.length + added.length === 0) return undefined
  const changes = [
    added.length > 0 && `added ${added.join(', ')}`,
    removed.length > 0 && `removed ${removed.join(', ')}`,
  ]
  return `${what}: ${changes.filter(Boolean).join(' and ')}`
}

export function listOf(value: unknown): string[] | undefined {
  return Array.isArray(value) ? value.map(item => (typeof item === 'string' ? item : JSON.stringify(item))) : undefined
}
