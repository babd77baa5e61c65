// The morning after: what the explorations of a night have found, what of it is new, and whether all of them looked.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sayLength } from '../../reports/html/words.ts'
import { oneLine } from '../../reports/redact.ts'
import { count } from '../../reports/say.ts'
import { table } from '../../reports/summary.ts'
import { isDecided, isKnown, nameOf, sayFaults, type Exploration, type Found } from './exploration.ts'

export interface Explored {
  folder: string
  record: Exploration
}

interface News {
  explorations: number
  sequences: number
  undecided: number
  met: number
  found: Told[]
  looked: Looked[]
  /** why there may be news that nobody has seen */
  unseen: string[]
}

interface Told extends Found {
  /** the cluster, where that was written down */
  target?: string
  /** how many of the explorations have found it */
  times: number
  isNew: boolean
  folder: string
  /** the command that shows it again */
  again: string
  /** of a run that shows it, where that was kept */
  report?: string
}

/** How one exploration went. */
interface Looked {
  folder: string
  target?: string
  build?: string
  startedAt?: string
  /** in all of its sessions */
  lengthMs: number
  sequences: number
  undecided: number
  /** why it ended before its time */
  stopped?: string
}

/** `expected`: how many explorations there should be, at least. */
export function newsOf(explored: Explored[], earlier: Explored[], expected = 0): News {
  const looked = explored.map(lookedAt)
  const sum = (of: (one: Looked) => number): number => looked.reduce((sum, one) => sum + of(one), 0)
  return {
    explorations: explored.length,
    sequences: sum(({ sequences }) => sequences),
    undecided: sum(({ undecided }) => undecided),
    met: new Set(explored.flatMap(({ record }) => [...record.seen.keys()].map(pair => `${targetOf(record)} ${pair}`)))
      .size,
    found: together(explored, earlier),
    looked,
    unseen: [
      ...(explored.length < expected ? [`${expected - explored.length} of ${expected} explorations are missing`] : []),
      ...[...Map.groupBy(looked, ({ target }) => target)]
        .filter(([, those]) => those.every(({ sequences, undecided }) => sequences === undecided))
        .map(([target, those]) => `nothing was decided on ${target ?? those.map(({ folder }) => folder).join(', ')}`),
    ],
  }
}

function targetOf({ kept: { target, planted = [] } }: Exploration): string | undefined {
  return target && [nameOf(target), ...planted.map(folder => `with ${folder.split('/').at(-1)}`)].join(' ')
}

function lookedAt({ folder, record }: Explored): Looked {
  const { tried, sessions = [] } = record.kept
  const last = sessions.at(-1)
  const target = targetOf(record)
  return {
    folder,
    ...(target === undefined ? {} : { target }),
    ...(last && { build: last.build, startedAt: last.startedAt }),
    lengthMs: sessions.reduce(
      (sum, { startedAt, endedAt = startedAt }) => sum + Date.parse(endedAt) - Date.parse(startedAt),
      0,
    ),
    sequences: tried.length,
    undecided: tried.filter(one => !isDecided(one)).length,
    ...(last?.stopped !== undefined && { stopped: last.stopped }),
    ...(last && last.endedAt === undefined && { stopped: 'its process died' }),
  }
}

/**
 * Each failure once, the new ones first. What another cluster is known for says nothing of this one; early versions did not
 * write down which cluster it was.
 */
function together(explored: Explored[], earlier: Explored[]): Told[] {
  const foundIn = (those: Explored[]): (Found & Pick<Told, 'target' | 'folder' | 'again' | 'report'>)[] =>
    those.flatMap(({ folder, record }) =>
      record.kept.found.map(found => ({
        ...found,
        target: targetOf(record),
        folder,
        ...reportOf(join(folder, found.run ?? '')),
        again: record.again(join(folder, found.file)),
      })),
    )
  const before = foundIn(earlier)
  const told: Told[] = []
  // The shortest first: the others have more around it.
  for (const found of foundIn(explored).toSorted((a, b) => a.sequence.length - b.sequence.length)) {
    const knownIn = (those: typeof before, check: string): boolean =>
      isKnown(
        found.sequence,
        check,
        those.filter(({ target }) => !target || !found.target || target === found.target),
      )
    const again = told.find(one => knownIn([one], found.check))
    if (again) again.times += 1
    // A check that is known does not hide another one that fails by the same faults.
    const untold = [found, ...(found.also ?? [])].filter(({ check }) => !knownIn(told, check))
    const fresh = untold.filter(({ check }) => !knownIn(before, check))
    const [head] = fresh.length > 0 ? fresh : untold
    if (!head) continue
    const { check, why } = head
    const also = [found, ...(found.also ?? [])]
      .filter(other => other.check !== check)
      .map(other => ({ check: other.check, why: other.why }))
    told.push({ ...found, check, why, also, times: 1, isNew: fresh.length > 0 })
  }
  return told.toSorted((a, b) => Number(b.isNew) - Number(a.isNew))
}

function reportOf(run: string): Pick<Told, 'report'> {
  const report = join(run, 'report.html')
  return existsSync(report) ? { report } : {}
}

/** Indented, in lines that a page of CI shows whole. */
function wrapped(text: string): string[] {
  return (text.match(/.{1,110}(?:\s|$)|\S+/g) ?? []).map(line => `       ${line.trimEnd()}`)
}

export function pageOf({ explorations, sequences, undecided, met, found, looked, unseen }: News): string {
  const isNew = found.filter(one => one.isNew).length
  const stopped = looked.filter(one => one.stopped !== undefined)
  return [
    `${isNew === 0 ? 'NOTHING NEW' : count(isNew, 'NEW failure')}, ${count(found.length - isNew, 'known one')}; ${count(sequences, 'sequence')} in ${count(explorations, 'exploration')}, ${undecided} undecided; ${count(met, 'pair')} of faults have met`,
    ...unseen.map(why => `NOT SEEN  ${why}`),
    ...stopped.map(({ folder, stopped = '' }) => `STOPPED  ${folder}: ${oneLine(stopped)}`),
    ...found.flatMap(({ isNew, target, check, also = [], sequence, isCut, why, times, again, report }) => [
      '',
      `${isNew ? 'NEW  ' : 'known'}  ${target === undefined ? '' : `${target}: `}${check}${times > 1 ? `   (found ${times} times)` : ''}`,
      ...wrapped(sayFaults({ sequence, isCut })),
      ...wrapped(oneLine(why.split('\n')[0] ?? '')),
      ...(also.length > 0 ? [`       failed by it, too: ${also.map(other => other.check).join(', ')}`] : []),
      `       ${again}`,
      ...(report === undefined ? [] : [`       ${report}`]),
    ]),
    '',
    ...table(
      [
        ['explored', 'on', 'build', 'since', 'for', 'sequences', 'undecided'],
        ...looked.map(({ folder, target = '?', build = '?', startedAt, lengthMs, sequences, undecided }) => [
          folder,
          target,
          build.replace(/^build /, ''),
          startedAt?.slice(0, 16).replace('T', ' ') ?? '?',
          startedAt === undefined ? '?' : sayLength(lengthMs),
          String(sequences),
          String(undecided),
        ]),
      ],
      { left: 4 },
    ),
    '',
  ].join('\n')
}
