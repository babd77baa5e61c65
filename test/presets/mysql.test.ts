// Runs the commands of the MySQL preset on samples of the output of MySQL and MariaDB.
import { describe, expect, test } from 'vitest'
import { presetCalled, type Variables } from './commands.ts'

const { endpoints, onNodes, clientCommands, run } = presetCalled('mariadb')

const writable = 'Writable: 1\n'
const readOnly = 'Writable: 0\n'
const follows = (receiver: string, applier: string, error = ''): string =>
  `Master_Host: db-2\nSlave_IO_Running: ${receiver}\nSlave_SQL_Running: ${applier}
  Last_IO_Error: \nLast_SQL_Error: ${error}\nMaster_Server_Id: 2\n`
const member = (state: string, role: string, problem = 'NULL'): string =>
  `Member_State: ${state}\nMember_Role: ${role}\nGroup_Primary: db-2\nGroup_Problem: ${problem}\n`

describe('on a node', () => {
  const [here, elsewhere] = ['192.0.2.10', '192.0.2.11']
  const mocks = `ip() { [ "$5" != ${here} ] || echo "2: eth0 inet $5/32"; }
    mariadb() { case $* in *'show replicas') echo "$REPLICA" ;; *) echo "$STATE" ;; esac; }`

  test.for<[string, Variables, string]>([
    ["a group's primary", { STATE: writable + member('ONLINE', 'PRIMARY') }, 'primary, healthy'],
    ['a secondary', { STATE: readOnly + member('ONLINE', 'SECONDARY'), VIP: here }, 'db-2, healthy'],
    [
      'a partitioned primary',
      { STATE: writable + member('ONLINE', 'PRIMARY', 'db-2 is UNREACHABLE') },
      'primary, db-2 is UNREACHABLE',
    ],
    [
      'a writable member that has not joined',
      { STATE: `${writable}Member_State: OFFLINE\nMember_Role: NULL\nGroup_Primary: NULL` },
      'this server is not an active member of its group: its state is OFFLINE',
    ],
    ['a source', { STATE: writable }, 'primary, healthy'],
    ['a writable replica', { STATE: writable + follows('Yes', 'Yes'), REPLICA: '3' }, 'db-2, healthy'],
    ['a replica of MySQL', { STATE: readOnly + follows('ON', 'ON') }, 'db-2, healthy'],
    [
      'a stopped replica',
      { STATE: writable + follows('No', 'No') },
      'replication from db-2 does not run (receiver: No, applier: No)',
    ],
    [
      'a read-only source',
      { STATE: readOnly, VIP: here },
      `this server has no source, and is read-only or lacks ${here}`,
    ],
    [
      'a source that has lost the VIP',
      { STATE: writable, VIP: elsewhere },
      `this server has no source, and is read-only or lacks ${elsewhere}`,
    ],
    ['one of a pair, with the VIP', { STATE: writable + follows('Yes', 'Yes'), VIP: `${here}/24` }, 'primary, healthy'],
    [
      'the same, with the guarantee two-way-replication',
      { STATE: writable + follows('Yes', 'Yes'), VIP: here, HAYWIRE_TWO_WAY: '1' },
      'primary, db-2, healthy',
    ],
    ['the other', { STATE: writable + follows('Yes', 'Yes'), VIP: elsewhere, REPLICA: '2' }, 'db-2, healthy'],
    [
      'one of a pair, if no VIP is set',
      { STATE: writable + follows('Yes', 'Yes'), REPLICA: '2' },
      "db-2, this server and db-2 replicate from each other. Set onNodes.env.VIP to the primary's virtual address",
    ],
    ['a promoted replica', { STATE: writable + follows('No', 'No'), VIP: here }, 'primary, healthy'],
    [
      'a primary whose own applier has failed',
      { STATE: writable + follows('Yes', 'No', 'Duplicate entry'), VIP: here },
      'primary, replication from db-2 does not run (receiver: Yes, applier: No): Duplicate entry',
    ],
    [
      'a Galera node',
      { STATE: `${writable}Variable_name: wsrep_ready\n  Value: ON` },
      'primary, this server runs Galera. Write "extends: galera"',
    ],
  ])('%s', ([, variables, says]) => {
    const script = `${mocks}
      (${onNodes.isPrimary}) && echo primary; (${onNodes.replicatesFrom})
      (${onNodes.healthCheck}) 2>&1 && echo healthy`
    expect(run(script, variables).stdout.trim().split(/\n+/).join(', ')).toBe(says)
  })

  test.for<[string, number]>([
    ["ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/run/mysqld/mysqld.sock' (2)", 1],
    ['ERROR 1040 (HY000): Too many connections', 125],
    ['ERROR 1227 (42000) at line 2: Access denied; you need the SLAVE MONITOR privilege', 125],
  ])('after %j it is unhealthy, and isPrimary exits %i', ([error, role]) => {
    const client = `mariadb() { echo "${error}" >&2; return 1; }`
    const codes = [onNodes.isPrimary, onNodes.healthCheck].map(command => run(`${client}\n${command}`).status)
    expect(codes).toEqual([role, 1])
  })
})

describe('a write', () => {
  // Prints the servers that get the insertion. The server a is a writable replica.
  const client = `mariadb() {
    for word; do case $word in --host=*) host=\${word#*=} ;; esac; done
    case $host/$* in
      a/*--vertical*) echo '${writable}${follows('No', 'No')}' ;;
      *--vertical*) echo '${writable}' ;;
      *) printf '%s ' "$host"; [ -z "$ERROR" ] || { echo "$ERROR" >&2; return 1; } ;;
    esac
  }`
  const write = (variables: Variables): ReturnType<typeof run> =>
    run(`${client}\n${clientCommands.write}`, { HAYWIRE_ADDRESSES: 'a b c', ...variables })

  test.for<[Variables, string]>([
    [{}, 'b'],
    [{ HAYWIRE_MEMO: 'c' }, 'c'],
    [{ VIP: '192.0.2.10/24' }, '192.0.2.10'],
    [{ VIP: '192.0.2.10', HAYWIRE_ENDPOINTS: 'readers:3306 192.0.2.10:3307' }, '192.0.2.10'],
    [{ HAYWIRE_ENDPOINTS: 'proxy:6446' }, 'proxy'],
    [{ HAYWIRE_ADDRESSES: 'c', VIP: '192.0.2.10' }, 'c'],
    [{ HAYWIRE_ADDRESSES: 'a' }, ''],
  ])('with %j goes to %j', ([variables, server]) => {
    expect(write(variables).stdout.trim()).toBe(server)
  })

  test.for<[string, string, boolean]>([
    ["ERROR 2003 (HY000): Can't connect to MySQL server", 'b c', true],
    ["ERROR 1231 (42000) at line 1: Variable 'sql_notes' can't be set to the value of 'read-only'", 'b c', true],
    ['ERROR 2013 (HY000) at line 9: Lost connection to MySQL server during query', 'b', false],
    ['ERROR 3101 (HY000) at line 9: Plugin instructed the server to rollback the current transaction.', 'b', false],
  ])('after %j has gone to %j', ([ERROR, servers, isRefused]) => {
    const { status, stdout, stderr } = write({ ERROR })
    expect([status, stdout.trim(), new RegExp(clientCommands.refused).test(stderr)]).toEqual([1, servers, isRefused])
  })
})

test.for<[Variables, string]>([
  [{ MYSQL_MASTER_ROOT_PASSWORD: 'of-source' }, '--user=root of-source'],
  [{ MARIADB_MASTER_ROOT_PASSWORD: 'of-source', MARIADB_ROOT_PASSWORD: 'own' }, '--user=root own'],
  [{}, '--user=app of-app'],
])("with %j, a node of Bitnami's logs in as %s", ([variables, login]) => {
  const script = 'mariadb() { echo "$1 $MYSQL_PWD"; }; eval "$SQL_FUNCTIONS"; on_node "do 0"'
  expect(run(script, { MYSQL_USER: 'app', MYSQL_PASSWORD: 'of-app', ...variables }).stdout.trim()).toBe(login)
})

test.for([
  ['query', endpoints.query?.command],
  ...Object.entries(clientCommands).filter(([key]) => ['read', 'readContent', 'writeEach'].includes(key)),
])("no statement of %s matches ProxySQL's rule for replicas", ([, command]) => {
  const client = 'mariadb() { case $* in *--unbuffered) cat ;; *) echo "$@" ;; esac; }'
  const variables = { HAYWIRE_ADDRESSES: 'a b', HAYWIRE_ENDPOINTS: 'proxy:6033' }
  const { stdout } = run(`${client}\necho 'record content' | { ${command as string}\n}`, variables)
  expect(stdout.match(/; *\(?select /g)).toEqual(['; (select '])
})
