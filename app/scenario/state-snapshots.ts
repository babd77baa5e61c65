// Takes a snapshot of the cluster's state before the first fault, and again after the last heal until the two match or
// the time is up.
import { createHmac, randomBytes } from 'node:crypto'
import { differencesIn, idOf, type StateSnapshot } from '../../harness/checks/analysis/snapshots.ts'
import { sameWithin } from '../../harness/checks/shows-the-same-as-before.ts'
import type { HistoryWriter, MayDiffer } from '../../harness/history/history.ts'
import type { Scenario } from '../../harness/scenario.ts'
import type { Reading } from '../../harness/systems/reading.ts'
import type { System } from '../../harness/systems/system.ts'
import type { Target } from '../../harness/target.ts'
import { now } from '../../harness/time/clock.ts'
import { eventually, NotObserved } from '../../harness/time/eventually.ts'
import { readAll, type ReadingFound } from './readings.ts'
import { uniqueOf } from '../../harness/run-context.ts'
import type { Session } from './session.ts'

interface StateSnapshotOptions {
  history: HistoryWriter
  twin: boolean
  mayDiffer: MayDiffer[]
  /** takes the system's readings that match the filter */
  read(only: (reading: Pick<Reading, 'name' | 'node'>) => boolean, signal: AbortSignal): Promise<ReadingFound[]>
}

export class StateSnapshots {
  readonly #options: StateSnapshotOptions
  #before: StateSnapshot[] = []

  constructor(options: StateSnapshotOptions) {
    this.#options = options
  }

  /** `found`: readings that were just taken and can be reused */
  async before(signal: AbortSignal, found?: ReadingFound[]): Promise<void> {
    this.#before = this.#snapshotsIn('before', found ?? (await this.#options.read(() => true, signal)))
    this.#tell(this.#before)
  }

  /** Does not reject on a difference: the check judges that. */
  async after(signal: AbortSignal): Promise<void> {
    const { twin, mayDiffer, read } = this.#options
    const expected = this.#before.filter(({ facts }) => facts)
    const latest = new Map<string, StateSnapshot>()
    let due = new Set(expected.map(idOf))
    const observe = async (until: AbortSignal): Promise<void> => {
      const found = await read(({ name, node }) => due.has(idOf({ reading: name, node })), until)
      for (const snapshot of this.#snapshotsIn('after', found))
        latest.set(idOf(snapshot), { ...snapshot, ...(latest.has(idOf(snapshot)) && { readAgain: true }) })
      const snapshots = [...latest.values()]
      const odd = [
        ...differencesIn(expected, snapshots, mayDiffer).map(({ face: snapshot }) => snapshot),
        ...snapshots.filter(({ facts }) => !facts),
      ]
      due = new Set(odd.map(idOf))
    }
    try {
      // The first pass may take any time on a busy host. After it, only readings that differ are repeated.
      await observe(signal)
      await eventually(
        'the cluster state is unchanged',
        async until => {
          if (due.size > 0) await observe(until)
          return { value: undefined, satisfied: due.size === 0, observed: `${due.size} readings differ` }
        },
        { within: sameWithin[twin ? 'twin' : 'real'], every: '5s', signal },
      )
    } catch (error) {
      if (!(error instanceof NotObserved)) throw error
    } finally {
      this.#tell([...latest.values()])
    }
  }

  #snapshotsIn(at: StateSnapshot['at'], found: ReadingFound[]): StateSnapshot[] {
    return found
      .filter(({ facts, differs }) => facts || differs !== undefined)
      .map(({ reading, called, node, facts, differs }) => ({
        t: now(this.#options.history.clock),
        at,
        reading,
        called,
        node,
        ...(facts ? { facts: sealed(facts) } : { unread: differs }),
      }))
  }

  #tell(snapshots: StateSnapshot[]): void {
    this.#options.history.append(
      ...snapshots.map(({ t, node, ...value }) => ({
        type: 'sample' as const,
        t,
        probe: 'face',
        ...(node === undefined ? {} : { node }),
        value,
      })),
    )
  }
}

export function stateSnapshotsFor(scenario: Scenario, session: Session): StateSnapshots {
  const { system, history, context } = session
  return new StateSnapshots({
    history,
    twin: context.target.twin,
    mayDiffer: mayDifferIn(scenario, system, context.target, uniqueOf(context)),
    read: (only, signal) =>
      readAll(context.target, {
        ...session,
        signal,
        only: reading => isCompared(reading, session) && only(reading),
        found: ({ version }) => void (version && session.productVersions.add(version)),
      }),
  })
}

/** Whether a reading shows facts on this target. One that is not as documented can still be compared with itself. */
export function isCompared({ name, factless }: Reading, { context, readInPeace = [] }: Session): boolean {
  if (factless) return false
  const watched = context.target.unwatched?.[name] === undefined
  return watched || readInPeace.some(({ reading, facts }) => reading === name && facts)
}

/** Replaces secrets by digests, which can be compared but not read. */
export function sealed(facts: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(facts).map(([name, value]) => [
      name,
      secret.test(name) && value !== ''
        ? seal(value)
        : value.replaceAll(secretField, (_, field: string, said: string) => `${field}: ${seal(said)}`),
    ]),
  )
}

const key = randomBytes(32)

function seal(value: string): string {
  return `secret ${createHmac('sha256', key).update(value).digest('hex').slice(0, 8)}`
}

const words = 'passw|passphrase|secret|private key|token|credential|community'
const secret = new RegExp(words, 'i')
/** In an entry of a list: `Name: B, Authentication Password: …, Port: 5061` */
const secretField = new RegExp(String.raw`([^,:\n]*(?:${words})[^,:\n]*): (.+?)(?=, [^,:\n]+: |$)`, 'gim')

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
