// Locks and reservations for labs, the real clusters that several machines share. One run holds a lab at a time. Each
// hold has a fencing number, its epoch, which tells a stalled run that it has lost the lab.
import type { Queries } from './database.ts'

/** A hold expires after this many seconds unless it is renewed. */
export const holdSeconds = 15

export interface Hold {
  lab: string
  epoch: number
}

/** All times come from the database, so the machines' clocks do not matter. */
export interface LabState {
  name: string
  /** the process that holds the lab; `doing` is what it runs there */
  holder?: string
  doing?: string
  since?: Date
  bookedBy?: string
  bookedUntil?: Date
  /** why jobs are suspended on it */
  unfit?: string
  restsUntil?: Date
  /** a crashed run whose faults the next run has to heal first */
  leftBy?: string
}

const notHeld = '(held_until is null or held_until < now())'
const atRest = '(rests_until is not null and rests_until > now())'
const reservedByOther = (who: string): string =>
  `(booked_until is not null and booked_until > now() and booked_by <> ${who})`
const holdLength = `interval '${holdSeconds} s'`

/** Registers the lab, so that it can be reserved and appears in the status. */
export async function addLab(queries: Queries, lab: string): Promise<void> {
  await queries.executeSql('insert into haywire.lab (name) values ($1) on conflict (name) do update set used = now()', [
    lab,
  ])
}

/** Returns undefined if someone else holds or has reserved the lab, or if `rested` is set and the lab is suspended. */
export async function takeLab(
  queries: Queries,
  lab: string,
  { holder, doing, person, rested }: { holder: string; doing: string; person: string; rested: boolean },
): Promise<Hold | undefined> {
  const { rows } = await queries.executeSql<{ epoch: number }>(
    `update haywire.lab set epoch = epoch + 1, holder = $2, doing = $3, since = now(), used = now(),
       held_until = now() + ${holdLength}
     where name = (
       select name from haywire.lab
       where name = $1 and ${notHeld} and not ${reservedByOther('$4')} ${rested ? `and not ${atRest}` : ''}
       for update skip locked
     ) returning epoch`,
    [lab, holder, doing, person],
  )
  return rows[0] && { lab, epoch: rows[0].epoch }
}

/** Whether a holder stopped renewing without releasing the lab. */
export async function hasLapsedHold(queries: Queries, lab: string): Promise<boolean> {
  const { rows } = await queries.executeSql('select 1 from haywire.lab where name = $1 and held_until < now()', [lab])
  return rows.length > 0
}

/**
 * Renews the hold, and returns false if it was lost. `left` is what the next run must heal if this one crashes now;
 * without it, the stored value is kept.
 */
export async function renewHold(
  queries: Queries,
  { lab, epoch }: Hold,
  left?: { behind: object | null },
): Promise<boolean> {
  const { rows } = await queries.executeSql(
    `update haywire.lab set held_until = now() + ${holdLength} ${left ? ', left_behind = $3' : ''}
     where name = $1 and epoch = $2 returning name`,
    left ? [lab, epoch, left.behind] : [lab, epoch],
  )
  return rows.length === 1
}

/** Increments the epoch, so that a released hold can never be renewed. */
export async function releaseHold(queries: Queries, { lab, epoch }: Hold): Promise<void> {
  await queries.executeSql(
    `update haywire.lab set epoch = epoch + 1, holder = null, doing = null, since = null, held_until = null
     where name = $1 and epoch = $2`,
    [lab, epoch],
  )
}

/** Suspends jobs on the lab for that long, or until someone runs `fleet release`. */
export async function restLab(
  queries: Queries,
  { lab, epoch }: Hold,
  { why, minutes }: { why: string; minutes: number },
): Promise<void> {
  await queries.executeSql(
    `update haywire.lab set unfit = $2, rests_until = now() + $3 * interval '1 min' where name = $1 and epoch = $4`,
    [lab, why, minutes, epoch],
  )
}

/**
 * Gets a hold under which a stalled run may heal its faults: its own, or a new one if the lab is free. Otherwise
 * returns who has the lab now; that run has already healed it.
 */
export async function holdToHeal(
  queries: Queries,
  { lab, epoch }: Hold,
  person: string,
): Promise<Hold | { holder: string }> {
  const { rows } = await queries.executeSql<{ epoch: number }>(
    `update haywire.lab set
       epoch = case when epoch = $2 then epoch else epoch + 1 end,
       holder = coalesce(holder, 'a run that was cut off'), doing = coalesce(doing, 'heals'),
       held_until = now() + ${holdLength}
     where name = $1 and (epoch = $2 or (${notHeld} and not ${reservedByOther('$3')})) returning epoch`,
    [lab, epoch, person],
  )
  if (rows[0]) return { lab, epoch: rows[0].epoch }
  const [now] = await labStates(queries, lab)
  return now ? { holder: now.holder ?? now.bookedBy ?? 'another run' } : { lab, epoch }
}

/**
 * Reserves the lab for a person, or extends their reservation. A current run may finish. Returns undefined if the lab
 * is unknown or reserved by someone else. Once the lab is `free` it gets a new epoch, which fences off earlier runs.
 */
export async function reserveLab(
  queries: Queries,
  lab: string,
  { person, minutes }: { person: string; minutes: number },
): Promise<{ free: boolean } | undefined> {
  const { rows } = await queries.executeSql<{ free: boolean }>(
    `update haywire.lab set booked_by = $2, booked_until = now() + $3 * interval '1 min',
       epoch = case when ${notHeld} then epoch + 1 else epoch end
     where name = $1 and not ${reservedByOther('$2')} returning ${notHeld} as free`,
    [lab, person, minutes],
  )
  return rows[0]
}

/** Transfers a reservation and keeps its end time. Returns false if `from` has not reserved the lab. */
export async function handOver(queries: Queries, lab: string, from: string, to: string): Promise<boolean> {
  const { rows } = await queries.executeSql(
    `update haywire.lab set booked_by = $3 where name = $1 and booked_by = $2 and booked_until > now() returning name`,
    [lab, from, to],
  )
  return rows.length === 1
}

/** Ends a reservation or a suspension. Returns false if someone else has reserved the lab. */
export async function freeLab(queries: Queries, lab: string, person: string): Promise<boolean> {
  const { rows } = await queries.executeSql(
    `update haywire.lab set booked_by = null, booked_until = null, unfit = null, rests_until = null
     where name = $1 and not ${reservedByOther('$2')} returning name`,
    [lab, person],
  )
  return rows.length === 1
}

export async function leftBehind(queries: Queries, lab: string): Promise<unknown> {
  const { rows } = await queries.executeSql<{ left: unknown }>(
    'select left_behind as left from haywire.lab where name = $1',
    [lab],
  )
  return rows[0]?.left ?? undefined
}

/** Returns all labs, or only the named one. */
export async function labStates(queries: Queries, lab?: string): Promise<LabState[]> {
  const { rows } = await queries.executeSql<Record<keyof LabState, unknown>>(
    `select name,
       case when not ${notHeld} then holder end as holder,
       case when not ${notHeld} then doing end as doing,
       case when not ${notHeld} then since end as since,
       case when booked_until > now() then booked_by end as "bookedBy",
       case when booked_until > now() then booked_until end as "bookedUntil",
       case when ${atRest} then unfit end as unfit,
       case when ${atRest} then rests_until end as "restsUntil",
       case when ${notHeld} then left_behind ->> 'run' end as "leftBy"
     from haywire.lab where $1::text is null or name = $1 order by name`,
    [lab ?? null],
  )
  return rows.map(
    row => Object.fromEntries(Object.entries(row).filter(([, value]) => value !== null)) as unknown as LabState,
  )
}
