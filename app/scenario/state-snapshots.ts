// Reads a system's table in each phase of a scenario and writes it to the history. A bad entry is read again.
import { differencesIn, idOf, type StateSnapshot } from '../../harness/checks/analysis/snapshots.ts'
import { sameWithin, sameOutputAfterRecovery } from '../../harness/checks/recovery/same-output-after-recovery.ts'
import { survivorProbe } from '../../harness/checks/availability/survivors-answer.ts'
import type { HistoryWriter, MayDiffer } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { targetReadings } from '../../harness/systems/index.ts'
import type { Reading } from '../../harness/systems/contract/reading.ts'
import type { System } from '../../harness/systems/contract/system.ts'
import type { Target } from '../../harness/target/target.ts'
import { now } from '../../harness/time/clock.ts'
import type { Duration } from '../../harness/time/duration.ts'
import { eventually, NotObserved } from '../../harness/time/eventually.ts'
import type { Unread } from '../../harness/unreadable.ts'
import { readAll, type ReadingFound } from './readings.ts'
import { uniqueOf } from '../../harness/run-context.ts'
import { sealed } from './sealed.ts'
import type { Session } from './session.ts'
import { deliberateChanges, withChanges } from '../../harness/checks/analysis/deliberate-changes.ts'
import type { AfterChange } from '../../harness/systems/contract/observer.ts'
import { changedOnPurpose } from '../../harness/scenario/titles.ts'

type Entry = Pick<Reading, 'name' | 'called' | 'node' | 'sameDuringLoss' | 'listsTestData' | 'perNode'>

interface StateSnapshotOptions {
  history: HistoryWriter
  twin: boolean
  mayDiffer: MayDiffer[]
  table: Entry[]
  /** calls `found` for each entry as soon as it is read */
  read(entries: Entry[], found: (result: ReadingFound) => void, signal: AbortSignal): Promise<unknown>
}

export interface Degraded {
  /** the nodes that have a fault, which are not read */
  faulted: string[]
  /** a fault may have changed settings or clocks on purpose, so the entries only have to answer */
  answersOnly?: boolean
  /** the nodes that are down, and the limit within which no entry may credit them with work any more */
  notice?: { down: string[]; limit: string; ms: number } | undefined
}

/** Two attempts at an entry that hangs, which must end well before a fault's own limit of 5 min. */
const attemptMs = 70_000

export class StateSnapshots {
  readonly #options: StateSnapshotOptions
  /** absent if the scenario compares nothing */
  #before: StateSnapshot[] | undefined

  constructor(options: StateSnapshotOptions) {
    this.#options = options
  }

  /** Returns the baseline. `found`: readings that were just taken, and are not repeated. */
  async before(signal: AbortSignal, found: ReadingFound[] = []): Promise<StateSnapshot[]> {
    const { table, read } = this.#options
    const latest = new Map<string, StateSnapshot>()
    const keep = (result: ReadingFound): unknown => latest.set(idOf(result), this.#snapshot('before', result))
    for (const result of found) if (entriesOf([result], table).length > 0) keep(result)
    const due = table.filter(entry => !latest.has(idOfEntry(entry)))
    if (due.length > 0) await read(due, keep, signal)
    const bad = [...latest.values()].filter(({ facts, contradiction }) => !facts || contradiction !== undefined)
    const again = entriesOf(bad, due)
    if (again.length > 0) await read(again, keep, signal)
    this.#before = [...latest.values()]
    this.#tell(this.#before)
    return this.#before
  }

  /** Reads these nodes before and after a command of the scenario, to learn what it changes. */
  async beforeChange(nodes: string[], signal: AbortSignal): Promise<AfterChange> {
    const { history, read, mayDiffer } = this.#options
    const entries = this.#readable().filter(({ node }) => node === undefined || nodes.includes(node))
    const readNow = async (): Promise<StateSnapshot[]> => {
      const found: StateSnapshot[] = []
      await read(entries, result => found.push(this.#snapshot('after', result)), signal)
      return found
    }
    const before = await readNow()
    return async () => {
      const baseline = this.#before ?? []
      const changed = deliberateChanges({ baseline, before, after: await readNow() }, mayDiffer, (snapshot, fact) =>
        entriesOf([snapshot], entries).some(({ perNode }) => perNode?.test(fact)),
      )
      if (changed.length === 0) return
      this.#before = withChanges(baseline, changed)
      const title = changedOnPurpose(changed.map(({ fact }) => fact))
      history.append({ type: 'step', step: `changed#${now(history.clock)}`, phase: 'end', title, changed })
    }
  }

  /** Never rejects: the heal comes next. */
  async during({ faulted, answersOnly, notice }: Degraded, signal: AbortSignal): Promise<void> {
    const { history, read } = this.#options
    const entries = this.#readable().filter(({ node = '' }) => !faulted.includes(node))
    const attempts = new Map<string, StateSnapshot[]>()
    const unclear = new Map<string, string>()
    const keep = (result: ReadingFound): void => {
      const isUnderstood = !result.unreadable && !result.isLeftOut
      if (result.blind && isUnderstood) return
      const { facts, clock, contradiction, unread, ...read } = this.#snapshot('during', result)
      // An entry that Haywire does not understand has answered all the same.
      const answer = { ...read, ...(unread !== undefined && isUnderstood && { unread }) }
      if (result.unreadable && !answersOnly) unclear.set(idOf(result), sayUnreadable(result.unreadable))
      else unclear.delete(idOf(result))
      const same = entriesOf([result], entries)[0]?.sameDuringLoss
      const snapshot: StateSnapshot = answersOnly
        ? answer
        : {
            ...answer,
            ...(same && facts && { facts, ...(same !== true && { compared: same.source }) }),
            ...(clock && { clock }),
            ...(contradiction !== undefined && { contradiction }),
            ...(notice && result.working && { working: result.working, noticeLimit: notice.limit }),
          }
      attempts.set(idOf(result), [...(attempts.get(idOf(result)) ?? []), snapshot])
    }
    const credits = ({ working = [] }: StateSnapshot): boolean => working.some(node => notice?.down.includes(node))
    const due = (): Entry[] => {
      const badAt = (index: number): Entry[] =>
        entriesOf(this.#bad([...attempts.values()].flatMap(own => own.at(index) ?? [])), entries)
      const [bad, badBefore] = [badAt(-1), badAt(-2)]
      return entries.filter(entry => {
        const own = attempts.get(idOfEntry(entry)) ?? []
        const last = own.at(-1)
        if (!last) return true
        if (bad.includes(entry)) return !badBefore.includes(entry)
        return credits(last) && last.t - (own.find(credits) ?? last).t <= (notice?.ms ?? 0)
      })
    }
    const withinMs = attemptMs + Math.max(attemptMs, this.#before && notice ? notice.ms : 0)
    await readWhileDue(due, until => read(due(), keep, until), `${withinMs}ms`, signal).catch(() => undefined)
    // Only now, so that a check of the running scenario never judges a bad attempt without its repetition.
    if (signal.aborted) return
    this.#tell([...attempts.values()].flat().sort((a, b) => a.t - b.t))
    for (const error of unclear.values()) history.append({ type: 'sample', probe: survivorProbe, error })
    const left = due().map(({ called }) => called)
    if (left.length === 0) return
    const error = `${left.join(', ')} could not be read within ${withinMs / 1000} s`
    history.append({ type: 'sample', probe: survivorProbe, error })
  }

  /**
   * Does not reject on a difference: the check judges that. Returns the readings that are the same as before on all
   * nodes, except those of a clock.
   */
  async after(signal: AbortSignal, only: (entry: Entry) => boolean = () => true): Promise<ReadingFound[]> {
    const { twin, read } = this.#options
    const entries = this.#readable().filter(only)
    const latest = new Map<string, StateSnapshot>()
    const results = new Map<string, ReadingFound>()
    const keep = (result: ReadingFound): void => {
      results.set(idOf(result), result)
      const [earlier, snapshot] = [latest.get(idOf(result)), this.#snapshot('after', result)]
      // Only two failures in a row prove that an entry does not answer.
      const repeats = earlier && !result.blind && !result.unreadable && (snapshot.facts !== undefined || !earlier.facts)
      latest.set(idOf(result), { ...snapshot, ...(repeats && { readAgain: true }) })
    }
    const due = (): Entry[] => entriesOf(this.#bad([...latest.values()]), entries)
    try {
      // The first pass may take any time on a busy host.
      await read(entries, keep, signal)
      await readWhileDue(due, until => read(due(), keep, until), sameWithin[twin ? 'twin' : 'real'], signal)
    } catch (error) {
      if (!(error instanceof NotObserved)) throw error
    } finally {
      this.#tell([...latest.values()])
    }
    const changed = due().map(({ name }) => name)
    return [...results.values()].filter(result => !changed.includes(result.reading) && !result.clock)
  }

  #readable(): Entry[] {
    const answered = this.#before?.filter(({ facts }) => facts)
    return answered ? entriesOf(answered, this.#options.table) : this.#options.table
  }

  /** If two nodes disagree, either may be wrong. */
  #bad(snapshots: StateSnapshot[]): Pick<StateSnapshot, 'reading' | 'node'>[] {
    return [
      ...snapshots.filter(({ unread }) => unread !== undefined),
      ...differencesIn(this.#before ?? [], snapshots, this.#options.mayDiffer).flatMap(({ face, other }) =>
        other === undefined ? face : [face, { ...face, node: other }],
      ),
    ]
  }

  #snapshot(at: StateSnapshot['at'], result: ReadingFound): StateSnapshot {
    const { reading, called, node, clock, contradiction, waitedMs, unreadable } = result
    // Without all of its facts, it would seem to have changed.
    const { told, facts, differs } = unreadable
      ? { told: '', facts: undefined, differs: sayUnreadable(unreadable) }
      : result
    // A degraded cluster differs from a healthy one; there an entry has failed only if it shows nothing at all.
    const failed = differs !== undefined && !facts && (at !== 'during' || told === '')
    return {
      t: now(this.#options.history.clock),
      at,
      reading,
      called,
      node,
      ...(failed && { unread: differs }),
      ...(waitedMs !== undefined && { waitedMs }),
      ...((facts !== undefined || differs === undefined) && { facts: sealed(facts ?? {}) }),
      ...(clock && { clock }),
      ...(contradiction !== undefined && { contradiction }),
    }
  }

  #tell(snapshots: StateSnapshot[]): void {
    for (const { t, node, at, ...value } of snapshots)
      this.#options.history.append({
        type: 'sample',
        t,
        ...(node !== undefined && { node }),
        ...(at === 'during' ? { probe: survivorProbe, value } : { probe: 'face', value: { at, ...value } }),
      })
  }
}

export function stateSnapshotsFor(scenario: Scenario, session: Session): StateSnapshots {
  const { system, history, context } = session
  const table = targetReadings(context.target).filter(reading => isCompared(reading, session))
  return new StateSnapshots({
    history,
    twin: context.target.twin,
    mayDiffer: mayDifferIn(scenario, system, context.target, uniqueOf(context)),
    table,
    async read(entries, found, signal) {
      await readAll(context.target, {
        ...session,
        signal,
        only: reading => entries.some(entry => idOfEntry(entry) === idOfEntry(reading)),
        found(result) {
          if (result.version) session.productVersions.add(result.version)
          found(result)
        },
      })
    },
  })
}

/** Lists each entry of the table that the healthy cluster did not show as not checked. */
export function noteUnreadable({ id }: Scenario, { context, history }: Session, baseline: StateSnapshot[]): void {
  const table = targetReadings(context.target).filter(({ factless }) => !factless)
  for (const [name, called] of new Map(table.map(entry => [entry.name, entry.called]))) {
    const own = baseline.filter(({ reading }) => reading === name)
    const unwatched = own.length > 0 ? own.find(({ facts }) => !facts)?.unread : context.target.unwatched?.[name]
    if (unwatched === undefined) continue
    const title = message('step.not-checked', '{step} (not checked)', { step: nested(called) })
    const check = sameOutputAfterRecovery.name
    history.append({ type: 'step', step: `${id}#read-${name}`, phase: 'end', stage: 'steady', title, check, unwatched })
  }
}

async function readWhileDue(
  due: () => Entry[],
  read: (signal: AbortSignal) => Promise<unknown>,
  within: Duration,
  signal: AbortSignal,
): Promise<void> {
  await eventually(
    'every page and command is read',
    async until => {
      if (due().length > 0) await read(until)
      const { length } = due()
      return { value: undefined, satisfied: length === 0, observed: `${length} are left` }
    },
    { within, every: '2s', signal },
  )
}

function sayUnreadable(unreadable: Unread[]): string {
  return unreadable.map(({ why }) => why).join('; ')
}

function idOfEntry({ name, node }: Entry): string {
  return idOf({ reading: name, node })
}

function entriesOf(snapshots: Pick<StateSnapshot, 'reading' | 'node'>[], table: Entry[]): Entry[] {
  const ids = new Set(snapshots.map(idOf))
  return table.filter(entry => ids.has(idOfEntry(entry)))
}

/** Whether a reading shows facts on this target. One that is not as documented can still be compared with itself. */
function isCompared({ name, factless }: Reading, { context, readInPeace = [] }: Session): boolean {
  if (factless) return false
  const watched = context.target.unwatched?.[name] === undefined
  return watched || readInPeace.some(({ reading, facts }) => reading === name && facts)
}

/** What may differ: the system's volatile facts, the scenario's own changes, and this run's test data. */
export function mayDifferIn(
  { changes = [] }: Pick<Scenario, 'changes'>,
  { mayDiffer }: Pick<System, 'mayDiffer'>,
  { workload }: Pick<Target, 'workload'>,
  /** part of the name of everything that scenarios create */
  unique?: string,
): MayDiffer[] {
  const ours = [`${workload?.prefix ?? 'hw'}-`, ...(unique === undefined ? [] : [unique])].map(RegExp.escape).join('|')
  const why = 'this run creates it'
  return [...mayDiffer, ...changes, { fact: ours, why }, { fact: '', part: `^.*(?:${ours}).*$`, why }]
}
