// The fleet's job queue, in which only a job's current attempt can complete it, so that no result counts twice.
import { hostname } from 'node:os'
import type { JobWithMetadata, PgBoss } from 'pg-boss'
import { openDatabase, type Database } from './database.ts'
import { addLab, hasLapsedHold, holdSeconds, releaseHold, renewHold, restLab, takeLab, type Hold } from './labs.ts'
import { person } from './shared-lab.ts'
import { isSteady, startSupervision } from './supervision.ts'
import { hasSchema, makeTables } from './tables.ts'

/** A `haywire` command. For a lab, the worker adds the path of its own target file. */
export interface Job {
  /** the jobs that were added together; their runs share a folder */
  batch: string
  /** unique within the batch; also the name of the run's folder */
  name: string
  words: string[]
  lab?: string
}

export interface JobOutcome {
  exitCode: number
  /** folder of the run */
  run?: string
  /** the reason, if it did not pass */
  why?: string
}

export interface Performed extends JobOutcome {
  /** Moves its files into place just before the result is committed. It is safe to call again. */
  keep?(): void
}

export interface FinishedJob extends JobOutcome {
  worker: string
  attempt: number
}

export interface Taken {
  job: Job
  queue: string
  attempt: { id: string; retryCount: number }
  /** the lock on the lab, for a job on a lab */
  hold?: Hold
}

/** A job is given up after this many attempts, because it may be what kills the workers. */
const attempts = 6
/** The longest job that pg-boss allows. */
export const longestSeconds = 24 * 60 * 60
const keptSeconds = 30 * 24 * 60 * 60
const schema = 'haywire_jobs'
const twins = 'twins'

export interface FleetOptions {
  url?: string
  /** this worker's name; absent for commands that only add or list jobs */
  worker?: string
  /** how often to check for dead workers */
  pollEverySeconds?: number
}

export class Fleet implements AsyncDisposable {
  readonly database: Database
  readonly #boss: PgBoss
  readonly #worker: string
  readonly #supervision: AsyncDisposable | undefined
  readonly #queues = new Set<string>()

  private constructor(database: Database, boss: PgBoss, worker: string, supervision?: AsyncDisposable) {
    this.database = database
    this.#boss = boss
    this.#worker = worker
    this.#supervision = supervision
  }

  /** Creates the tables if they do not exist. */
  static async open({ url, worker, pollEverySeconds = 5 }: FleetOptions = {}): Promise<Fleet> {
    const database = openDatabase(url)
    const { PgBoss } = await import('pg-boss')
    try {
      await makeTables(database)
      const boss = new PgBoss({
        db: database,
        schema,
        createSchema: !(await hasSchema(database, schema)),
        schedule: false,
        // Its own timer would count an outage of the database against the workers.
        supervise: false,
        monitorIntervalSeconds: pollEverySeconds,
        registerInstance: worker !== undefined,
        // A worker that misses three heartbeats counts as dead.
        instanceHeartbeatSeconds: holdSeconds / 3,
        ...(worker === undefined ? {} : { instanceName: worker }),
      })
      // pg-boss carries on after background errors. Calls made here reject by themselves.
      boss.on('error', () => undefined)
      await boss.start()
      if (worker === undefined) return new Fleet(database, boss, `${person()}@${hostname()}`)
      const supervise = (): Promise<void> => boss.supervise()
      const supervision = startSupervision({ queries: database, supervise, everySeconds: pollEverySeconds })
      return new Fleet(database, boss, worker, supervision)
    } catch (error) {
      await database[Symbol.asyncDispose]()
      throw error
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#supervision?.[Symbol.asyncDispose]()
    // Stopping writes to the database, which may be down.
    await this.#boss.stop({ graceful: false }).catch(() => undefined)
    await this.database[Symbol.asyncDispose]()
  }

  /** Creates the queue for a lab, or for twins, if it does not exist. */
  async #queueOf(lab: string | undefined): Promise<string> {
    const queue = lab === undefined ? twins : `lab/${lab}`
    if (this.#queues.has(queue)) return queue
    if (lab !== undefined) await addLab(this.database, lab)
    await this.#boss.createQueue(queue, {
      heartbeatSeconds: holdSeconds,
      expireInSeconds: longestSeconds,
      retryLimit: attempts - 1,
      retentionSeconds: keptSeconds,
      deleteAfterSeconds: keptSeconds,
    })
    this.#queues.add(queue)
    return queue
  }

  async add(jobs: Job[]): Promise<void> {
    for (const [lab, those] of Map.groupBy(jobs, ({ lab }) => lab))
      await this.#boss.insert(
        await this.#queueOf(lab),
        those.map(data => ({ data })),
      )
  }

  /** Takes the next job for the lab and locks the lab. Without a lab, takes the next job for a twin. */
  async take(lab: string | undefined): Promise<Taken | undefined> {
    const queue = await this.#queueOf(lab)
    // The lock's owner may be alive, and only the database was down.
    if (lab !== undefined && (await hasLapsedHold(this.database, lab)) && !(await isSteady(this.database)))
      return undefined
    return this.database.atOnce(async db => {
      const [job] = await this.#boss.fetch<Job>(queue, { db })
      if (!job) return undefined
      await db.executeSql(
        'insert into haywire.at_work (job, worker) values ($1, $2) on conflict (job) do update set worker = $2',
        [job.id, this.#worker],
      )
      const taken = { job: job.data, queue, attempt: { id: job.id, retryCount: job.retryCount } }
      if (lab === undefined) return taken
      const holder = { holder: this.#worker, doing: job.data.name, person: '', rested: true }
      const hold = await takeLab(db, lab, holder)
      return hold && { ...taken, hold }
    })
  }

  /** Renews the job and its lab's lock. Returns false if this worker has lost either. */
  async keep({ queue, attempt, hold }: Taken): Promise<boolean> {
    const { affected } = (await this.#boss.touch(queue, attempt)) as { affected: number }
    return affected === 1 && (hold === undefined || (await renewHold(this.database, hold)))
  }

  /** Returns false if another worker has taken over the job; that worker's result then counts. */
  async end({ queue, attempt, hold }: Taken, { keep, ...outcome }: Performed, rest?: LabRest): Promise<boolean> {
    const ended: FinishedJob = { ...outcome, worker: this.#worker, attempt: attempt.retryCount }
    const counted = await this.database.atOnce(async db => {
      const { affected } = (await this.#boss.complete(queue, attempt, ended, { db })) as { affected: number }
      await leave(db, hold, rest)
      if (affected === 1) keep?.()
      return affected === 1
    })
    return counted === true || this.#hasEnded(queue, ended, attempt.id)
  }

  /** The connection may have broken after the database committed, but before it answered. */
  async #hasEnded(queue: string, { worker, attempt }: FinishedJob, id: string): Promise<boolean> {
    const [job] = await this.#boss.findJobs<Job>(queue, { id })
    const output = job?.output as Partial<FinishedJob> | null | undefined
    return job?.state === 'completed' && output?.worker === worker && output.attempt === attempt
  }

  /** Returns the job to the queue for another attempt. */
  async putBack({ queue, attempt, hold }: Taken, why: string, rest?: LabRest): Promise<void> {
    await this.database.atOnce(async db => {
      await this.#boss.fail(queue, attempt, { why, worker: this.#worker }, { db })
      await leave(db, hold, rest)
      return true
    })
  }

  /** All jobs, the oldest first. */
  async jobs(): Promise<JobWithMetadata<Job>[]> {
    const queues = (await this.#boss.getQueues()).map(({ name }) => name)
    const all: JobWithMetadata<Job>[] = []
    for (const queue of queues) {
      const most = 10_000
      for (let page = await this.#page(queue, most); page.length > 0;) {
        all.push(...page)
        page = page.length < most ? [] : await this.#page(queue, most, page.at(-1)?.id)
      }
    }
    return all.toSorted((a, b) => a.createdOn.getTime() - b.createdOn.getTime())
  }

  #page(queue: string, limit: number, after?: string): Promise<JobWithMetadata<Job>[]> {
    return this.#boss.findJobs<Job>(queue, { limit, ...(after === undefined ? {} : { after }) })
  }

  /** Cancels unfinished jobs. A worker that is running one of them stops it. */
  async cancel(jobs: JobWithMetadata<Job>[]): Promise<void> {
    for (const [queue, those] of Map.groupBy(jobs, ({ name }) => name))
      await this.#boss.cancel(
        queue,
        those.map(({ id }) => id),
      )
  }

  /** Maps each job to the worker that last started it. */
  async atWork(): Promise<Map<string, string>> {
    const { rows } = await this.database.executeSql<{ job: string; worker: string }>('select * from haywire.at_work')
    return new Map(rows.map(({ job, worker }) => [job, worker]))
  }

  /** Names of the live workers. */
  async workers(): Promise<string[]> {
    const instances = await this.#boss.getInstances()
    return instances.flatMap(({ live, name }) => (live && name !== null ? [name] : [])).toSorted()
  }
}

export interface LabRest {
  why: string
  minutes: number
}

async function leave(
  db: Pick<Database, 'executeSql'>,
  hold: Hold | undefined,
  rest: LabRest | undefined,
): Promise<void> {
  if (!hold) return
  if (rest) await restLab(db, hold, rest)
  await releaseHold(db, hold)
}
