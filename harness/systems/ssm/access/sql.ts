// Reads the servers' databases through root shells.
import { quote, type Access, type Shell } from '../../../access.ts'
import { eventually } from '../../../time/eventually.ts'

const queryLimitMs = 30_000
/**
 * A streaming standby replays minutes of WAL within a second, and a full copy finishes before any read-back. But
 * `pg_dump` sets hint bits without committing, which can leave a partial record that cannot be replayed. On an idle
 * database, PostgreSQL completes it with its next snapshot, 15 to 25 s later.
 */
const replayedWithin = '40s'

/**
 * Runs SQL and returns psql's unaligned output: one row per line, fields separated by `|`. Rejects with psql's error.
 */
export async function query(
  shell: Shell,
  database: 'postgres' | 'ssm',
  sql: string,
  signal: AbortSignal,
): Promise<string> {
  const { code, stdout, stderr } = await shell.run(
    `runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -d ${database} -c ${quote(sql)}`,
    { signal, timeoutMs: queryLimitMs },
  )
  if (code !== 0) throw new Error(stderr.trim())
  return stdout.trim()
}

/**
 * PostgreSQL 10 renamed the WAL functions. Both names can appear in a string, because only the one that runs is parsed.
 */
export const wal = {
  written: inAnyVersion('pg_current_wal_lsn()', 'pg_current_xlog_location()'),
  replayed: inAnyVersion('pg_last_wal_replay_lsn()', 'pg_last_xlog_replay_location()'),
  file: inAnyVersion('pg_walfile_name(pg_current_wal_lsn())', 'pg_xlogfile_name(pg_current_xlog_location())'),
}

function inAnyVersion(today: string, before: string): string {
  const call = `case when current_setting('server_version_num')::int >= 100000 then 'select ${today} as said' else 'select ${before} as said' end`
  return `(xpath('//said/text()', query_to_xml(${call}, false, true, '')))[1]::text`
}

/** Escapes text for a single-quoted SQL string. */
export function literal(text: string): string {
  return text.replaceAll("'", "''")
}

/** Waits until this server's database has everything that the active server has written so far. */
export async function replayed(access: Access, node: string, signal: AbortSignal): Promise<void> {
  const lsn = await activeLsn(access, signal)
  await eventually(
    `${node} has replayed ${lsn}`,
    async () => {
      const said = await query(
        access.root(node),
        'postgres',
        `select not pg_is_in_recovery() or ${wal.replayed}::pg_lsn >= '${lsn}', ${wal.replayed}`,
        signal,
      )
      return { value: said, satisfied: said.startsWith('t|'), observed: `replayed ${said.split('|')[1] || 'nothing'}` }
    },
    { within: replayedWithin, every: '200ms', signal },
  )
}

async function activeLsn(access: Access, signal: AbortSignal): Promise<string> {
  const said = await Promise.all(
    access.target.nodes.map(({ name }) =>
      query(
        access.root(name),
        'postgres',
        `select case when not pg_is_in_recovery() then ${wal.written} end`,
        signal,
      ).catch(() => ''),
    ),
  )
  const [only, ...more] = said.filter(lsn => lsn !== '')
  if (only === undefined || more.length > 0)
    throw new Error(`expected one primary database to compare with; observed ${said.filter(lsn => lsn !== '').length}`)
  return only
}
