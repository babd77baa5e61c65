// Tables whose columns are aligned with spaces, healthy and broken.
import { expect, test } from 'vitest'
import { headed, tables } from './read.ts'

test.for([
  {
    name: 'wide gaps, and cells of several words',
    text: `
NAME   READY   STATUS             RESTARTS      AGE
db-0   1/1     Running            0             3d
db-1   0/1     CrashLoopBackOff   5 (20s ago)   3d`,
    read: ['NAME|READY|STATUS|RESTARTS|AGE', 'db-0|1/1|Running|0|3d', 'db-1|0/1|CrashLoopBackOff|5 (20s ago)|3d'],
  },
  {
    name: 'a heading of two words, and an empty cell',
    text: `
CONTAINER ID   IMAGE     COMMAND         STATUS                     PORTS      NAMES
3f2a9c1d7e55   redis:7   "entry.sh r…"   Up 2 hours (healthy)       6379/tcp   cache
9b1c2d3e4f50   nginx     "nginx -g d…"   Exited (1) 3 minutes ago              web`,
    read: [
      'CONTAINER ID|IMAGE|COMMAND|STATUS|PORTS|NAMES',
      '3f2a9c1d7e55|redis:7|"entry.sh r…"|Up 2 hours (healthy)|6379/tcp|cache',
      '9b1c2d3e4f50|nginx|"nginx -g d…"|Exited (1) 3 minutes ago||web',
    ],
  },
  {
    name: 'single spaces, and numbers on the right',
    text: `
Filesystem      Size  Used Avail Use% Mounted on
/dev/vda1        40G   12G   26G  32% /
tmpfs           3.9G     0  3.9G   0% /dev/shm
/dev/drbd0      100G  100G     0 100% /var/lib/data`,
    read: [
      'Filesystem|Size|Used|Avail|Use%|Mounted on',
      '/dev/vda1|40G|12G|26G|32%|/',
      'tmpfs|3.9G|0|3.9G|0%|/dev/shm',
      '/dev/drbd0|100G|100G|0|100%|/var/lib/data',
    ],
  },
  {
    name: 'a long name on a line of its own',
    text: `
Filesystem           1K-blocks      Used Available Use% Mounted on
/dev/mapper/vg_node1-lv_root
                      51475068   3340388  45513240   7% /
tmpfs                  1962068         0   1962068   0% /dev/shm`,
    read: [
      'Filesystem|1K-blocks|Used|Available|Use%|Mounted on',
      '/dev/mapper/vg_node1-lv_root|51475068|3340388|45513240|7%|/',
      'tmpfs|1962068|0|1962068|0%|/dev/shm',
    ],
  },
  {
    name: 'addresses that are aligned at their colons',
    text: `
State  Recv-Q Send-Q Local Address:Port  Peer Address:Port Process
LISTEN 0      128          0.0.0.0:22         0.0.0.0:*
LISTEN 0      244        127.0.0.1:5432       0.0.0.0:*     users:(("postgres",pid=7,fd=6))
LISTEN 0      128             [::]:22            [::]:*`,
    read: [
      'State|Recv-Q|Send-Q|Local Address:Port|Peer Address:Port|Process',
      'LISTEN|0|128|0.0.0.0:22|0.0.0.0:*|',
      'LISTEN|0|244|127.0.0.1:5432|0.0.0.0:*|users:(("postgres",pid=7,fd=6))',
      'LISTEN|0|128|[::]:22|[::]:*|',
    ],
  },
  {
    name: 'a marker before a row, and a legend',
    text: `
  UNIT             LOAD   ACTIVE SUB     DESCRIPTION
  corosync.service loaded active running Corosync Cluster Engine
● pcsd.service     loaded failed failed  PCS GUI and remote interface

LOAD   = Reflects whether the unit definition was properly loaded.
ACTIVE = The high-level unit activation state, i.e. generalization of SUB.
SUB    = The low-level unit activation state, values depend on unit type.
2 loaded units listed.`,
    read: [
      'UNIT|LOAD|ACTIVE|SUB|DESCRIPTION',
      'corosync.service|loaded|active|running|Corosync Cluster Engine',
      'pcsd.service|loaded|failed|failed|PCS GUI and remote interface',
    ],
  },
  {
    name: 'a legend above, and units in a cell',
    text: `
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address   Load        Tokens  Owns (effective)  Host ID   Rack
UN  10.0.0.1  104.35 KiB  16      64.7%             6d194555  r1
DN  10.0.0.2  ?           16      35.3%             0a1b2c3d  r1

Note: Non-system keyspaces don't have the same replication settings`,
    read: [
      '--|Address|Load|Tokens|Owns (effective)|Host ID|Rack',
      'UN|10.0.0.1|104.35 KiB|16|64.7%|6d194555|r1',
      'DN|10.0.0.2|?|16|35.3%|0a1b2c3d|r1',
    ],
  },
  {
    name: 'one long rule, a name that wraps, and text after the table',
    text: `
Status of volume: gv0
Gluster process                             TCP Port  RDMA Port  Online  Pid
------------------------------------------------------------------------------
Brick n1:/data/brick                        49152     0          Y       1201
Brick node2.storage.example.com:/data/glust
er/brick                                    N/A       N/A        N       N/A
Self-heal Daemon on localhost               N/A       N/A        Y       1222

Task Status of Volume gv0
------------------------------------------------------------------------------
There are no active volume tasks`,
    read: [
      'Gluster process|TCP Port|RDMA Port|Online|Pid',
      'Brick n1:/data/brick|49152|0|Y|1201',
      '?|N/A|N/A|N|N/A',
      'Self-heal Daemon on localhost|N/A|N/A|Y|1222',
    ],
  },
  {
    name: 'indented names after a tab, and a remark after the last column',
    text: `
config:

\tNAME        STATE     READ WRITE CKSUM
\ttank        DEGRADED     0     0     0
\t  mirror-0  DEGRADED     0     0     0
\t    sda     ONLINE       0     0     0
\t    sdb     FAULTED      3   120     0  too many errors

errors: No known data errors`,
    read: [
      'NAME|STATE|READ|WRITE|CKSUM',
      'tank|DEGRADED|0|0|0',
      'mirror-0|DEGRADED|0|0|0',
      'sda|ONLINE|0|0|0',
      'sdb|FAULTED|3|120|?',
    ],
  },
  {
    name: 'a tree',
    text: `
ID  CLASS  WEIGHT   TYPE NAME       STATUS  REWEIGHT  PRI-AFF
-1         0.19537  root default
-3         0.09769      host n1
 0    hdd  0.09769          osd.0       up   1.00000  1.00000
-5         0.09769      host n2
 1    hdd  0.09769          osd.1     down         0  1.00000`,
    read: [
      'ID|CLASS|WEIGHT|TYPE NAME|STATUS|REWEIGHT|PRI-AFF',
      '-1||0.19537|root default|||',
      '-3||0.09769|host n1|||',
      '0|hdd|0.09769|osd.0|up|1.00000|1.00000',
      '-5||0.09769|host n2|||',
      '1|hdd|0.09769|osd.1|down|0|1.00000',
    ],
  },
  {
    name: 'two kinds of rows, each with its headings',
    text: `
IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
TCP  10.0.0.100:80 rr
  -> 10.0.0.1:80                  Route   1      4          0
  -> 10.0.0.2:80                  Route   0      0          0`,
    read: [
      '->|RemoteAddress:Port|Forward|Weight|ActiveConn|InActConn',
      'TCP|10.0.0.100:80 rr||||',
      '->|10.0.0.1:80|Route|1|4|0',
      '->|10.0.0.2:80|Route|0|0|0',
    ],
  },
  {
    name: 'a first column without a heading',
    text: `
               total        used        free
Mem:            7951        1203        5120
Swap:              0           0           0`,
    read: ['|total|used|free', 'Mem:|7951|1203|5120', 'Swap:|0|0|0'],
  },
  {
    name: 'a rule in pieces, below headings of two lines',
    text: `
                              Takeover
Node           Partner        Possible State Description
-------------- -------------- -------- -------------------------------------
cl-01          cl-02          true     Connected to cl-02
cl-02          cl-01          false    Waiting for cl-01, Takeover is not
                                       possible: NVRAM log not synchronized
2 entries were displayed.

cl::>`,
    read: [
      'Node|Partner|Takeover Possible|State Description',
      'cl-01|cl-02|true|Connected to cl-02',
      'cl-02|cl-01|false|?',
    ],
  },
  {
    name: 'rules around the rows, and a footer',
    text: `
<sw1>display vrrp brief
VRID  State        Interface                Type     Virtual IP
----------------------------------------------------------------
1     Master       Vlanif10                 Normal   10.1.1.254
2     Initialize   Vlanif20                 Normal   10.1.2.254
----------------------------------------------------------------
Total:2     Master:1     Backup:0     Non-active:1
<sw1>`,
    read: [
      'VRID|State|Interface|Type|Virtual IP',
      '1|Master|Vlanif10|Normal|10.1.1.254',
      '2|Initialize|Vlanif20|Normal|10.1.2.254',
    ],
  },
  {
    name: 'a state that fills its column, and a prompt',
    text: `
Interface              IP-Address      OK? Method Status                Protocol
GigabitEthernet0/0     10.0.0.1        YES NVRAM  up                    up
GigabitEthernet0/1     unassigned      YES unset  administratively down down
router#`,
    read: [
      'Interface|IP-Address|OK?|Method|Status|Protocol',
      'GigabitEthernet0/0|10.0.0.1|YES|NVRAM|up|up',
      'GigabitEthernet0/1|unassigned|YES|unset|administratively down|down',
    ],
  },
  {
    name: 'wide characters',
    text: '节点      状态    角色\n主机一    正常    主\nnode-2    已断开  备',
    read: ['节点|状态|角色', '主机一|正常|主', 'node-2|已断开|备'],
  },
  {
    name: 'headings that a pager repeats',
    text: 'Port   Link   Speed\nha1    up     1000\n --More-- \nPort   Link   Speed\nha2    down   0\nTotal: 2',
    read: ['Port|Link|Speed', 'ha1|up|1000', 'ha2|down|0'],
  },
  {
    name: 'groups of rows',
    text: 'Port   Link   Speed\nha1    up     1000\n\nha2    down\n\n\nha3    up     1000',
    read: ['Port|Link|Speed', 'ha1|up|1000', 'ha2|down|', 'ha3|up|1000'],
  },
  {
    name: 'a long name that pushes the other cells',
    text: 'Node     State    Role     Lag\na        up       main     0\nlong-node-name down     spare    7',
    read: ['Node|State|Role|Lag', 'a|up|main|0', 'long-node-name|down|spare|7'],
  },
  {
    name: 'headings of two lines above one rule',
    text: `
Module  Sensor   MajorThresh   Status
                 (Celsius)
--------------------------------------
1       ASIC     101           ok`,
    read: ['Module|Sensor|MajorThresh (Celsius)|Status', '1|ASIC|101|ok'],
  },
  {
    name: 'rows that are apart from their headings, and not aligned with them',
    text: 'major  minor  name\n\n 254       0   vda',
    read: ['major|minor|name', '254|0|vda'],
  },
  {
    name: 'subtitles between the rows',
    text: `
Node   Priority Status     Preempt

Redundancy group: 0 , Failover count: 1
node0  100      primary    no
node1  0        lost       n/a`,
    read: ['Node|Priority|Status|Preempt', '?|?|?|?', 'node0|100|primary|no', 'node1|0|lost|n/a'],
  },
  {
    name: 'a heading whose second word is above a space in some cells',
    text: 'Device    Local Intrfce Holdtme   Port ID\nr1        Gig 1/0/10    144       Fas 0/0\nphone     Gig 1/0/2     125       Port 1',
    read: ['Device|Local Intrfce|Holdtme|Port ID', 'r1|Gig 1/0/10|144|Fas 0/0', 'phone|Gig 1/0/2|125|Port 1'],
  },
  {
    name: 'flags without a heading',
    text: '#     NAME    MTU\n0     ether1  1500\n1 X   ether2  1500',
    read: ['#|NAME|MTU', '0|ether1|1500', '?|ether2|1500'],
  },
  { name: 'no rows', text: 'NAME   READY   STATUS\n', read: ['NAME|READY|STATUS'] },
])('$name', ({ text, read }) => {
  expect(tables(text)).toEqual([read])
})

test.for([
  ['b       start failed', 'b|?|?|?'],
  ['b       connection to the server was refused', 'b|?|?|?'],
  ['b: connection refused', '?|?|?|?'],
  ['b       Active (degraded) main   0', 'b|?|?|?'],
  ['b       Running (old)  0', 'b|?|?|?'],
  ['b       Running slowly', 'b|?|?|?'],
  ['b', 'b|||'],
  ['b                      0', 'b|||0'],
  ['        down    spare  0', '?|down|spare|0'],
  ['b       up  x   spare  0', 'b|?|spare|0'],
])('the odd row "%s" is kept', ([line, read]) => {
  const [heading, healthy] = ['Node    State   Role   Lag', 'a       up      main   0']
  expect(tables([heading, healthy, line].join('\n'))[0]?.slice(1)).toEqual(['a|up|main|0', read])
  expect(tables([heading, healthy, line, healthy].join('\n'))[0]?.slice(1)).toEqual([
    'a|up|main|0',
    read,
    'a|up|main|0',
  ])
})

test('several tables have their own columns and titles', () => {
  const text = `
Pods:
NAME   STATUS    AGE
db-0   Running   3d

Services:
NAME   TYPE        PORT(S)
db     ClusterIP   5432/TCP

NAME   READY   AGE
db     1/1     3d`
  expect(tables(text)).toEqual([
    ['NAME|STATUS|AGE', 'db-0|Running|3d'],
    ['NAME|TYPE|PORT(S)', 'db|ClusterIP|5432/TCP'],
    ['NAME|READY|AGE', 'db|1/1|3d'],
  ])
  expect(headed(text).map(({ titles }) => titles)).toEqual([['Pods'], ['Services'], []])
})

test('the same headings below another title start another table', () => {
  const text = 'Site a:\nNode  State\nn1    up\n\nSite b:\nNode  State\nn2    down'
  expect(headed(text).map(({ titles, rows }) => [titles, rows.length])).toEqual([
    [['Site a'], 1],
    [['Site b'], 1],
  ])
})

test('a title that has the named heading as a word is not the headings', () => {
  const text = 'OSPF Process ID BLU VRF BLU\nInterface    ID     State\nVlan10       1      DR'
  expect(tables(text, ['ID'])).toEqual([['Interface|ID|State', 'Vlan10|1|DR']])
})

test('half of a heading is no column', () => {
  const text = 'Port   Admin State   Speed\nha1    admin down    0'
  expect(tables(text, ['State'])).toEqual([['Port|Admin State|Speed', 'ha1|admin down|0']])
})

test('named headings split a line that has no rows', () => {
  expect(tables('  UNIT LOAD ACTIVE SUB DESCRIPTION\n0 loaded units listed.', ['ACTIVE'])).toEqual([
    ['UNIT LOAD|ACTIVE|SUB DESCRIPTION'],
  ])
})

test.for(['error: unknown column STATUS', 'The STATUS is not known', 'STATUS: none   AGE: none'])(
  '"%s" is not a table without rows',
  text => {
    expect(tables(text, ['STATUS'])).toEqual([])
  },
)
