// Locks a shared cluster before a run touches it, and first heals any faults that a crashed run left there.
import { mkdtempSync, rmSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { sayMs } from '../../harness/time/duration.ts'
import { healRun } from '../../harness/leases/heal.ts'
import { notReturned, openLeases, owedAfterBoot } from '../../harness/leases/journal.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { time } from '../../reports/fleet.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { databaseTrouble, fleetUrl, openDatabase, type Database } from '../fleet/database.ts'
import { heldEpoch, holdIs } from '../fleet/held.ts'
import {
  addLab,
  holdSeconds,
  labStates,
  leftBehind,
  releaseHold,
  renewHold,
  takeLab,
  type Hold,
} from '../fleet/labs.ts'
import { packed, unpacked, type LeftBehind } from '../fleet/left-behind.ts'
import { person, renewEveryMs } from '../fleet/shared-lab.ts'
import { makeTables } from '../fleet/tables.ts'
import { withAddressesOf } from '../targets/node-addresses.ts'
import { healingOf } from './healing.ts'
import { plainRunName } from '../../reports/plain-ids.ts'

interface HoldOptions {
  /** what runs there, shown to others who want the lab */
  doing: string
  say(text: string): void
  signal: AbortSignal
}

/**
 * Holds the lab until disposed, and does nothing outside a fleet. Throws ExitError 3 if someone else has the lab, or if
 * leftover faults cannot be healed.
 */
export async function holdLab(real: Target | undefined, options: HoldOptions): Promise<AsyncDisposable | undefined> {
  if (!real || fleetUrl() === undefined) return undefined
  const database = openDatabase(undefined, { connections: 2 })
  const given = heldEpoch(real.name)
  let keeping: NodeJS.Timeout | undefined
  const hold = given === undefined ? await take(database, real.name, options) : { lab: real.name, epoch: given }
  // A hold that came from a worker is renewed by that worker.
  if (given === undefined) {
    holdIs(hold)
    keeping = setInterval(() => void renewHold(database, hold).catch(() => undefined), renewEveryMs)
  }
  const release = async (): Promise<void> => {
    clearInterval(keeping)
    // If the database is unreachable, the hold expires by itself.
    if (given === undefined) await releaseHold(database, hold).catch(() => undefined)
    holdIs(undefined)
    await database[Symbol.asyncDispose]()
  }
  try {
    await healFirst(database, hold, real, options)
  } catch (error) {
    await release()
    throw databaseTrouble(error)
  }
  return { [Symbol.asyncDispose]: release }
}

async function take(database: Database, lab: string, { doing }: HoldOptions): Promise<Hold> {
  try {
    await makeTables(database)
    await addLab(database, lab)
    const who = person()
    const hold = await takeLab(database, lab, { holder: `${who}@${hostname()}`, doing, person: who, rested: false })
    if (hold) return hold
    const [state] = await labStates(database, lab)
    throw new ExitError(
      exitCodes.unfit,
      state?.holder === undefined
        ? `${lab} is reserved by ${state?.bookedBy ?? 'someone else'} until ${time(state?.bookedUntil)}`
        : `${lab} is held by ${state.holder} (${plainRunName(state.doing ?? 'in use')}). Wait until it is free; ` +
            'see `haywire fleet status`. If that run has died, its hold expires within ' +
            `${sayMs(holdSeconds * 1000)}.`,
    )
  } catch (error) {
    await database[Symbol.asyncDispose]()
    throw databaseTrouble(error)
  }
}

async function healFirst(
  database: Database,
  hold: Hold,
  target: Target,
  { say, signal }: Pick<HoldOptions, 'say' | 'signal'>,
): Promise<void> {
  const left = (await leftBehind(database, hold.lab)) as LeftBehind | undefined
  if (!left) return
  say(`${hold.lab}: ${left.run} on ${left.host} did not finish; healing its faults`)
  const folder = mkdtempSync(join(tmpdir(), 'haywire-left-'))
  // Use this machine's target file and secrets. Drop the epoch, because the caller renews the hold.
  const { epoch: _, ...stored } = unpacked(left, folder)
  const context = { ...stored, target: withAddressesOf(stored.target, target) }
  const access = accessTo(context.target)
  try {
    const healing = healingOf(context, access, 'heal')
    const report = await healRun(healing, signal)
    for (const text of report.healed) say(`${hold.lab}: healed: ${text}`)
    for (const text of report.left) say(`${hold.lab}: NOT HEALED: ${text}`)
    const state = healing.journal.read()
    const open = openLeases(state).length + owedAfterBoot(state).length + notReturned(state).length > 0
    // Store only the faults that are still active, so that the next run does not undo the others again.
    const behind = open ? { ...left, ...packed(context), run: left.run, host: left.host, context: left.context } : null
    await renewHold(database, hold, { behind })
    if (open)
      throw new ExitError(
        exitCodes.unfit,
        `${hold.lab} is not healed, so the run cannot start:\n${report.left.join('\n')}`,
      )
  } finally {
    await access.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
