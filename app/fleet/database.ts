// Connects to the database that the fleet's machines share, using the URL in HAYWIRE_FLEET.
import type { Pool, PoolClient } from 'pg'
import { messageOf } from '../../harness/text/error-text.ts'
import { ExitError, exitCodes } from '../exit.ts'

/** A query times out after this long; the database is then down or unreachable. */
const answersWithinMs = 10_000
/** The server disconnects a client that idles in a transaction for this long, because others wait for its locks. */
const changesWithinMs = 5000

const urlVariable = 'HAYWIRE_FLEET'

export interface Queries {
  executeSql<Row = unknown>(text: string, values?: unknown[]): Promise<{ rows: Row[] }>
}

export interface Database extends Queries, AsyncDisposable {
  /** Runs the work in a transaction, and rolls back if it rejects or returns undefined. */
  atOnce<T>(work: (queries: Queries) => Promise<T | undefined>): Promise<T | undefined>
}

/** Undefined if this machine is not part of a fleet. */
export function fleetUrl(): string | undefined {
  return process.env[urlVariable] || undefined
}

/** Connects on the first query. Throws ExitError 2 if the URL is missing or invalid. */
export function openDatabase(url = fleetUrl(), { connections = 4 }: { connections?: number } = {}): Database {
  if (url === undefined)
    throw new ExitError(
      exitCodes.usage,
      `${urlVariable} is not set. Set it to the URL of the fleet's database, such as ` +
        'postgresql://haywire:PASSWORD@db.example.com/haywire',
    )
  if (hasSeveralHosts(url))
    throw new ExitError(
      exitCodes.usage,
      `${urlVariable} names several hosts, and Haywire connects to one. ` +
        'Give the address that always leads to the primary, such as a VIP or a connection pooler.',
    )
  if (!/^postgres(ql)?:\/\//i.test(url) || !URL.canParse(url))
    throw new ExitError(exitCodes.usage, `${urlVariable} has to be a URL such as postgresql://USER:PASSWORD@HOST/NAME`)
  let opened: Promise<Pool> | undefined
  const pool = (): Promise<Pool> => (opened ??= openPool(url, connections))
  return {
    executeSql: async (text, values) => queriesOf(await pool()).executeSql(text, values),
    async atOnce(work) {
      const client = await noted((await pool()).connect())
      // If the connection breaks during the transaction, the query reports it.
      const broken = (): void => undefined
      client.on('error', broken)
      let failed: Error | undefined
      try {
        // Not a startup parameter: PgBouncer refuses those.
        await client.query(`begin; set local idle_in_transaction_session_timeout = ${changesWithinMs}`)
        const result = await work(queriesOf(client))
        await client.query(result === undefined ? 'rollback' : 'commit')
        return result
      } catch (error) {
        await client.query('rollback').catch((cause: Error) => (failed = cause))
        throw error
      } finally {
        client.off('error', broken)
        client.release(failed)
      }
    },
    [Symbol.asyncDispose]: async () => (await opened)?.end(),
  }
}

/** libpq takes a list, as `@db-1:5432,db-2:5432/` or as `?host=db-1,db-2`; `pg` takes neither. */
function hasSeveralHosts(url: string): boolean {
  const [, authority = '', query = ''] = /^[^/]*\/\/([^/?]*)[^?]*(.*)$/.exec(url) ?? []
  return [authority.split('@').at(-1), new URLSearchParams(query).get('host')].some(hosts => hosts?.includes(','))
}

/** Whoever answers gets the password, and supplies commands that run as root. So every mode with TLS verifies. */
function verifying(url: string): string {
  const parsed = new URL(url)
  const { searchParams: options } = parsed
  const mode = options.get('sslmode') ?? ''
  if (!['prefer', 'require', 'verify-ca'].includes(mode)) return url
  // With a CA, libpq's `require` and `verify-ca` verify the issuer but not the name.
  if (mode !== 'prefer' && options.has('sslrootcert')) options.set('uselibpqcompat', 'true')
  else options.set('sslmode', 'verify-full')
  return parsed.href
}

/** Imports `pg` lazily, because every process of a run loads this file, with or without a fleet. */
async function openPool(url: string, connections: number): Promise<Pool> {
  const { default: pg } = await import('pg')
  const pool = new pg.Pool({
    connectionString: verifying(url),
    max: connections,
    application_name: 'haywire',
    connectionTimeoutMillis: answersWithinMs,
    query_timeout: answersWithinMs,
    keepAlive: true,
    // Let the process exit even if the pool was never closed.
    allowExitOnIdle: true,
  })
  // The next query replaces an idle connection that broke.
  pool.on('error', () => undefined)
  return pool
}

function queriesOf(client: Pool | PoolClient): Queries {
  return {
    executeSql: async <Row>(text: string, values?: unknown[]) =>
      (await noted(client.query(text, values))) as unknown as { rows: Row[] },
  }
}

/** Errors from the database or the connection. They are marked and not wrapped, because pg-boss reads their codes. */
const refusals = new WeakSet<Error>()

async function noted<T>(asked: Promise<T>): Promise<T> {
  try {
    return await asked
  } catch (error) {
    if (error instanceof Error) refusals.add(error)
    throw error
  }
}

/** Turns a database error into ExitError 3, naming the database without its password. Other errors are unchanged. */
export function databaseTrouble(error: unknown, url = fleetUrl() ?? ''): Error {
  if (!(error instanceof Error)) return new Error(String(error))
  if (!refusals.has(error)) return error
  return new ExitError(
    exitCodes.unfit,
    `cannot query the fleet's database ${withoutSecrets(url)}: ${messageOf(error) || 'no connection'}`,
    { cause: error },
  )
}

function withoutSecrets(url: string): string {
  if (!URL.canParse(url)) return urlVariable
  const { protocol, username, host, pathname } = new URL(url)
  return `${protocol}//${username === '' ? '' : `${username}@`}${host}${pathname}`
}
