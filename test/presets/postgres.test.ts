// Runs the commands of the PostgreSQL preset with the usual images' variables, and with functions in place of psql.
import { expect, test } from 'vitest'
import { presetCalled, type Variables } from './commands.ts'

const official = { POSTGRES_USER: 'app', POSTGRES_PASSWORD: 'a $b' }
const bitnami = { ...official, POSTGRES_POSTGRES_PASSWORD: 'super' }

test.for<[string, Variables, string]>([
  ['postgres', {}, 'postgres:'],
  ['postgres', official, 'app:a $b'],
  ['postgres', bitnami, 'postgres:super'],
  ['postgres', { ...bitnami, PGUSER: 'me', PGPASSWORD: 'mine' }, 'me:mine'],
  ['patroni', { PGPASSWORD_SUPERUSER: 'spilo' }, 'postgres:spilo'],
])('%s with %o', ([preset, variables, expected]) => {
  const script = 'set -e; eval "$SQL_FUNCTIONS"; printf %s "$PGUSER:$PGPASSWORD"'
  expect(presetCalled(preset).run(script, variables).stdout).toBe(expected)
})

const { onNodes, clientCommands, checks, run } = presetCalled('postgres')

test.for([
  { error: 'Connection refused', ready: 2, processes: '', role: 1 },
  { error: 'the database system is starting up', ready: 1, processes: '', role: 1 },
  { error: 'the database system is shutting down', ready: 1, processes: 'postgres: demo: checkpointer', role: 1 },
  { error: 'the database system is shutting down', ready: 1, processes: 'postgres: demo: walwriter', role: 125 },
  { error: 'the database system is shutting down', ready: 1, processes: '', role: 125 },
  { error: 'pg_hba.conf rejects connection', ready: 0, processes: '', role: 125 },
])('after $error with $processes, it is unhealthy and isPrimary exits $role', ({ error, ready, processes, role }) => {
  const mocks = `psql() { echo '${error}' >&2; return 2; }; pg_isready() { return ${ready}; }
    grep() { echo '${processes}' | command grep -q "$2"; }`
  const codes = [onNodes.isPrimary, onNodes.healthCheck].map(command => run(`${mocks}\n${command}`).status)
  expect(codes).toEqual([role, 1])
})

test.for<[string, string, number]>([
  ['echo', '1', 0],
  ['echo everything', '1', 1],
  ['echo everything', '', 0],
  ['return 2', '1', 125],
])('if the query for publications does %j, with the workload %j, it exits %i', ([answer, HAYWIRE_WORKLOAD, code]) => {
  const script = `psql() { ${answer}; }\n${checks['no-publication-of-test-data']?.command}`
  expect(run(script, { HAYWIRE_WORKLOAD }).status).toBe(code)
})

test('one psql gets the later writes, each with a new login, and its exit ends the command', () => {
  const psql = 'psql() { case $* in *url=*) head -n 7; return 3 ;; *) cat >/dev/null; echo a ;; esac; }'
  const script = `${psql}; printf '%s\\n' "hw-2 it's" 'hw-3 b' | { ${clientCommands.write} }`
  const { status, stdout } = run(script, { HAYWIRE_ADDRESSES: 'a', HAYWIRE_DONE: 'done' })
  const request = (values: string): string[] => [
    `insert into haywire (name, content) values (${values});`,
    '\\echo HAYWIRE_MEMO=:HOST',
    '\\echo done',
  ]
  expect([status, stdout.trim().split('\n')]).toEqual([
    3,
    ['done', ...request("'hw-2', $text$it's$text$"), '\\connect :url', ...request("'hw-3', $text$b$text$")],
  ])
})
