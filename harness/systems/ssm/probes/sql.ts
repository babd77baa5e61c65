// Polls a node's database four times a second through one long-lived psql.
import type { Access, StreamHandle } from '../../../access.ts'
import { now } from '../../../time/clock.ts'
import { wal } from '../access/sql.ts'
import { shortly, type Sampling } from '../../../probes/sampling.ts'
import { rounded } from '../../../probes/samples.ts'
import { everyPeriod } from '../../../probes/schedule.ts'

export interface SqlView {
  inRecovery: boolean
  readOnly: boolean
  /** The timeline of the WAL that is written or received. */
  timeline: number | null
  /** The WAL position written or replayed. */
  lsn: string | null
  syncNames: string
  senders: { clientAddr: string | null; state: string | null; syncState: string | null }[]
  receiver: { status: string | null; senderHost: string | null } | null
}

/** A sample without its WAL position, which changes every time. */
export function factOfDatabase(value: unknown): unknown {
  return { ...(value as SqlView), lsn: undefined }
}

const periodMs = 250
/** A query that takes longer is abandoned, and the next one uses a new psql. */
const limitMs = 2000
/** The delay before restarting psql. Each start over SSH costs the node about 20 ms of CPU time. */
const againMs = 1000

/** One row of one JSON object. */
const question = `select json_build_object(
  'inRecovery', pg_is_in_recovery(),
  'readOnly', current_setting('transaction_read_only')::bool,
  'timeline', case when pg_is_in_recovery() then (select received_tli from pg_stat_wal_receiver)
    else ('x' || substr(${wal.file}, 1, 8))::bit(32)::int end,
  'lsn', case when pg_is_in_recovery() then ${wal.replayed} else ${wal.written} end,
  'syncNames', current_setting('synchronous_standby_names'),
  'senders', coalesce((select json_agg(json_build_object('clientAddr', client_addr, 'state', state, 'syncState', sync_state)) from pg_stat_replication), '[]'),
  'receiver', (select json_build_object('status', status, 'senderHost', coalesce(row_to_json(r)->>'sender_host', substring(conninfo from 'host=([^ ]+)')))
    from pg_stat_wal_receiver r))`.replaceAll(/\s*\n\s*/g, ' ')

/** Runs as the passwordless superuser, who cannot read root's home folder, with a fixed locale. */
export function psql(): string {
  return 'cd /; exec runuser -u postgres -- env LC_ALL=C psql -XAtq -d postgres 2>&1'
}

export function watchDatabase(access: Access, node: string, sampling: Sampling): void {
  new DatabaseWatch(access, node, sampling).start()
}

class DatabaseWatch {
  readonly #access: Access
  readonly #node: string
  readonly #sampling: Sampling
  #session: Session | undefined
  #triedAt = -Infinity
  /** The sample in progress; there is at most one. */
  #sample: { t: number; slipMs: number } | undefined

  constructor(access: Access, node: string, sampling: Sampling) {
    this.#access = access
    this.#node = node
    this.#sampling = sampling
  }

  start(): void {
    const { clock, signal } = this.#sampling
    everyPeriod(
      periodMs,
      tick => {
        if (this.#sample) {
          if (now(clock) - this.#sample.t >= limitMs) this.#lost('timeout')
          return
        }
        if (!this.#session && now(clock) - this.#triedAt < againMs) return
        this.#sample = tick
        this.#session ??= this.#open()
        this.#session.ask()
      },
      { clock, signal },
    )
    signal.addEventListener('abort', () => this.#session?.end(), { once: true })
  }

  #open(): Session {
    this.#triedAt = now(this.#sampling.clock)
    const session: Session = new Session(this.#access, this.#node, {
      answered: value => {
        if (this.#session === session) this.#tell({ value })
      },
      lost: why => {
        if (this.#session === session) this.#lost(why)
      },
    })
    return session
  }

  #lost(error: string): void {
    this.#session?.end()
    this.#session = undefined
    this.#tell({ error })
  }

  #tell(seen: { value: SqlView } | { error: string }): void {
    const { clock, emit, signal } = this.#sampling
    const sample = this.#sample ?? { t: now(clock), slipMs: 0 }
    this.#sample = undefined
    if (!signal.aborted)
      emit({
        t: sample.t,
        probe: 'sql',
        node: this.#node,
        tookMs: rounded(now(clock) - sample.t),
        slipMs: rounded(sample.slipMs),
        ...seen,
      })
  }
}

/** One psql, from its start to its end. */
class Session {
  readonly #over = new AbortController()
  #handle: StreamHandle | undefined
  #wanted = false
  /** psql's first message since its last answer, which explains why it exits. */
  #said = ''

  constructor(
    access: Access,
    node: string,
    { answered, lost }: { answered: (value: SqlView) => void; lost: (why: string) => void },
  ) {
    const onLine = (line: string): void => {
      if (!line.startsWith('{')) return void (this.#said ||= line)
      this.#said = ''
      answered(JSON.parse(line) as SqlView)
    }
    void (async () => {
      try {
        this.#handle = await access.root(node).stream(psql(), { onLine, signal: this.#over.signal })
        if (this.#wanted) this.ask()
        const { error } = await this.#handle.ended
        lost(this.#said ? downBecause(this.#said) : error ? shortly(error) : 'down')
      } catch (error) {
        lost(shortly(error))
      }
    })()
  }

  ask(): void {
    if (this.#handle) this.#handle.write(`${question};\n`)
    else this.#wanted = true
  }

  end(): void {
    this.#over.abort(new Error('the probe has stopped'))
  }
}

/** psql's error, without the boilerplate. */
function downBecause(line: string): string {
  const reason = line
    .replace(/^psql: error: /, '')
    .replace(/^connection to server .*? failed: /, '')
    .replace(/^(FATAL|ERROR): +/, '')
    .trim()
  return /No such file or directory|Connection refused|terminating connection|shutting down|server closed/.test(reason)
    ? 'down'
    : `down: ${reason}`
}
