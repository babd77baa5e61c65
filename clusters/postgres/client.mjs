// The clients of a single PostgreSQL server.
import { defineWorkload } from 'haywire'
import pg from 'pg'

export default defineWorkload({
  async connect({ nodes: [server] }) {
    const client = new pg.Client({ host: server?.address, user: 'postgres', connectionTimeoutMillis: 2000 })
    await client.connect()
    return client
  },
  close: client => client.end(),
  setup: client => client.query('create table if not exists records (name text, content text)'),
  write: (client, { name, content }) => client.query('insert into records values ($1, $2)', [name, content]),
  read: async (client, prefix) =>
    (await client.query('select name, content from records where starts_with(name, $1)', [prefix])).rows,
  remove: (client, prefix) => client.query('delete from records where starts_with(name, $1)', [prefix]),
})
