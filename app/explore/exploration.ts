// What an exploration has tried and found, on disk after each sequence: one that was stopped goes on from there.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { textOf } from '../../harness/error-text.ts'
import { decoded } from '../../harness/saved-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { againCommand } from '../run/again.ts'
import type { ScenarioVerdict } from '../scenario/result.ts'
import { contains, encounters, say, sequenceSchema, type Sequence } from './sequence.ts'

const schema = z.object({
  seed: z.int(),
  /** What was explored, as it was asked for. Early versions did not write it down. */
  target: z.object({ name: z.string(), system: z.string(), yes: z.string().optional() }).optional(),
  /** defects that were planted on purpose, by their folders */
  planted: z.array(z.string()).optional(),
  /** each time that somebody explored into this folder */
  sessions: z
    .array(
      z.object({
        startedAt: z.string(),
        build: z.string(),
        /** absent where the process died */
        endedAt: z.string().optional(),
        /** why it ended before its time */
        stopped: z.string().optional(),
      }),
    )
    .optional(),
  tried: z.array(
    z.object({
      sequence: sequenceSchema,
      verdict: z.custom<ScenarioVerdict>(value => typeof value === 'string'),
      /** the checks that failed */
      failed: z.array(z.string()),
      /** the run's folder, where it was kept */
      run: z.string().optional(),
    }),
  ),
  found: z.array(
    z.object({
      check: z.string(),
      why: z.string(),
      /** other checks that fail with the same faults */
      also: z.array(z.object({ check: z.string(), why: z.string() })).optional(),
      build: z.string().optional(),
      sequence: sequenceSchema,
      /** the scenario that shows it with the fewest faults */
      file: z.string(),
      /** the folder of a run that did */
      run: z.string().optional(),
      /** after so many more runs */
      shortenedIn: z.int(),
      /** the time was over before all that is shorter was tried */
      isCut: z.boolean().optional(),
    }),
  ),
})

type Kept = z.infer<typeof schema>
type Session = NonNullable<Kept['sessions']>[number]
type Explored = Required<Pick<Kept, 'target' | 'planted'>> & Pick<Session, 'build'>
export type Tried = Kept['tried'][number]
export type Found = Kept['found'][number]

export const fileName = 'explore.json'

export class Exploration {
  readonly #path: string
  readonly #kept: Kept

  /** Goes on with what is in the folder, by its own seed; the other one is for a new one. */
  constructor(folder: string, seed: number) {
    this.#path = join(folder, fileName)
    this.#kept = existsSync(this.#path) ? read(this.#path) : { seed, tried: [], found: [] }
  }

  get kept(): Readonly<Kept> {
    return this.#kept
  }

  /** The command that runs that file on the same cluster; an early version did not write down which that is. */
  again(file: string): string {
    const { target, planted } = this.#kept
    return againCommand([file], { target: target?.name, yes: target?.yes, defect: planted ?? [] })
  }

  /** How often each fault has met each state, by a run that decided something. */
  get seen(): Map<string, number> {
    const seen = new Map<string, number>()
    for (const { sequence } of this.#kept.tried.filter(isDecided))
      for (const encounter of encounters(sequence)) seen.set(encounter, (seen.get(encounter) ?? 0) + 1)
    return seen
  }

  /** Throws ExitError 2 where something else was explored into this folder: what is known of it would hide what is new. */
  begin({ target, planted, build }: Explored): void {
    const { target: former = target, planted: formerly = planted, tried, sessions = [] } = this.#kept
    const isSame = nameOf(former) === nameOf(target) && formerly.toSorted().join() === planted.toSorted().join()
    if (!isSame && tried.length > 0)
      throw new ExitError(
        exitCodes.usage,
        `${this.#path} is about ${[nameOf(former), ...formerly].join(' with ')}: name another folder with --out`,
      )
    Object.assign(this.#kept, {
      target,
      planted,
      sessions: [...sessions, { startedAt: new Date().toISOString(), build }],
    })
    this.#write()
  }

  end(stopped?: string): void {
    const session = this.#kept.sessions?.at(-1)
    if (!session) return
    session.endedAt = new Date().toISOString()
    if (stopped !== undefined) session.stopped = stopped
    this.#write()
  }

  add(tried: Tried): void {
    this.#kept.tried.push(tried)
    this.#write()
  }

  addFound(found: Found): void {
    const build = this.#kept.sessions?.at(-1)?.build
    this.#kept.found.push({ ...found, ...(build === undefined ? {} : { build }) })
    this.#write()
  }

  #write(): void {
    // Renamed into place: a process that dies meanwhile leaves the night as it was.
    const temporary = `${this.#path}.part`
    writeFileSync(temporary, `${JSON.stringify(this.#kept, null, 2)}\n`)
    renameSync(temporary, this.#path)
  }
}

export function sayFaults({ sequence, isCut }: Pick<Found, 'sequence' | 'isCut'>): string {
  return `${say(sequence)}${isCut ? ' (perhaps fewer faults do: the time was over)' : ''}`
}

export function isDecided({ verdict, failed }: Tried): boolean {
  return verdict === 'pass' || verdict === 'fail' || failed.length > 0
}

/** A real cluster keeps its name, wherever its file is. */
export function nameOf({ name, yes = name }: NonNullable<Kept['target']>): string {
  return yes
}

function read(path: string): Kept {
  try {
    return schema.parse(JSON.parse(decoded(readFileSync(path))[0]))
  } catch (cause) {
    const why = cause instanceof z.ZodError ? z.prettifyError(cause) : textOf(cause)
    throw new ExitError(exitCodes.usage, `${path} is not what an exploration writes: ${why}`, { cause })
  }
}

/** All faults of one that was found are among its own, in that order, and the same check failed by them. */
export function isKnown(sequence: Sequence, check: string, found: readonly Found[]): boolean {
  return found.some(
    known =>
      [known, ...(known.also ?? [])].some(failed => failed.check === check) && contains(sequence, known.sequence),
  )
}
