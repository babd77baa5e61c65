// Compares what the cluster's pages, commands and APIs show with their baseline, and between nodes.
import type { ScenarioView } from '../../check.ts'
import type { MayDiffer } from '../../history/history.ts'
import { sayMs } from '../../time/duration.ts'
import { offMs, skewMs, type ClockOffset } from './clocks.ts'
import { evidenceOf, isRecord, memoized } from './evidence.ts'
import { finding, tooLate, type Finding } from './findings.ts'
import { listed } from './format.ts'
import { UserPattern } from '../../text/user-pattern.ts'

/** The output of one reading: a page, a console command or an API response. */
export interface StateSnapshot {
  t: number
  at: 'before' | 'during' | 'after'
  /** the reading's id, and its name in reasons */
  reading: string
  called: string
  /** the node that was read; absent for a floating endpoint */
  node?: string | undefined
  /** every value that it showed, by name; absent if it could not be read */
  facts?: Record<string, string> | undefined
  /** why it could not be read */
  unread?: string | undefined
  /** how long Haywire waited for it in vain, if it did not fail at once */
  waitedMs?: number
  /** this is a repeated reading, because the first one differed or failed */
  readAgain?: true
  /** a regular expression for the names of the facts that are compared; by default all are */
  compared?: string
  contradiction?: string
  clock?: ClockOffset
  /** the nodes that it shows as up, or as running something */
  working?: string[]
  /** the name of the limit on the time for which it may still show a lost node there */
  noticeLimit?: string
}

/** One fact that has changed. */
export interface Difference {
  face: StateSnapshot
  fact: string
  was: string
  is: string
  /** the node that shows the other value, if two nodes are compared with each other */
  other?: string
}

/** For each reading, the first snapshot before the faults and the last one after them. */
export const snapshotsOf = memoized((view): { before: StateSnapshot[]; after: StateSnapshot[] } => {
  const snapshots = (evidenceOf(view).samples.get('face') ?? []).flatMap(({ t, node, value }) =>
    readSnapshot(t, node, value),
  )
  const of = (
    at: StateSnapshot['at'],
    pick: (samples: StateSnapshot[]) => StateSnapshot | undefined,
  ): StateSnapshot[] =>
    [
      ...Map.groupBy(
        snapshots.filter(snapshot => snapshot.at === at),
        idOf,
      ).values(),
    ].flatMap(samples => pick(samples) ?? [])
  return { before: of('before', samples => samples[0]), after: of('after', samples => samples.at(-1)) }
})

export function idOf({ reading, node = '' }: Pick<StateSnapshot, 'reading' | 'node'>): string {
  return `${reading} ${node}`
}

/** `the console of node-1` */
export function placeOf({ called, node }: Pick<StateSnapshot, 'called' | 'node'>): string {
  return node === undefined ? called : `${called} of ${node}`
}

/** A reading that timed out may have missed its timeout by a moment, which an overloaded test host can explain. */
export function unanswered(why: string, { t, waitedMs }: StateSnapshot): Finding {
  if (waitedMs === undefined) return finding(why, t)
  return tooLate({ byMs: 0, from: t - waitedMs, to: t, ofReader: true }, finding(why, t))
}

/** The differences that the scenario's begin event allows. An invalid pattern allows nothing. */
export function allowedDifferencesOf({ begin }: ScenarioView): MayDiffer[] {
  return Array.isArray(begin?.mayDiffer) ? begin.mayDiffer.filter(isAllowedDifference) : []
}

/**
 * Each fact that changed, except for allowed differences. A fact that was equal on all nodes must still be equal, even
 * if it may change, and the lines that two nodes share must be in the same order.
 */
export function differencesIn(before: StateSnapshot[], after: StateSnapshot[], allowed: MayDiffer[]): Difference[] {
  const seenBefore = (snapshot: StateSnapshot): StateSnapshot | undefined =>
    before.find(one => idOf(one) === idOf(snapshot))
  const readable = after.filter(snapshot => snapshot.facts && seenBefore(snapshot)?.facts)
  const errors = after.flatMap(snapshot => errorsIn(snapshot, seenBefore(snapshot)))
  const own = [
    ...changesIn(before, after, allowed),
    ...errors.filter(({ face: { reading }, fact }) => !tolerated({ reading }, fact, allowed).free),
  ]
  const known = new Set(own.map(({ face: snapshot, fact }) => `${snapshot.reading} ${fact}`))
  const apart = [...Map.groupBy(readable, ({ reading }) => reading).values()].flatMap(snapshots => {
    const [first, ...others] = snapshots
    if (!first || others.length === 0) return []
    return Object.keys(first.facts ?? {}).flatMap((fact): Difference[] => {
      const { alike, passing } = tolerated(first, fact, allowed)
      const shown = (snapshot: StateSnapshot | undefined): string => snapshot?.facts?.[fact] ?? ''
      const value = (snapshot: StateSnapshot | undefined): string => passing(shown(snapshot))
      const wereAlike = others.every(snapshot => value(seenBefore(snapshot)) === value(seenBefore(first)))
      const differing = others.find(
        snapshot => value(snapshot) !== value(first) || !inOneOrder(shown(first), shown(snapshot)),
      )
      return alike && wereAlike && differing && !known.has(`${first.reading} ${fact}`)
        ? [{ face: first, fact, was: shown(first), is: shown(differing), other: differing.node ?? '' }]
        : []
    })
  })
  return [...own, ...apart]
}

/** Each fact that differs from what the same reading showed before, except for those that may differ. */
export function changesIn(before: StateSnapshot[], later: StateSnapshot[], allowed: MayDiffer[]): Difference[] {
  return later.flatMap(snapshot => {
    const earlier = before.find(one => idOf(one) === idOf(snapshot))?.facts
    if (!earlier || !snapshot.facts) return []
    return pairs(earlier, snapshot.facts).flatMap(({ fact, was, is }) => {
      const allowance = tolerated(snapshot, fact, allowed)
      return allowance.free || allowance.passing(was) === allowance.passing(is)
        ? []
        : [{ face: snapshot, fact, was, is }]
    })
  })
}

/** A contradiction that the healthy cluster did not show, and a clock that has moved. */
function errorsIn(snapshot: StateSnapshot, earlier: StateSnapshot | undefined): Difference[] {
  const { contradiction, clock } = snapshot
  if (earlier?.facts && earlier.contradiction === undefined && contradiction !== undefined)
    return [{ face: snapshot, fact: 'consistency', was: '', is: contradiction }]
  if (!earlier?.clock || !clock || offMs([earlier.clock], clock) <= skewMs) return []
  const describeOffset = ({ aheadMs }: ClockOffset): string =>
    `${sayMs(Math.round(Math.abs(aheadMs) / 1000) * 1000)} ${aheadMs < 0 ? 'behind' : 'ahead of'} the test host`
  return [{ face: snapshot, fact: 'clock', was: describeOffset(earlier.clock), is: describeOffset(clock) }]
}

/** Ignores lines that only one list has: test data may still be replicating. */
function inOneOrder(one: string, other: string): boolean {
  const [a, b] = [new Set(one.split('\n')), new Set(other.split('\n'))]
  return [...a].filter(line => b.has(line)).join('\n') === [...b].filter(line => a.has(line)).join('\n')
}

/** A finding shows this many differences, and counts the rest. */
const mostDiffs = 12
/** Its first line names this many facts. */
const mostFactsNamed = 3

/** A finding that reads `HEAD: FACTS`, with the diff of each fact below it. */
export function findingWithDiffs(head: string, differences: Difference[]): Finding {
  const names = [...new Set(differences.map(({ fact }) => fact))]
  const others = names.length > mostFactsNamed ? [`${names.length - mostFactsNamed} more`] : []
  const short = `${head}: ${listed([...names.slice(0, mostFactsNamed), ...others])}`
  const shown = differences.slice(0, mostDiffs)
  const more = differences.length > mostDiffs ? [`and ${differences.length - mostDiffs} more`] : []
  const details = [...shown.flatMap(difference => formatDiff(difference).split('\n')), ...more]
  return { why: [short, ...details].join('\n'), short, details, at: shown.map(({ face: snapshot }) => snapshot.t) }
}

/** Formats a difference like a diff: removed lines with `-`, added lines with `+`. */
export function formatDiff({ face: snapshot, fact, was, is, other }: Difference): string {
  const lines = (value = ''): string[] => (value === '' ? [] : value.split('\n'))
  const [removed, added] = [without(lines(was), lines(is)), without(lines(is), lines(was))]
  const head = `${[...(snapshot.node === undefined ? [] : [snapshot.node]), snapshot.called].join(', ')}, ${fact}:`
  const marks = other === undefined ? ['-', '+'] : [`- ${snapshot.node}:`, `+ ${other}:`]
  return removed.length + added.length === 0
    ? `${head} the same lines in a different order${other === undefined ? '' : ` on ${other}`}`
    : [head, ...removed.map(line => `${marks[0]} ${line}`), ...added.map(line => `${marks[1]} ${line}`)].join('\n')
}

function without(lines: string[], others: string[]): string[] {
  const left = [...others]
  return lines.filter(line => {
    const index = left.indexOf(line)
    if (index >= 0) left.splice(index, 1)
    return index < 0
  })
}

/** A missing fact counts as empty. */
function pairs(was: Record<string, string>, is: Record<string, string>): { fact: string; was: string; is: string }[] {
  const facts = [...new Set([...Object.keys(was), ...Object.keys(is)])]
  return facts.map(fact => ({ fact, was: was[fact] ?? '', is: is[fact] ?? '' }))
}

/**
 * `free`: any value is allowed. `alike`: it must be equal on all nodes. `passing`: strips the parts that may differ.
 */
function tolerated(
  { reading, compared = '' }: Pick<StateSnapshot, 'reading' | 'compared'>,
  fact: string,
  allowed: MayDiffer[],
): { free: boolean; alike: boolean; passing: (value: string) => string } {
  if (!new UserPattern(compared).test(fact)) return { free: true, alike: false, passing: value => value }
  const own = allowed.filter(difference => new UserPattern(difference.fact).test(`${reading}: ${fact}`))
  const whole = own.filter(({ part }) => part === undefined)
  const parts = own.flatMap(({ part }) => (part === undefined ? [] : [new UserPattern(part, 'gm')]))
  return {
    free: whole.length > 0,
    alike: whole.every(({ alike }) => alike === true),
    passing: value => (parts.length === 0 ? value : withoutBlanks(parts.reduce(leftOut, value))),
  }
}

function leftOut(value: string, part: RegExp): string {
  return value.replaceAll(part, '')
}

/** A line that was stripped entirely must not leave a blank line. */
function withoutBlanks(value: string): string {
  return value
    .split('\n')
    .filter(line => line.trim() !== '')
    .join('\n')
}

function readSnapshot(t: number, node: string | undefined, value: unknown): StateSnapshot[] {
  const snapshot = snapshotIn(value)
  if (!snapshot || !isRecord(value) || (value.at !== 'before' && value.at !== 'after')) return []
  return [
    {
      t,
      at: value.at,
      node,
      ...snapshot,
      ...(!snapshot.facts && { unread: snapshot.unread ?? 'it returned nothing' }),
    },
  ]
}

/** Parses the value of a sample that holds one reading's output. */
export function snapshotIn(value: unknown): Omit<StateSnapshot, 't' | 'at' | 'node'> | undefined {
  if (!isRecord(value) || typeof value.reading !== 'string') return undefined
  const { reading, called, facts, unread, readAgain, compared, contradiction, clock, working, noticeLimit, waitedMs } =
    value
  const { aheadMs, errorMs } = isRecord(clock) ? clock : {}
  return {
    reading,
    ...(readAgain === true && { readAgain }),
    ...(isPattern(compared) && { compared }),
    ...(typeof contradiction === 'string' && { contradiction }),
    ...(typeof aheadMs === 'number' && typeof errorMs === 'number' && { clock: { aheadMs, errorMs } }),
    ...(Array.isArray(working) && { working: working.map(String) }),
    ...(typeof noticeLimit === 'string' && { noticeLimit }),
    ...(typeof waitedMs === 'number' && { waitedMs }),
    called: typeof called === 'string' ? called : reading,
    ...(isRecord(facts) && Object.values(facts).every(fact => typeof fact === 'string')
      ? { facts: facts as Record<string, string> }
      : typeof unread === 'string' && { unread }),
  }
}

function isAllowedDifference(value: unknown): value is MayDiffer {
  return isRecord(value) && typeof value.why === 'string' && isPattern(value.fact) && isPattern(value.part ?? '')
}

function isPattern(text: unknown): text is string {
  try {
    return typeof text === 'string' && new RegExp(text) instanceof RegExp
  } catch {
    return false
  }
}
