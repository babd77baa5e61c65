// A workload module for PostgreSQL. It fits clusters/patroni; docs/guides/workloads.md says how to use it.
import { defineWorkload, type WorkloadNode } from 'haywire'
import pg from 'pg'

export default defineWorkload({
  // Use the first node that is a primary, as libpq does with target_session_attrs=read-write.
  async connect({ nodes }) {
    const errors: string[] = []
    for (const node of nodes)
      try {
        return await connectToPrimary(node)
      } catch (error) {
        errors.push(`${node.name}: ${String(error)}`)
      }
    throw new Error(errors.join('; '))
  },
  // A standby may lag, so clients read only from a node that claims to be the primary.
  connectToNode: ({ node }) => connectToPrimary(node),
  close: client => client.end(),

  setup: client =>
    client.query(`create table if not exists haywire (number bigserial, name text, content text);
      create table if not exists haywire_registers (name text primary key, value text)`),
  write: (client, { name, content }) =>
    client.query('insert into haywire (name, content) values ($1, $2)', [name, content]),
  async read(client, prefix) {
    const select = 'select name, content from haywire where starts_with(name, $1) order by number'
    return (await client.query<{ name: string; content: string }>(select, [prefix])).rows
  },
  async remove(client, prefix) {
    await client.query('delete from haywire where starts_with(name, $1)', [prefix])
    await client.query('delete from haywire_registers where starts_with(name, $1)', [prefix])
  },

  set: (client, { name, value }) =>
    client.query('insert into haywire_registers values ($1, $2) on conflict (name) do update set value = $2', [
      name,
      value,
    ]),
  async get(client, name) {
    const { rows } = await client.query<{ value: string }>('select value from haywire_registers where name = $1', [
      name,
    ])
    return rows[0]?.value
  },

  // 25006 is read_only_sql_transaction. After a lost connection, the write may have been committed.
  isRefused: error => error instanceof pg.DatabaseError && error.code === '25006',
})

async function connectToPrimary({ address }: WorkloadNode): Promise<pg.Client> {
  const password = process.env.PGPASSWORD ?? 'lab'
  const client = new pg.Client({ host: address, user: 'postgres', password, connectionTimeoutMillis: 2000 })
  await client.connect()
  const { rows } = await client.query<{ standby: boolean }>('select pg_is_in_recovery() as standby')
  if (rows[0]?.standby === false) return client
  await client.end()
  throw new Error('it is a standby')
}
