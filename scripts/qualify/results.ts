// Keeps each item's result in a folder, so that a later command continues where this one stopped.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sum, type Counts } from '../summary.ts'
import type { Item, ItemResult } from './items.ts'
import type { Stage } from './stages.ts'

interface Kept extends ItemResult {
  ms: number
  /** the commit of its first failure */
  failedAt?: string | undefined
}

export interface StageResult {
  counts: Counts
  expected: number
  ms: number
  /** the items that failed, each with its scenarios that did not pass */
  failed: string[]
  /** the items that have not run to their end */
  left: string[]
}

export interface Session {
  /** holds a folder for each stage, and in that one for each item */
  out: string
  commit: string
  /** what is left of the budget */
  minutesLeft(): number
  /** Resolves with whether the twin can start. */
  setUp(twin: string): Promise<boolean>
  /** an item that it cuts short has no result */
  interrupted: AbortSignal
}

/** Runs the items that have no result and fit the budget. One that failed runs again once the code has changed. */
export async function continueStage(stage: Stage, session: Session): Promise<void> {
  for (const item of stage.items) {
    const folder = join(session.out, stage.name, item.name)
    const kept = keptIn(folder)
    const hasEnded = kept !== undefined && !kept.unfinished
    if (hasEnded && (kept.counts.failed === 0 || kept.failedAt === session.commit)) continue
    if (session.minutesLeft() < item.minutes) continue
    if (item.twin !== undefined && !(await session.setUp(item.twin))) continue
    if (hasEnded && item.only && kept.wrong?.length) await repeatFailed(item.only(kept.wrong), folder, kept, session)
    else {
      if (hasEnded || !item.resumes) rmSync(folder, { recursive: true, force: true })
      await runItem(item, folder, session)
    }
    session.interrupted.throwIfAborted()
  }
}

async function runItem(item: Item, folder: string, session: Session): Promise<void> {
  const earlier = keptIn(folder)
  const left = Math.floor(session.minutesLeft())
  const began = performance.now()
  const budgetMinutes = Number.isFinite(left) ? left : undefined
  const result = await item.run({ out: join(folder, 'run'), budgetMinutes, earlier })
  // An interrupt makes a run fail, unless it came too late to stop it.
  if (!result || (session.interrupted.aborted && !result.unfinished && result.counts.failed > 0)) return
  const ms = Math.round((earlier?.ms ?? 0) + performance.now() - began)
  const failedAt = earlier?.failedAt ?? (result.counts.failed > 0 ? session.commit : undefined)
  keep(folder, { ...result, ms, failedAt })
}

/** The new results replace the failures. The suite keeps its duration. */
async function repeatFailed(failed: Item, folder: string, earlier: Kept, session: Session): Promise<void> {
  const own = join(folder, session.commit)
  await runItem(failed, own, session)
  const again = keptIn(own)
  if (!again || again.unfinished) return
  keep(folder, {
    ...again,
    counts: sum({ ...earlier.counts, failed: 0 }, again.counts),
    expected: (earlier.expected ?? 0) + (again.expected ?? 0),
    ms: earlier.ms,
  })
}

export function resultOf({ name, items }: Stage, out: string): StageResult {
  const all = items.map(item => ({ item: item.name, kept: keptIn(join(out, name, item.name)) }))
  const results = all.flatMap(({ kept }) => kept ?? [])
  return {
    counts: sum(...results.map(({ counts }) => counts)),
    expected: results.reduce((total, { expected = 0 }) => total + expected, 0),
    ms: results.reduce((total, { ms }) => total + ms, 0),
    failed: all.flatMap(({ item, kept }) => (kept?.counts.failed ? [item, ...(kept.wrong ?? [])].join(' ') : [])),
    left: all.filter(({ kept }) => !kept || kept.unfinished).map(({ item }) => item),
  }
}

function keptIn(folder: string): Kept | undefined {
  const file = join(folder, 'result.json')
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Kept) : undefined
}

function keep(folder: string, result: Kept): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'result.json'), `${JSON.stringify(result)}\n`)
}
