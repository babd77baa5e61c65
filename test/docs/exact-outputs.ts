// A healthy output and broken ones for each exact read of the manual, the examples, the presets and the clusters.
// Those of real software are shortened from its output. db-1 is the primary, and the node that is asked is db-2.
import { readFileSync } from 'node:fs'

/** `reads` is matched against a source's keys and values. An edit is a text of `healthy`, and what replaces it. */
export type Outputs = [reads: RegExp, healthy: string, ...breakingEdits: [from: string, to: string][]]

/** Without the command and the prompt. */
export function transcript(system: string, name: string): string {
  const lines = readFileSync(`test/harness/systems/${system}/parse/transcripts/${name}.txt`, 'utf8').split('\n')
  return lines
    .slice(1)
    .filter(line => line.trim() !== '>>')
    .join('\n')
}

const vipLine = '2: eth0    inet 192.0.2.10/24 scope global secondary eth0'
const vipRuns = 'role="Started" failed="false"><node name="db-1" id="1" cached="true"/></resource>'
const vipIsStopped = 'role="Stopped" failed="false"/>'
const crmMon = `<pacemaker-result api-version="2.25">
<summary><current_dc name="db-2" with_quorum="true"/><cluster_options maintenance-mode="false"/></summary>
<nodes>
  <node name="db-1" online="true" standby="false" unclean="false"/>
  <node name="db-3" online="true" standby="false" unclean="false"/>
</nodes>
<resources>
  <clone id="db-clone" failed="false">
    <resource id="db" role="Promoted" failed="false"><node name="db-1" id="1" cached="true"/></resource>
    <resource id="db" role="Unpromoted" failed="false"><node name="db-2" id="2" cached="true"/></resource>
  </clone>
  <resource id="vip" ${vipRuns}
  <resource id="fence-db-2" role="Started" failed="false"><node name="db-3" id="3" cached="true"/></resource>
</resources>
</pacemaker-result>`
const crmMonPage = `<html><h2>Cluster Summary</h2><ul><li><span class="bold">Current DC: </span>
<span>db-2 (version 2.1.5-a3f44794f94) -</span><span> partition</span><span> with</span><span> quorum</span></li></ul>
<h3>Clone Set: db-clone [db] (promotable)</h3>
<ul><li>Promoted: [ db-1 ]</li><li>Unpromoted: [ db-2 db-3 ]</li></ul></html>`
const constraints = '<constraints><rsc_location id="fence-db-1-elsewhere" rsc="fence-db-1"/></constraints>'
const quorum = 'Quorum information\n------------------\nNodes:            3\nNode ID:          2\nQuorate:          Yes'
const addresses = '[{"ifname":"eth0","addr_info":[{"family":"inet","local":"192.0.2.10","prefixlen":24}]}]'

const [active, standby, stopped] = ['active', 'standby', 'stopped-8-202006'].map(name =>
  transcript('ssm', name).replaceAll('primary-node', 'db-1'),
) as [string, string, string]
const resources = `  * db\t(ocf:haywire:ssm-db):\t Unpromoted db-2\n  * db\t(ocf:haywire:ssm-db):\t Promoted db-1
  * web\t(ocf:haywire:ssm-web):\t Started db-1\n  * vip\t(ocf:heartbeat:IPaddr2):\t Started db-1`
const haPage = `Normal\nHeartbeat\nConnection status: Connected\nActive Server\npublic address (192.0.2.2)\nActive
Standby Server\npublic address (192.0.2.3)\nStandby`
const degradedPage = haPage.replace('Connected', 'Disconnected').replaceAll(/^(?:Normal|Standby)$/gm, 'Degraded')
const synchronized = 'Synchronization Successful'
const syncPage = table(
  ['Name', 'Last Synchronization', 'Alerts'],
  ['Default', '2020-09-01 07:58', synchronized],
  ['TEST-u1', '2020-09-01 07:59', synchronized],
)

const zsha = transcript('zstack', 'healthy')
const alternates =
  '*s Alternates: /\n    Peer 1:\n       Status: "Active"\n    Peer 2:\n       Status: "Active"\n*s/end'
const systemUnit = `*s SystemUnit: /\n    Software:\n       Version: "X14.3.1"\n    Hardware:\n       Version: "VMware"`
const gi = 'GigabitEthernet0/3 is up, line protocol is up (connected)'

export const outputs: Outputs[] = [
  [/@role="Promoted"/, crmMon, ['Unpromoted', 'Promoted'], ['"Promoted', '"Unpromoted']],
  [/"vip".*node/, crmMon, [vipRuns, vipIsStopped], [vipRuns, vipRuns.replace('false', 'true')]],
  [/"vip".*Stopped/, crmMon.replace(vipRuns, vipIsStopped), [vipIsStopped, vipRuns]],
  [/"fence-/, crmMon, ['2" role="Started', '2" role="Stopped']],
  ...eitherWay(/with_quorum equals true/, /with_quorum equals false/, crmMon, 'quorum="true', 'quorum="false'),
  [/@maintenance-mode/, ...onceEdited(crmMon, 'mode="false', 'mode="true')],
  [/@standby/, ...onceEdited(crmMon, '3" online="true" standby="false', '3" online="true" standby="true')],
  [/@online/, ...onceEdited(crmMon, '3" online="true', '3" online="false')],
  [/only Promoted/, crmMonPage, ['db-1 ]', 'db-1 db-2 ]'], ['<li>Promoted: [ db-1 ]</li>', '']],
  ...eitherWay(/with quorum/, /WITHOUT quorum/, crmMonPage, '> with<', '> WITHOUT<'),
  [/haywire-switchover/, constraints, ['fence-db-1-elsewhere', 'haywire-switchover']],
  [/Quorate/, quorum, ['Yes', 'No']],
  [/field Nodes/, quorum, ['3', '2']],
  [/crm_node -l/, '1 db-1 lost\n2 db-2 lost\n3 db-3 member', ['2 lost', '2 member']],
  [/crm_attribute/, 'u1', ['u1', 'none']],
  ...eitherWay(/@.local.* count 1/, /@.local.* count 0/, addresses, '2.10"', '2.100"'),
  [/\/(?:status)? equals \$HAYWIRE_PRIMARY/, 'db-1', ['db-1', 'db-10']],
  [/is-active/, 'active', ['active', 'activating']],
  [/select 1/, '1', ['1', 'ERROR: line 1']],
  [/select sender_host/, '192.0.2.2', ['2.2', '2.20'], ['192.0.2.2', '']],
  [
    /select=upstream/,
    table(['status', 'sender_host'], ['streaming', 'db-1']),
    ['db-1', 'db-3'],
    ['streaming', 'waiting'],
  ],
  [/\$.health/, '{"health":"true"}', ['"true"', '"false","reason":"true"']],
  [/field Leader/, '<html><table><tr><th>Leader</th><td>rabbit@db-1</td></tr></table></html>', ['db-1', 'db-3']],

  [/equals master/, active, [active, standby]],
  [/Replicating from/, standby, ['from db-1', 'from db-3'], [standby, active]],
  [/column state/, active, ['streaming', 'catchup  '], [active, standby]],
  [
    /field Online/,
    active.replace('db-1 secondary-node', 'lic-a lic-b'),
    ['lic-a lic-b ]', 'lic-a ]\nOFFLINE: [ lic-b ]'],
  ],
  [/field Error/, stopped, ['cluster is not currently running on this node', 'crm_mon did not answer within 3 s']],
  [/\(ocf:/, resources, ['Unpromoted db-2', 'Stopped'], ['db-2', 'db-2 (UNCLEAN)'], ['Started', 'FAILED']],
  [/Active Server/, haPage, ['2.2', '2.3']],
  [/Standby Server/, haPage, ['2.3', '2.2']],
  [/oneOf Normal/, haPage, ['Normal', 'Degraded'], ['Connected', 'Disconnected']],
  [/oneOf Degraded/, degradedPage, ['Degraded', 'Normal'], ['Disconnected', 'Connected']],
  [/field Connection status/, degradedPage, ['Disconnected', 'Connected']],
  [/column Last Synchronization/, syncPage, ['07:58', '06:00']],
  [/Default column Alerts/, syncPage, [`58</td><td>${synchronized}`, '58</td><td>Synchronization In Progress']],
  [/UNIQUE column Alerts/, syncPage, [`59</td><td>${synchronized}`, '59</td><td>']],
  [/Account Status/, table(['Account', 'Account Status'], ['TEST-u1', 'Active']), ['>Active', '>Inactive']],
  [/\/admin\/ field Version/, '<html><dl><dt>Version</dt><dd>8-202006</dd></dl></html>', ['2020', '2021']],

  [/\(running\)/, zsha, [': running', ': paused'], [': running', ': running\n192.168.255.221 : running']],
  [/\(nfs-/, zsha, ['192.168.255.221 nfs-2\n', '']],
  [/App Version/, 'App Version: 3.0.0\nBranch Name: (detached)', ['3.0.0', '3.1.0']],
  [/就绪状态/, table(['名称', '就绪状态'], ...['A', 'B', 'C'].map(host => [host, '已连接'])), ['已连接', '失联']],
  [/xStatus Alternates/, alternates, ['Active', 'Failed']],
  [/xStatus SystemUnit/, systemUnit, ['X14', 'X15']],
  ...eitherWay(/Gi0\/3.* up/, /Gi0\/3.* down/, gi, 'up (connected)', 'down (notconnect)'),
  [/Get-ClusterGroup/, 'db-2', ['db-2', 'db-1']],
  [/field uptime/, 'hostname: fw\nuptime: 3 days, 4:05:06', ['3 days, 4', '0 days, 0']],

  // The manual has invented these programs.
  [/Active node/, 'Active node: db-1\nStandby node: db-2', ['db-1', 'db-1, db-2']],
  [
    /row fw-2/,
    table(['Peer', 'State'], ['fw-1', 'Active'], ['fw-2', 'Active']),
    ['2</td><td>Active', '2</td><td>Down'],
  ],
  [/All links up/, 'All links up', ['All', 'Not all']],
  [/field Seats/, 'Seats: 50\nExpires: 2099-12-31', ['50', '5']],
  [/\$.role oneOf ACTIVE/, '{"role":"STANDBY","peer":"ACTIVE"}', ['"STANDBY', '"OFFLINE']],
  [/Get-Service/, 'Running', ['Running', 'Stopped']],
  [/cli-prefer-vip/, constraints, ['fence-db-1-elsewhere', 'cli-prefer-vip']],
  [/\$.role/, '{"role":"ACTIVE","peer":"STANDBY"}', ['"ACTIVE","peer":"STANDBY', '"STANDBY","peer":"ACTIVE']],
  [/\$.results/, '{"results":[{"id":1}]}', ['{"id":1}', '']],
  [
    /APIIsReadyToGoMsg/,
    JSON.stringify({ state: 'Done', result: '{"org.zstack.header.apimediator.APIIsReadyToGoReply":{"success":true}}' }),
    ['true', 'false'],
  ],
  ...eitherWay(/ownsVip equals true/, /ownsVip equals false/, '{"ownsVip":true,"peerReachable":true}', 'true', 'false'),
  [/ip -o address show to/, vipLine, [vipLine, '']],
  [/field Alarms/, 'Alarms: off\nBackup: off', ['off', 'on']],
  [/shopctl list/, 'Name     State\ntest-u1  active\nsales    active', ['test-u1  active\n', '']],
]

function table(headings: string[], ...rows: string[][]): string {
  const row = (tag: string, cells: string[]): string =>
    `<tr>${cells.map(cell => `<${tag}>${cell}</${tag}>`).join('')}</tr>`
  return `<html><table>${row('th', headings)}${rows.map(cells => row('td', cells)).join('')}</table></html>`
}

/** For a read that expects the edited output. */
function onceEdited(output: string, from: string, to: string): [string, [string, string]] {
  return [output.replace(from, to), [to, from]]
}

/** For two reads that expect the opposite of each other. */
function eitherWay(reads: RegExp, opposite: RegExp, output: string, from: string, to: string): Outputs[] {
  return [
    [reads, output, [from, to]],
    [opposite, ...onceEdited(output, from, to)],
  ]
}
