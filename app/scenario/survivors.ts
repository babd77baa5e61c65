// Reads the pages, commands and lists of the surviving nodes while a node is lost, and writes them to the history.
import { unlistedProbe } from '../../harness/checks/lists-are-current.ts'
import { survivorProbe } from '../../harness/checks/survivors-answer.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { rounded } from '../../harness/probes/samples.ts'
import { targetReadings } from '../../harness/systems/index.ts'
import type { Reading } from '../../harness/systems/reading.ts'
import type { Load } from '../../harness/systems/system.ts'
import { now } from '../../harness/time/clock.ts'
import { limited } from '../../harness/time/deadline.ts'
import { isCompared, sealed } from './state-snapshots.ts'
import { readAll, type ReadingFound } from './readings.ts'
import type { Session } from './session.ts'

/** For one attempt at all readings, in ms: two attempts must end well before the fault's own limit of 5 min. */
const attemptLimitMs = 70_000

/** A reading that fails is repeated once. Never rejects: the heal comes next. */
export async function readSurvivors(lost: string[], session: Session, signal: AbortSignal): Promise<void> {
  const onSurvivor = (reading: Reading): boolean => isCompared(reading, session) && !lost.includes(reading.node ?? '')
  const wanted = targetReadings(session.context.target).filter(onSurvivor)
  const { due, finished } = await attempt((await attempt(wanted, session, signal)).due, session, signal)
  if (finished || signal.aborted || due.length === 0) return
  const error = `${due.map(({ called }) => called).join(', ')} could not be read in two attempts of ${attemptLimitMs / 1000} s`
  session.history.append({ type: 'sample', probe: survivorProbe, error })
}

/** Lists the records as a client does, and notes which acknowledged ones are absent. Never rejects. */
export async function readRecords(load: Load, { access, history }: Session, signal: AbortSignal): Promise<void> {
  const t = now(history.clock)
  using limit = limited(attemptLimitMs, signal)
  const seen = await load.unlisted({ access, signal: limit.signal }).then(
    value => ({ value }),
    (error: unknown) => ({ error: messageOf(error) }),
  )
  if (!signal.aborted)
    history.append({ type: 'sample', t, probe: unlistedProbe, tookMs: rounded(now(history.clock) - t), ...seen })
}

/** `due`: the readings that failed, or that were not reached in time. */
async function attempt(
  readings: Reading[],
  session: Session,
  signal: AbortSignal,
): Promise<{ due: Reading[]; finished: boolean }> {
  const due = new Map(readings.map(reading => [`${reading.name} ${reading.node}`, reading]))
  const found = ({ reading, called, node, told, differs, facts }: ReadingFound): void => {
    const id = `${reading} ${node}`
    // A degraded cluster differs from a healthy one; a reading has failed only if it shows nothing at all.
    const unread = told === '' ? differs : undefined
    const compared = facts && due.get(id)?.sameDuringLoss
    session.history.append({
      type: 'sample',
      probe: survivorProbe,
      ...(node !== undefined && { node }),
      value: { reading, called, ...(unread !== undefined && { unread }), ...(compared && { facts: sealed(facts) }) },
    })
    if (unread === undefined) due.delete(id)
  }
  using limit = limited(attemptLimitMs, signal)
  const only = ({ name, node }: Reading): boolean => due.has(`${name} ${node}`)
  // It rejects only when its time is over.
  await readAll(session.context.target, { ...session, signal: limit.signal, only, found }).catch(() => undefined)
  return { due: [...due.values()], finished: !limit.signal.aborted }
}
