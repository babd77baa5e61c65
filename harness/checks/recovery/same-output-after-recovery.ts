// A recovered cluster shows the same settings, alarms, lists, versions and certificates as before. This catches changes
// that no other check covers.
import { unknown, type Check } from '../../check.ts'
import { message } from '../../message.ts'
import type { Tolerance } from '../../tolerance.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import {
  findingWithDiffs,
  differencesIn,
  allowedDifferencesOf,
  snapshotsOf,
  idOf,
  placeOf,
  unanswered,
  type StateSnapshot,
} from '../analysis/snapshots.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'
import { baselineAt } from '../analysis/deliberate-changes.ts'

/** The scenario's begin event lists them with their reasons, as `mayDiffer`. */
export const changingFacts: Tolerance = {
  name: storedId('tolerance', 'volatile-values'),
  allows: 'a change in a fact that the system or the scenario lists as changing, or in the listed part of its value',
  reason: 'Roles move, counters count, time passes, and the scenario creates records of its own.',
}

/** How long a scenario repeats a reading that differs or fails. */
export const sameWithin = { twin: '60s', real: '180s' } as const

const readAgain: Tolerance = {
  name: 'same-when-read-again',
  allows:
    'a page or command that differs or fails after the recovery, ' +
    `and is as before within ${sameWithin.real} (${sameWithin.twin} on a twin)`,
  reason: 'Alarms clear and settings are copied only when the product checks again, which some do every two minutes.',
}

export const sameOutputAfterRecovery: Check = {
  name: storedId('check', 'same-output-after-recovery'),
  title: 'Same output after recovery',
  topic: 'changes after recovery',
  judges: always,
  required: 'always',
  finalState: 'unchanged',
  evidence: ['output-before-and-after'],
  statement:
    'After the last heal, each page, console command and API response shows the same as before the first fault, ' +
    'on every node. Only roles, counters, times and what the scenario changed may differ.',
  bounds: [],
  tolerances: [changingFacts, readAgain],
  applies: view => snapshotsOf(view).before.length > 0,
  // A twin is known to be readable, so there the check stays and is unknown.
  unwatched: view =>
    view.run?.target?.twin || snapshotsOf(view).before.some(({ facts }) => facts)
      ? undefined
      : 'no page or command could be read before the first fault',
  judge(view) {
    const [before, { after }] = [baselineAt(view), snapshotsOf(view)]
    const readable = before.filter(({ facts }) => facts)
    if (readable.length === 0)
      return unknown(message('reason.nothing-was-read-before-first-fault', 'nothing was read before the first fault'))
    const differences = differencesIn(before, after, allowedDifferencesOf(view))
    const facts = readable.reduce((sum, snapshot) => sum + Object.keys(snapshot.facts ?? {}).length, 0)
    const unread = readable.flatMap(snapshot => unreadAfter(snapshot, after))
    const head = `expected the same output as before the first fault; ${differences.length} of ${facts} facts differ`
    return conclude({
      broken: [
        ...(differences.length > 0 ? [findingWithDiffs(head, differences)] : []),
        ...unread.filter(({ confirmed }) => confirmed),
      ],
      missing: unread,
      tolerated: [
        differencesIn(before, after, []).length > differences.length && changingFacts,
        after.some(
          snapshot => snapshot.readAgain && snapshot.facts && !differences.some(one => one.face === snapshot),
        ) && readAgain,
      ],
      seen: () =>
        finding(`${facts} facts in ${readable.length} readings are unchanged`, ...after.slice(0, 1).map(({ t }) => t)),
    })
  },
}

function unreadAfter(snapshot: StateSnapshot, after: StateSnapshot[]): (Finding & { confirmed: boolean })[] {
  const last = after.find(one => idOf(one) === idOf(snapshot))
  const { facts, unread, readAgain } = last ?? {}
  if (facts) return []
  const why = `${placeOf(snapshot)} could not be read after the last heal${unread === undefined ? '' : `: ${unread}`}`
  return [{ ...unanswered(why, last ?? snapshot), confirmed: readAgain === true }]
}
