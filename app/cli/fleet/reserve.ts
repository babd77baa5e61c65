// `haywire fleet reserve` and `release`: keep a lab for one person for a while.
import { setTimeout as pause } from 'node:timers/promises'
import { Command, Option } from 'commander'
import { time } from '../../../reports/fleet.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { Database } from '../../fleet/database.ts'
import { reserveLab, freeLab, handOver, labStates, type LabState } from '../../fleet/labs.ts'
import { person } from '../../fleet/shared-lab.ts'
import { minutes } from '../options.ts'
import { withFleet } from './open.ts'
import { plainRunName } from '../../../reports/plain-ids.ts'

/** How often to check whether the run on a lab has ended. */
const pollEveryMs = 1000

export function reserveCommand(): Command {
  return new Command('reserve')
    .description('reserve a lab: no job starts on it, but your own `haywire run` can')
    .argument('<lab>', 'lab name, as shown by `fleet status`')
    .addOption(
      new Option('--for <time>', 'how long, counted from when the lab is free, such as 30min or 8h')
        .argParser(minutes)
        .default(60, '1h'),
    )
    .option('--to <person>', 'transfer your reservation to this login name; its end time stays the same')
    .action(async (lab: string, { for: length, to }: { for: number; to?: string }) => {
      const who = person()
      await withFleet({}, async ({ database }) => {
        if (to !== undefined) {
          if (!(await handOver(database, lab, who, to))) throw await notYours(database, lab, who)
        } else await reserveWhenFree(database, lab, { person: who, minutes: length })
        const { bookedBy, bookedUntil, leftBy } = await stateOf(database, lab)
        process.stdout.write(`${lab} is reserved by ${bookedBy} until ${time(bookedUntil)}.\n`)
        if (leftBy !== undefined)
          process.stdout.write(
            `Faults of ${leftBy} may still be active. To undo them, run \`haywire heal\` with the lab's target file.\n`,
          )
      })
    })
}

export function releaseCommand(): Command {
  return new Command('release')
    .description('let jobs run on a lab again, after a reservation or after it was found unhealthy')
    .argument('<lab>', 'lab name, as shown by `fleet status`')
    .option('--of <person>', "end this person's reservation instead of your own")
    .action(async (lab: string, { of: who = person() }: { of?: string }) => {
      await withFleet({}, async ({ database }) => {
        if (!(await freeLab(database, lab, who))) throw await notYours(database, lab, who)
      })
      process.stdout.write(`${lab}: jobs may run on it.\n`)
    })
}

/** Waits for the running job, and lets no new one start. Ctrl-C cancels the reservation. */
async function reserveWhenFree(
  database: Database,
  lab: string,
  reservation: { person: string; minutes: number },
): Promise<void> {
  const enough = new AbortController()
  process.once('SIGINT', () => enough.abort())
  for (let told = false; ; told = true) {
    if (enough.signal.aborted) {
      await freeLab(database, lab, reservation.person)
      throw new ExitError(exitCodes.interrupted, `${lab} is not reserved`)
    }
    const reserved = await reserveLab(database, lab, reservation)
    if (!reserved) throw await notYours(database, lab, reservation.person)
    if (reserved.free) return
    const { doing, holder } = await stateOf(database, lab)
    if (!told)
      process.stderr.write(
        `${lab} is in use by ${holder} (${plainRunName(doing ?? 'a run')}); waiting until it is free\n`,
      )
    await pause(pollEveryMs, undefined, { signal: enough.signal }).catch(() => undefined)
  }
}

async function notYours(database: Database, lab: string, who: string): Promise<ExitError> {
  const { bookedBy, bookedUntil } = await stateOf(database, lab)
  return new ExitError(
    exitCodes.unfit,
    bookedBy === undefined
      ? `${lab} is not reserved`
      : `${lab} is reserved by ${bookedBy}, not by ${who}, until ${time(bookedUntil)}`,
  )
}

/** Throws ExitError 2 if there is no such lab. */
async function stateOf(database: Database, lab: string): Promise<LabState> {
  const labs = await labStates(database)
  const found = labs.find(({ name }) => name === lab)
  if (found) return found
  throw new ExitError(
    exitCodes.usage,
    `unknown lab ${lab}; known labs: ${labs.map(({ name }) => name).join(', ') || 'none'}. ` +
      'A lab is registered when a worker serves it or a job is added for it.',
  )
}
