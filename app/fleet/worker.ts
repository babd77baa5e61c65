// A fleet worker runs one job at a time and sends heartbeats while it does.
import { setTimeout as pause } from 'node:timers/promises'
import { textOf } from '../../harness/text/error-text.ts'
import { either } from '../../harness/time/deadline.ts'
import { exitCodes } from '../exit.ts'
import type { Fleet, JobOutcome, Performed, LabRest, Taken } from './jobs.ts'
import { renewEveryMs } from './shared-lab.ts'
import { plainRunName } from '../../reports/plain-ids.ts'

/** How often a worker polls for a job, or retries an unreachable database. */
const pollEveryMs = 1000
/** How long to suspend jobs on a cluster that was not ready, so that a person or a reboot can fix it. */
const restMinutes = 10

interface WorkerOptions {
  fleet: Fleet
  /** the labs that it can reach; undefined stands for twins */
  places: (string | undefined)[]
  /** Runs the job. The signal aborts if the worker is stopped or another worker takes over the job. */
  perform(taken: Taken, signal: AbortSignal): Promise<Performed>
  /** called for each job whose result counts */
  counted?(taken: Taken, outcome: JobOutcome): void
  say(text: string): void
  /** stops the worker, which returns its current job to the queue */
  signal: AbortSignal
}

/** Runs until the signal aborts. */
export async function work(options: WorkerOptions): Promise<void> {
  const { places, say, signal } = options
  const database = new Answering(options)
  const restUntilMs = new Map<string | undefined, number>()
  for (let turn = 0; !signal.aborted; turn++) {
    // Rotate the order, so that one lab's long queue does not starve the others.
    const order = places
      .map((_, index) => places[(index + turn) % places.length])
      .filter(place => (restUntilMs.get(place) ?? 0) < performance.now())
    const taken = await firstOf(order, options, database)
    if (!taken) {
      await pause(pollEveryMs, undefined, { signal }).catch(() => undefined)
      continue
    }
    const rest = await doOne(taken, options, database)
    if (!rest) continue
    say(`suspending jobs on ${taken.job.lab ?? 'twins'} for ${rest.minutes} minutes: ${rest.why}`)
    restUntilMs.set(taken.job.lab, performance.now() + (taken.hold ? 0 : rest.minutes * 60_000))
  }
}

async function firstOf(
  places: (string | undefined)[],
  { fleet }: WorkerOptions,
  database: Answering,
): Promise<Taken | undefined> {
  for (const place of places) {
    const taken = await database.asked(() => fleet.take(place))
    if (taken) return taken
  }
  return undefined
}

/** Returns why jobs on that cluster should be suspended, if they should. */
async function doOne(
  taken: Taken,
  { fleet, perform, counted, say, signal }: WorkerOptions,
  database: Answering,
): Promise<LabRest | undefined> {
  const lost = new AbortController()
  const keeping = setInterval(() => {
    // If the database is unreachable, this worker may still own the job.
    fleet.keep(taken).then(
      ours => ours || lost.abort(new Error('another worker has taken over the job')),
      () => undefined,
    )
  }, renewEveryMs)
  using until = either(signal, lost.signal)
  const outcome = await perform(taken, until.signal).catch((error: unknown) => ({ error: textOf(error) }))
  clearInterval(keeping)
  const why = 'error' in outcome ? outcome.error : whyUnknown(outcome)
  const unfit = until.signal.aborted ? undefined : (why ?? unhealed(outcome))
  const rest = unfit === undefined ? undefined : { why: unfit, minutes: restMinutes }
  await database.told(async () => {
    if ('error' in outcome || why !== undefined) await fleet.putBack(taken, why ?? '', rest)
    else if (await fleet.end(taken, outcome, rest)) counted?.(taken, outcome)
    else say(`${plainRunName(taken.job.name)}: another worker has taken over the job, so this result does not count`)
  })
  return rest
}

/** Returns a reason if the run says nothing about the cluster and has to be repeated. */
function whyUnknown({ exitCode, why }: JobOutcome): string | undefined {
  if (exitCode === exitCodes.unfit) return why ?? 'the machine or cluster was not ready'
  return exitCode === exitCodes.interrupted ? 'the run was interrupted' : undefined
}

function unhealed(outcome: JobOutcome | { error: string }): string | undefined {
  return 'exitCode' in outcome && outcome.exitCode === exitCodes.unhealed
    ? 'some faults could not be healed'
    : undefined
}

/** Retries while the database is down, and reports each outage once. */
class Answering {
  readonly #say: (text: string) => void
  readonly #signal: AbortSignal
  #answers = true

  constructor({ say, signal }: Pick<WorkerOptions, 'say' | 'signal'>) {
    this.#say = say
    this.#signal = signal
  }

  /** Returns undefined if the database does not answer. */
  async asked<T>(question: () => Promise<T>): Promise<T | undefined> {
    try {
      const answer = await question()
      if (!this.#answers) this.#say("the fleet's database answers again")
      this.#answers = true
      return answer
    } catch (error) {
      if (this.#answers) this.#say(`the fleet's database does not answer: ${textOf(error)}`)
      this.#answers = false
      return undefined
    }
  }

  /** Retries so that a job's result is not lost. If the worker is stopped first, another one repeats the job. */
  async told(work: () => Promise<void>): Promise<void> {
    while (!(await this.asked(async () => (await work(), true))) && !this.#signal.aborted)
      await pause(pollEveryMs, undefined, { signal: this.#signal }).catch(() => undefined)
  }
}
