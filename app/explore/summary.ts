// Summarizes several explorations: what they found, what is new, and whether any result is missing.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sayLength } from '../../reports/html/words.ts'
import { oneLine } from '../../reports/redact.ts'
import { count } from '../../reports/say.ts'
import { textTable } from '../../reports/trends/text-table.ts'
import { isDecided, isKnown, targetNameOf, sayFaults, type Exploration, type Found } from './exploration.ts'

export interface Explored {
  folder: string
  record: Exploration
}

interface Summary {
  explorations: number
  sequences: number
  undecided: number
  met: number
  found: ListedFailure[]
  looked: ExplorationStats[]
  /** reasons why a new failure could have gone unnoticed */
  unseen: string[]
}

interface ListedFailure extends Found {
  /** the cluster, if it was recorded */
  target?: string
  /** how many explorations found it */
  times: number
  isNew: boolean
  folder: string
  /** the command that reproduces it */
  again: string
  /** the report of a run that shows it, if one was kept */
  report?: string
}

/** How one exploration went. */
interface ExplorationStats {
  folder: string
  target?: string
  build?: string
  startedAt?: string
  /** total of all sessions */
  lengthMs: number
  sequences: number
  undecided: number
  /** why it ended early */
  stopped?: string
}

/** `expected` is the minimum number of explorations. */
export function summaryOf(explored: Explored[], earlier: Explored[], expected = 0): Summary {
  const looked = explored.map(statsOf)
  const sum = (of: (one: ExplorationStats) => number): number => looked.reduce((sum, one) => sum + of(one), 0)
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
        .map(([target, those]) => `no conclusive result on ${target ?? those.map(({ folder }) => folder).join(', ')}`),
    ],
  }
}

function targetOf({ kept: { target, planted = [] } }: Exploration): string | undefined {
  return target && [targetNameOf(target), ...planted.map(folder => `with ${folder.split('/').at(-1)}`)].join(' ')
}

function statsOf({ folder, record }: Explored): ExplorationStats {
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

/** Lists each failure once, new ones first. Failures are compared per cluster, if the record names one. */
function together(explored: Explored[], earlier: Explored[]): ListedFailure[] {
  const foundIn = (those: Explored[]): (Found & Pick<ListedFailure, 'target' | 'folder' | 'again' | 'report'>)[] =>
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
  const told: ListedFailure[] = []
  // Shortest first, because longer sequences contain the shorter ones.
  for (const found of foundIn(explored).toSorted((a, b) => a.sequence.length - b.sequence.length)) {
    const knownIn = (those: typeof before, check: string): boolean =>
      isKnown(
        found.sequence,
        check,
        those.filter(({ target }) => !target || !found.target || target === found.target),
      )
    const again = told.find(one => knownIn([one], found.check))
    if (again) again.times += 1
    // A known failure must not hide another check that fails from the same faults.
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

function reportOf(run: string): Pick<ListedFailure, 'report'> {
  const report = join(run, 'report.html')
  return existsSync(report) ? { report } : {}
}

/** Indents and wraps the text so that CI pages show it without scrolling. */
function wrapped(text: string): string[] {
  return (text.match(/.{1,110}(?:\s|$)|\S+/g) ?? []).map(line => `       ${line.trimEnd()}`)
}

export function pageOf({ explorations, sequences, undecided, met, found, looked, unseen }: Summary): string {
  const isNew = found.filter(one => one.isNew).length
  const stopped = looked.filter(one => one.stopped !== undefined)
  return [
    `${isNew === 0 ? 'NOTHING NEW' : count(isNew, 'NEW failure')}, ` +
      `${count(found.length - isNew, 'known failure')}; ` +
      `${count(sequences, 'sequence')} in ${count(explorations, 'exploration')}, ${undecided} inconclusive; ` +
      `${count(met, 'fault pair')} tested`,
    ...unseen.map(why => `INCOMPLETE  ${why}`),
    ...stopped.map(({ folder, stopped = '' }) => `STOPPED  ${folder}: ${oneLine(stopped)}`),
    ...found.flatMap(({ isNew, target, check, also = [], sequence, isCut, why, times, again, report }) => [
      '',
      `${isNew ? 'NEW  ' : 'known'}  ` +
        `${target === undefined ? '' : `${target}: `}${check}${times > 1 ? `   (found ${times} times)` : ''}`,
      ...wrapped(sayFaults({ sequence, isCut })),
      ...wrapped(oneLine(why.split('\n')[0] ?? '')),
      ...(also.length > 0 ? [`       also failed: ${also.map(other => other.check).join(', ')}`] : []),
      `       ${again}`,
      ...(report === undefined ? [] : [`       ${report}`]),
    ]),
    '',
    ...textTable(
      [
        ['folder', 'target', 'build', 'started', 'duration', 'sequences', 'inconclusive'],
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
