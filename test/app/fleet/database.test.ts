// The fleet works with the databases that psql works with, and an outage of its database costs no job an attempt.
import { createServer, type AddressInfo } from 'node:net'
import { TLSSocket } from 'node:tls'
import { once } from 'node:events'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { openDatabase, type Queries } from '../../../app/fleet/database.ts'
import { Fleet } from '../../../app/fleet/jobs.ts'
import { certificate, key } from '../../harness/probes/misbehaving-server.ts'
import { noPostgres, startPostgres, type Postgres } from './postgres.ts'

test.each([
  'postgresql://ada:secret@db-1:5432,db-2:5432/labs',
  'postgresql://ada@db-1,db-2/labs?target_session_attrs=read-write',
  'postgresql:///labs?host=db-1,db-2',
])('%s is refused for its several hosts', url => {
  expect(() => openDatabase(url)).toThrow('HAYWIRE_FLEET names several hosts, and Haywire connects to one.')
})

test('a comma in a password is no list of hosts', () => {
  expect(() => openDatabase('postgresql://ada:a,b@db-1/labs')).not.toThrow()
})

test.each(['prefer', 'require', 'verify-full'])('with sslmode=%s, an unknown server gets no login', async mode => {
  // It agrees to TLS as PostgreSQL does, and hangs up once the client has begun to log in.
  const server = createServer(socket =>
    socket.once('data', () => {
      socket.write('S')
      const secured = new TLSSocket(socket, { isServer: true, key, cert: certificate })
      secured.on('error', () => undefined).once('data', () => secured.end())
    }),
  ).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await using database = openDatabase(`postgresql://ada@127.0.0.1:${port}/labs?sslmode=${mode}`)
  await expect(database.executeSql('select 1')).rejects.toThrow('self-signed certificate')
})

describe.skipIf(noPostgres)("the fleet's database (needs PostgreSQL on this machine)", () => {
  let postgres: Postgres
  beforeAll(async () => {
    postgres = await startPostgres()
  })
  afterAll(() => postgres[Symbol.asyncDispose]())

  test('the limit for idle transactions is set inside each one, not at the login, which PgBouncer refuses', async () => {
    await using database = openDatabase(postgres.url)
    const limit = async (queries: Queries) =>
      (await queries.executeSql("select current_setting('idle_in_transaction_session_timeout') as limit")).rows
    expect([await database.atOnce(limit), await limit(database)]).toEqual([[{ limit: '5s' }], [{ limit: '0' }]])
  })

  test('a user who owns the two schemas needs no CREATE privilege on the database', async () => {
    await using admin = openDatabase(postgres.url)
    await admin.executeSql('create database restricted')
    const url = postgres.url.replace('/postgres?', '/restricted?')
    await using restricted = openDatabase(url)
    await restricted.executeSql(`create user ada;
      create schema haywire authorization ada; create schema haywire_jobs authorization ada`)
    await using fleet = await Fleet.open({ url: url.replace('haywire@', 'ada@') })
    await fleet.add([{ batch: 'b', name: 'one', words: [] }])
    expect((await fleet.jobs()).map(({ data }) => data.name)).toEqual(['one'])
  })

  test('after an outage a job and its lab stay with their worker, until it has had time to report back', async () => {
    await using first = await Fleet.open({ url: postgres.url })
    const sql = (text: string) => first.database.executeSql(text)
    await first.add(['one', 'two'].map(name => ({ batch: 'b', name, words: [], lab: 'lab-a' })))
    const taken = (await first.take('lab-a'))!
    // What the tables hold when the database is back after 25 s.
    await sql(`insert into haywire.uptime (since, seen) values (now() - interval '1 h', now() - interval '25 s');
      update haywire_jobs.job set heartbeat_on = now() - interval '25 s' where state = 'active';
      update haywire.lab set held_until = now() - interval '10 s'`)
    // Closing a fleet waits for its first round of supervision.
    const superviseOnce = async () => (await Fleet.open({ url: postgres.url, worker: 'w' }))[Symbol.asyncDispose]()
    const states = async () => (await first.jobs()).map(({ state }) => state).toSorted()

    await superviseOnce()
    expect([await states(), await first.take('lab-a')]).toEqual([['active', 'created'], undefined])

    // The database has answered ever since, and the worker has stayed silent.
    await sql("update haywire.uptime set since = now() - interval '16 s', seen = now()")
    await superviseOnce()
    expect([await states(), await first.keep(taken)]).toEqual([['created', 'retry'], false])
    expect(await first.take('lab-a')).toBeDefined()
  })
})
