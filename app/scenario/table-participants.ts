// The participants that read a system's table: before the first fault, before each heal, and after the recovery.
import { survivorsAnswer } from '../../harness/checks/availability/survivors-answer.ts'
import { doing } from '../../harness/history/activity.ts'
import { message, nested } from '../../harness/message.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Reading } from '../../harness/systems/contract/reading.ts'
import { limited } from '../../harness/time/deadline.ts'
import { isWanted, type Around, type Participant } from './participant.ts'
import type { ReadingFound } from './readings.ts'
import { noteUnreadable, type Degraded } from './state-snapshots.ts'
import { afterFailover, afterLoss, readRecords, unreadFaults } from './survivors.ts'

/** Timeout for reading the table after recovery, and then repeating the entries that differ. */
const readingLimitMs = 360_000

export function snapshotsBefore({ scenario, session, snapshots, found }: Around): Participant {
  return {
    begins: 'cluster state before the first fault',
    ends: '',
    start: async signal => noteUnreadable(scenario, session, await snapshots.before(signal, found)),
    beforeChange: (nodes, signal) => snapshots.beforeChange(nodes, signal),
  }
}

export function snapshotsAfter(
  { scenario, session, snapshots, writer }: Around,
  { testData }: { testData: boolean },
): Participant {
  const isOwn = ({ listsTestData }: Pick<Reading, 'listsTestData'>): boolean => Boolean(listsTestData) === testData
  return {
    begins: '',
    ends: 'cluster state after the last heal',
    async stop({ healed, decided }) {
      if (!healed || decided) return
      using _ = doing(session.history, 'comparison')
      using reading = limited(readingLimitMs)
      const same = await snapshots.after(reading.signal, isOwn)
      // What a scenario changes on purpose may still be settling, and the clients' teardown is yet to come.
      if (!testData && !writer?.setUp) session.unchanged = same.filter(found => !showsAnyOf(scenario.changes, found))
    },
  }
}

function showsAnyOf(changes: Scenario['changes'] = [], { reading, facts = {} }: ReadingFound): boolean {
  const names = ['', ...Object.keys(facts)].map(fact => `${reading}: ${fact}`)
  return changes.some(({ fact }) => names.some(name => new RegExp(fact).test(name)))
}

export function survivors(around: Around): Participant {
  const { scenario, session, clients, losses, snapshots, live, limit } = around
  const { system, context } = session
  const readWithout = new Set<string>()
  const readsTable = isWanted('output-before-and-after', around) && !context.without.includes(survivorsAnswer.name)
  return {
    begins: '',
    ends: '',
    async start(signal) {
      const read = async (degraded: Degraded): Promise<void> => {
        using _ = limit.stopClock()
        readWithout.add(String(degraded.faulted))
        await snapshots.during(degraded, signal)
      }
      losses.beforeHeal = async lost => {
        using _ = doing(session.history, 'survivors')
        if (isWanted('output-of-survivors', around)) await read(afterLoss(live.read(), system, lost))
        if (isWanted('records-of-survivors', around)) await readRecords(clients.load, session, signal)
      }
      if (!readsTable) return
      losses.beforeAnyHeal.push(async () => {
        using _ = doing(session.history, 'survivors')
        const degraded = afterFailover(live.read(), system)
        if (degraded && !readWithout.has(String(degraded.faulted))) await read(degraded)
      })
    },
    async stop({ finished }) {
      const unwatched = readsTable && finished ? unreadFaults(live.read()) : undefined
      if (unwatched === undefined) return
      session.history.append({
        type: 'step',
        step: `${scenario.id}#unread-faults`,
        phase: 'end',
        stage: 'judge',
        title: message('step.not-checked', '{step} (not checked)', { step: nested('Surviving nodes respond') }),
        check: survivorsAnswer.name,
        unwatched,
        notApplicable: true,
      })
    },
  }
}
