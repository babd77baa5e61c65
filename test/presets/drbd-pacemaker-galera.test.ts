// Runs the commands of the DRBD, Pacemaker and Galera presets on samples of the software's output.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { presetCalled } from './commands.ts'

const votes = `alias corosync-quorumtool="printf 'Expected votes:   3\\nTotal votes:      3\\n'; :"`

describe('DRBD', () => {
  const { onNodes, run } = presetCalled('drbd')
  const folder = mkdtempSync(join(tmpdir(), 'haywire-drbd-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const inFolder = (script = ''): string => script.replaceAll(/\/proc(?:\/net)?|\/var\/lib\/pacemaker\/cib/g, folder)
  const eight = (state: string): string =>
    `version: 8.4.11 (api:1/proto:86-101)\nsrcversion: 0\n 0: ${state} C r-----\n    ns:0 nr:0 dw:0 dr:664\n`
  const standby = eight('cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate')
  const nine = (role: string, link: string, disk: string): string => `exists resource name:r0 role:${role} suspended:no
exists connection name:r0 peer-node-id:1 conn-name:c connection:${link}
exists device name:r0 volume:0 minor:0 disk:UpToDate client:no quorum:yes
exists peer-device name:r0 peer-node-id:1 conn-name:c volume:0 replication:Established peer-disk:${disk}
exists -`

  test.for<{ proc?: string; events?: string; cib?: string; VIP?: string; says: string }>([
    { proc: eight('cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate'), says: 'primary healthy' },
    { proc: eight('cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown'), says: 'primary' },
    { proc: eight('cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate'), says: 'b' },
    { proc: eight('cs:Unconfigured'), says: '' },
    { proc: standby, says: 'healthy b' },
    { proc: standby, VIP: '192.0.2.10', says: 'primary healthy b' },
    { proc: standby, cib: 'drbd-fence-by-handler', says: 'b' },
    { events: nine('Secondary', 'Connected role:Primary', 'UpToDate'), says: 'healthy c' },
    { events: nine('Primary', 'Connected role:Secondary', 'Diskless peer-client:yes'), says: 'primary healthy' },
    { events: nine('Primary', 'Connected role:Secondary', 'Diskless peer-client:no'), says: 'primary' },
    { events: nine('Secondary', 'Connecting role:Unknown', 'DUnknown'), says: '' },
    { events: 'exists -', says: '' },
  ])('%#: $says', ({ proc = 'version: 9.2.8 (api:2)\n', events = '', cib = '', VIP = '', says }) => {
    const files = { drbd: proc, 'cib.xml': cib, fib_trie: 'Main:\n  |-- 192.0.2.10\n' }
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
    const script = `${votes}
      drbdsetup() { echo '${events}'; }
      (${onNodes.isPrimary}) && echo primary; (${onNodes.healthCheck}) && echo healthy; ${onNodes.replicatesFrom}`
    const variables = { READ_DRBD: inFolder(onNodes.env.READ_DRBD), VIP, HAYWIRE_NODE: 'a', HAYWIRE_NODES: 'a b' }
    expect(run(inFolder(script), variables).stdout.trim().replaceAll('\n', ' ')).toBe(says)
  })
})

describe('Pacemaker', () => {
  const { onNodes, checks, faults, run } = presetCalled('pacemaker')
  const status = `${votes}
  crm_node() { echo db-10; }
  crm_resource() { echo '<rsc_colocation id="together" rsc="vip" with-rsc="db-clone"/>'; }
  crm_mon() { echo '<current_dc with_quorum="true"/>
    <node name="db-10" id="1" online="true" pending="false"/>
    <node name="db-1.example.org" id="2" online="true" pending="false"/>
    <clone id="db-clone" failed="false">
      <resource id="db" role="Promoted" active="true"/>
    </clone>
    <resource id="unused" role="Stopped" active="false"/>
    <ban id="away" resource="fence" node="db-10" weight="-1000000"/>'; }`

  test.for<[string, string, string]>([
    ['', '', ''],
    ['quorum="true', 'quorum="false', 'there is no quorum'],
    ['online="true', 'online="false', 'a node is down'],
    ['failed="false', 'failed="true', 'db-clone has failed'],
    ['active="true', 'active="false', 'a part of db-clone is not running'],
    ['votes:      3', 'votes: 2', 'Corosync has 2 of 3 votes: a node or the quorum device is down'],
    ['id="db-clone', 'id="other', 'Pacemaker has no resource db-clone: check onNodes.env.RESOURCE'],
  ])('health if %j becomes %j', ([from, to, problem]) => {
    const ended = run(`${status.replace(from, to)}\n${onNodes.healthCheck}`, { RESOURCE: 'db-clone' })
    expect([ended.status, ended.stderr.trim()]).toEqual([problem ? 1 : 0, problem])
  })

  test.for([
    [102, 1],
    [4, 125],
  ])('if crm_mon exits %i, the health check exits %i', ([code, answer]) => {
    expect(run(`crm_mon() { return ${code}; }\n${onNodes.healthCheck}`).status).toBe(answer)
  })

  test.for<[string, string, string]>([
    ['', '', ''],
    ['with_quorum', 'maintenance-mode', 'Pacemaker is in maintenance mode'],
    ['id="1"', 'maintenance="true"', 'db-10 is in maintenance mode'],
    ['id="1"', 'standby="true"', 'db-10 is in standby'],
    ['id="2"', 'standby="true"', ''],
    ['failed', 'managed', 'Pacemaker does not manage db-clone'],
    ['"fence"', '"db"', 'the constraint away bans db-10'],
    ['"fence"', '"vip"', 'the constraint away bans db-10'],
    ['fence" node="db-10" weight="-1000000', 'db" node="db-10" weight="-50', ''],
  ])('the precondition if %j becomes %j', ([from, to, problem]) => {
    const script = `set -e\n${status.replace(from, to)}\n${checks['pacemaker-can-fail-over']?.command}`
    const ended = run(script, { RESOURCE: 'db-clone' })
    expect([ended.status, ended.stderr.trim().split(',')[0]]).toEqual([problem ? 1 : 0, problem])
  })

  test.for([
    ['proxy', 1],
    ['disk', 1],
    ['fence', 0],
  ])('before 2.1, the precondition with a ban of %s exits %i', ([banned, code]) => {
    const old = `crm_resource() { [ $# = 3 ] && echo '        proxy  (score=INFINITY, id=one)
    vip    (score=INFINITY, with role=Master, id=two)
* db-clone
    disk   (score=INFINITY, id=three)'; }`
    const mocks = `${status.replace('"fence"', `"${banned}"`)}\n${old}`
    expect(
      run(`set -e\n${mocks}\n${checks['pacemaker-can-fail-over']?.command}`, { RESOURCE: 'db-clone' }).status,
    ).toBe(code)
  })

  test("a switchover moves the promoted role, and uses Pacemaker's name of the node", () => {
    const script = `set -e\ncibadmin() { echo "$5"; }\n${status}\n${faults.switchover.do}`
    expect(run(script, { RESOURCE: 'db-clone', HAYWIRE_CANDIDATE: 'db-1' }).stdout).toBe(
      '<rsc_location id="haywire-switchover" rsc="db-clone" role="Promoted" ' +
        'node="db-1.example.org" score="INFINITY"/>\n',
    )
  })
})

describe('Galera', () => {
  const { onNodes, clientCommands, run } = presetCalled('galera')

  test.for<[number, string, string]>([
    [3, 'Synced', ''],
    [2, 'Synced', 'the cluster has 2 of 3 members'],
    [3, 'Joined', "Galera's state is Joined"],
  ])('health with %i members in the state %s', ([size, state, problem]) => {
    const client = `mariadb() { echo wsrep_cluster_size ${size} wsrep_local_state_comment ${state}; }`
    const { status, stderr } = run(`${client}\n${onNodes.healthCheck}`, { HAYWIRE_NODES: 'a b c' })
    expect([status, stderr.trim()]).toEqual([problem ? 1 : 0, problem])
  })

  test.for<[string, number]>([
    ["ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (2)", 1],
    ["ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (13)", 125],
    ["ERROR 2013 (HY000): Lost connection to server at 'handshake: reading initial communication packet'", 125],
    ["ERROR 1045 (28000): Access denied for user 'root'@'localhost'", 125],
  ])('after %j it is unhealthy, and isPrimary exits %i', ([error, role]) => {
    const client = `mariadb() { echo "${error}" >&2; return 1; }`
    const codes = [onNodes.isPrimary, onNodes.healthCheck].map(command => run(`${client}\n${command}`).status)
    expect(codes).toEqual([role, 1])
  })

  test('the servers that took no login come last', () => {
    const variables = { HAYWIRE_ADDRESSES: 'a b c d', HAYWIRE_MEMO: '9999999999 a b d' }
    expect(run(`mariadb() { echo "$@"; }\n${clientCommands.write}`, variables).stdout).toContain('--host=c ')
  })

  test.for<[string, number, boolean]>([
    ['ERROR 2003 (HY000) at line 1: Lost connection to backend server', 1, false],
    ["ERROR 2002 (HY000): Can't connect to server", 2, true],
    ['ERROR 1047 (08S01) at line 1: WSREP has not yet prepared node', 2, true],
    ['ERROR 2013 (HY000) at line 1: Lost connection', 1, false],
  ])('after %j a write has tried %i servers', ([error, tries, isRefused]) => {
    const client = `mariadb() { printf .; echo "${error}" >&2; return 1; }`
    const { status, stdout, stderr } = run(`${client}\n${clientCommands.write}`, { HAYWIRE_ADDRESSES: 'a b' })
    expect([status, stdout.length, new RegExp(clientCommands.refused).test(stderr)]).toEqual([1, tries, isRefused])
  })
})
