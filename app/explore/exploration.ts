// The record of what an exploration tried and found, saved after each sequence so that it can resume.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { textOf } from '../../harness/text/error-text.ts'
import { decoded } from '../../harness/text/saved-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { rerunCommand } from '../run/rerun-command.ts'
import type { ScenarioVerdict } from '../scenario/result.ts'
import { latestFaultSet } from './kinds.ts'
import { contains, encounters, saySequence, sequenceSchema, type Sequence } from './sequence.ts'

const schema = z.object({
  seed: z.int(),
  /** which faults the seed draws from; absent means 1 */
  faultSet: z.int().min(1).optional(),
  /** The target as the user named it. Early versions did not record it. */
  target: z.object({ name: z.string(), system: z.string(), yes: z.string().optional() }).optional(),
  /** folders of the planted defects */
  planted: z.array(z.string()).optional(),
  /** one entry for each `explore` command that wrote to this folder */
  sessions: z
    .array(
      z.object({
        startedAt: z.string(),
        build: z.string(),
        /** absent if the process died */
        endedAt: z.string().optional(),
        /** why it ended early */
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
      /** the run's folder, if it was kept */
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
      /** the scenario file that reproduces it with the fewest faults */
      file: z.string(),
      /** the folder of a run that reproduced it */
      run: z.string().optional(),
      /** how many runs the shrinking took */
      shortenedIn: z.int(),
      /** it may not be minimal: shrinking did not finish, or a shorter run was inconclusive */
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

  /** Resumes from the folder with its recorded seed. `seed` is used only for a new exploration. */
  constructor(folder: string, seed: number) {
    this.#path = join(folder, fileName)
    this.#kept = existsSync(this.#path) ? read(this.#path) : { seed, faultSet: latestFaultSet, tried: [], found: [] }
  }

  get kept(): Readonly<Kept> {
    return this.#kept
  }

  /** Returns the command that runs the file on the same cluster, if the record names one. */
  again(file: string): string {
    const { target, planted } = this.#kept
    return rerunCommand([file], { target: target?.name, yes: target?.yes, defect: planted ?? [] })
  }

  /** How often each pair of faults was tested in a conclusive run. */
  get seen(): Map<string, number> {
    const seen = new Map<string, number>()
    for (const { sequence } of this.#kept.tried.filter(isDecided))
      for (const encounter of encounters(sequence)) seen.set(encounter, (seen.get(encounter) ?? 0) + 1)
    return seen
  }

  /** Throws ExitError 2 if the folder belongs to another target, whose known failures would hide new ones. */
  begin({ target, planted, build }: Explored): void {
    const { target: former = target, planted: formerly = planted, tried, sessions = [] } = this.#kept
    const isSame =
      targetNameOf(former) === targetNameOf(target) && formerly.toSorted().join() === planted.toSorted().join()
    if (!isSame && tried.length > 0)
      throw new ExitError(
        exitCodes.usage,
        `${this.#path} belongs to ${[targetNameOf(former), ...formerly].join(' with ')}. Choose another folder with --out.`,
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
    // Write atomically, so that a crash cannot damage the record.
    const temporary = `${this.#path}.part`
    writeFileSync(temporary, `${JSON.stringify(this.#kept, null, 2)}\n`)
    renameSync(temporary, this.#path)
  }
}

export function sayFaults({ sequence, isCut }: Pick<Found, 'sequence' | 'isCut'>): string {
  return `${saySequence(sequence)}${isCut ? ' (may not be minimal)' : ''}`
}

export function isDecided({ verdict, failed }: Tried): boolean {
  return verdict === 'pass' || verdict === 'fail' || failed.length > 0
}

/** A real cluster is identified by its name, not by the path of its target file. */
export function targetNameOf({ name, yes = name }: NonNullable<Kept['target']>): string {
  return yes
}

function read(path: string): Kept {
  try {
    return schema.parse(JSON.parse(decoded(readFileSync(path))[0]))
  } catch (cause) {
    const why = cause instanceof z.ZodError ? z.prettifyError(cause) : textOf(cause)
    throw new ExitError(exitCodes.usage, `${path} is not a valid result of \`haywire explore\`: ${why}`, { cause })
  }
}

/** A failure is known if the same check failed before, with faults that this sequence contains in the same order. */
export function isKnown(sequence: Sequence, check: string, found: readonly Found[]): boolean {
  return found.some(
    known =>
      [known, ...(known.also ?? [])].some(failed => failed.check === check) && contains(sequence, known.sequence),
  )
}
