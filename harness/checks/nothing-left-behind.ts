// After the scenario each node is as it was before: nothing of ours is left, and nothing of the cluster's own was
// changed. Roles may have moved.
import type { Check, ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf, isRecord } from './analysis/evidence.ts'
import { conclude, finding, violation, type Finding } from './analysis/findings.ts'
import { auditsOf, type Audit } from './analysis/node-state.ts'
import { atTime, limitOf, listed, type AppliedLimit } from './analysis/say.ts'
import { watchOf } from './analysis/watch.ts'

export interface LeakedStateFacts {
  statement: string
  /** addresses that move with the service, on whichever node it is; where the history may not say so, why not */
  moves?: { addresses(view: ScenarioView): string[] | undefined; unsaid: string }
  /** the system's own fields of an audit, by name */
  sections: Record<string, Section>
  /** What can only be judged of all nodes together. */
  together?(audits: Audit[]): Finding[]
}

/** A field of an audit, and how it has to be after the scenario. */
export interface Section<T = unknown> {
  /** Undefined for a value that is none: then nobody looked. */
  read(value: unknown): T | undefined
  /** What is wrong now. */
  problem(was: T, is: T): string | undefined
}

const clockMovedMs = 500

const clockCorrection: Tolerance = {
  name: 'clock-correction',
  allows: `a node's clock that has moved by at most ${sayMs(clockMovedMs)} at the end of the scenario`,
  reason: 'NTP corrects a clock by small steps.',
}

export function nothingLeftBehind(facts: LeakedStateFacts): Check {
  return {
    name: 'nothing-left-behind',
    title: 'No leaked state',
    statement: facts.statement,
    bounds: ['diskGrowthMb'],
    tolerances: [clockCorrection],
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
            before && before.t > watchOf(view).from && healed > -Infinity
              ? [
                  finding(
                    `the first snapshot of ${node} was taken ${atTime(before.t)}, after the first fault`,
                    before.t,
                  ),
                ]
              : [],
          ),
        ],
        tolerated: [audits.some(wasCorrected) && clockCorrection],
        seen: () =>
          finding(
            `no leaked state on ${listed(audits.map(({ node }) => node))}`,
            ...audits.flatMap(({ after }) => after?.t ?? []),
          ),
      })
    },
  }
}

/** A list that has to be the same, in whatever order: `cluster constraints`. */
export function sameList(called: string): Section<string[]> {
  return { read: listOf, problem: (was, is) => changed(called, was, is) }
}

/** A word that has to be the same; `null` is one. */
function sameWord(called: string): Section<string> {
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

/** What an earlier run left is a failed precondition, not a fault of this scenario. */
const ours: Section<string[]> = {
  read: listOf,
  problem(was, is) {
    const left = is.filter(item => !was.includes(item))
    return left.length > 0 ? `Haywire left ${left.join(', ')} behind` : undefined
  },
}
/** Without nft there is `null`. What iptables has of others is not compared. */
const nft: Section<string> = {
  read: sameWord('').read,
  problem: (was, is) => (was === is ? undefined : `the firewall rules changed from ${was} to ${is}`),
}
/** What a scenario writes takes room, too; so much of it is no accident. */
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
const clock: Section<number> = {
  read: value => (typeof value === 'number' ? value : undefined),
  problem: (was, is) =>
    Math.abs(is - was) <= clockMovedMs ? undefined : `the clock moved by ${sayMs(Math.abs(is - was))}`,
}

function wasCorrected({ before, after }: Audit): boolean {
  const movedMs = Math.abs(Number(after?.fields.clockOffsetMs) - Number(before?.fields.clockOffsetMs))
  return movedMs > 0 && movedMs <= clockMovedMs
}

/** Without systemd there is `null`. */
const units: Section<string[]> = {
  read: value => (value === null ? [] : listOf(value)),
  problem: sameList('enabled systemd units').problem,
}

function compare(
  view: ScenarioView,
  audit: Audit,
  { moves, sections }: LeakedStateFacts,
): { broken: Finding[]; missing: Finding[] } {
  const broken: Finding[] = []
  const missing: Finding[] = []
  const { node, before, after } = audit
  if (!before || !after) return { broken, missing: missingSnapshots(view, audit) }
  const compareSection = <T>(field: string, { read, problem }: Section<T>): void => {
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
  /** Older histories do not tell of everything. */
  const told = (field: string): boolean => field in before.fields || field in after.fields
  compareSection('ours', ours)
  compareSection('nft', nft)
  const moving = moves ? moves.addresses(view) : []
  if (moving === undefined)
    missing.push(finding(`${moves?.unsaid}, so it is not known which addresses of ${node} may have moved`))
  else {
    const own = (addresses: string[]): string[] =>
      addresses.filter(address => !moving.some(one => address === one || address.startsWith(`${one}/`)))
    compareSection('addresses', { read: listOf, problem: (was, is) => changed('addresses', own(was), own(is)) })
    // A route may name the address that it goes out by.
    const ownRoutes = (routes: string[]): string[] =>
      routes.filter(route => !moving.some(one => route.split(' ').includes(one)))
    if (told('routes'))
      compareSection('routes', { read: listOf, problem: (was, is) => changed('routes', ownRoutes(was), ownRoutes(is)) })
  }
  const growth = limitOf(view, 'diskGrowthMb')
  if (growth && told('usedMb')) compareSection('usedMb', disks(growth))
  for (const [field, section] of Object.entries(sections)) compareSection(field, section)
  compareSection('enabledUnits', units)
  compareSection('files', sameList('files of the product'))
  compareSection('clockOffsetMs', clock)
  compareSection('power', sameWord('power'))
  compareSection('stoppedProcesses', sameList('stopped processes'))
  return { broken, missing }
}

function missingSnapshots({ end }: ScenarioView, audit: Audit): Finding[] {
  const causes = { ...(end?.error !== undefined && { after: 'the scenario ended early' }), ...audit.errors }
  const absent = (['before', 'after'] as const).filter(at => !audit[at])
  return [...Map.groupBy(absent, at => causes[at])].map(([cause, ats]) =>
    finding(`no snapshot of ${audit.node} was taken ${listed(ats, 'or')} the scenario${cause ? `: ${cause}` : ''}`),
  )
}

function changed(what: string, was: string[], is: string[]): string | undefined {
  const gone = was.filter(item => !is.includes(item))
  const come = is.filter(item => !was.includes(item))
  if (gone.length + come.length === 0) return undefined
  const changes = [come.length > 0 && `added ${come.join(', ')}`, gone.length > 0 && `removed ${gone.join(', ')}`]
  return `${what}: ${changes.filter(Boolean).join(' and ')}`
}

export function listOf(value: unknown): string[] | undefined {
  return Array.isArray(value) ? value.map(item => (typeof item === 'string' ? item : JSON.stringify(item))) : undefined
}
