// Finds the jobs of dead workers, and does not mistake an outage of the database for their death.
import { setTimeout as pause } from 'node:timers/promises'
import type { Queries } from './database.ts'
import { holdSeconds } from './labs.ts'

/**
 * If no worker reached the database for this long, it counts as an outage, in s. A living worker renews four times
 * per hold, so a shorter gap cannot cost it its job.
 */
const outageSeconds = holdSeconds / 2

/**
 * Records that the database answers now, and says whether it has done so for a whole hold. Only then has every living
 * worker had the chance to renew its job and its lab.
 */
export async function isSteady(queries: Queries): Promise<boolean> {
  const { rows } = await queries.executeSql<{ steady: boolean }>(
    `insert into haywire.uptime as uptime default values on conflict (single) do update
     set since = case when uptime.seen < now() - interval '${outageSeconds} s' then now() else uptime.since end,
       seen = now()
     returning since < now() - interval '${holdSeconds} s' as steady`,
  )
  return rows[0]?.steady === true
}

interface Supervision {
  queries: Queries
  /** Gives the jobs of silent workers back to the queue. */
  supervise(): Promise<void>
  everySeconds: number
}

/** Supervises whenever the database is steady, until disposed. */
export function startSupervision({ queries, supervise, everySeconds }: Supervision): AsyncDisposable {
  const stop = new AbortController()
  const poll = async (): Promise<void> => {
    if (await isSteady(queries)) await supervise()
  }
  const loop = async (): Promise<void> => {
    while (!stop.signal.aborted) {
      // The worker's own loop reports a database that does not answer.
      await poll().catch(() => undefined)
      await pause(everySeconds * 1000, undefined, { signal: stop.signal }).catch(() => undefined)
    }
  }
  const stopped = loop()
  return {
    [Symbol.asyncDispose]() {
      stop.abort()
      return stopped
    },
  }
}
