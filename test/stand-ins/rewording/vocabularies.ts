// For each simulator, the texts that a later version might word differently. All other words here are invented.

export interface Vocabulary {
  /** the product's name, and others for it */
  names: [string, ...string[]]
  /** headings and labels, each with other words for the same */
  labels: Record<string, string[]>
  /** states and roles, each with other words for the same */
  states: Record<string, string[]>
  /** whole messages, each with other ways to say the same */
  sentences: Record<string, string[]>
  /** a line of the console, and a new line that could follow it */
  addedAfter: [RegExp, string][]
}

export const vocabularies = {
  ssm: {
    names: ['Smart Software Manager On-Prem', 'Cisco License On-Prem', 'SSM On-Prem 9'],
    labels: {
      'Database Replication Status': ['Replication Status', 'Database Status'],
      'PCSD Status': ['Node Status'],
      'Daemon Status': ['Service Status'],
      'Replication to slave': ['Replication to standby', 'Outgoing replication'],
      'Replication from master': ['Replication from primary', 'Incoming replication'],
      'Connection status': ['Link status', 'Status'],
      'Active Server': ['Primary Server', 'Active Node'],
      'Standby Server': ['Secondary Server', 'Standby Node'],
      'Physical Memory': ['Installed Memory'],
      'Current Version': ['Software Version'],
      'Account Status': ['State'],
      'Support Center': ['Help Center'],
      Heartbeat: ['Cluster Link'],
      VIP: ['Virtual IP'],
    },
    states: {
      'replication master': ['replication primary', 'replication source'],
      'replication slave': ['replication standby', 'replication replica'],
      streaming: ['replicating'],
      Online: ['Up', 'Reachable'],
      Offline: ['Down', 'Unreachable'],
      Normal: ['Healthy'],
      Degraded: ['Impaired'],
      Connected: ['Established'],
      Disconnected: ['Lost'],
    },
    sentences: {
      'The status of the high availability cluster is normal.': ['Both nodes are working as expected.'],
      'The cluster is degraded One of the cluster nodes is offline': [
        'The cluster is degraded. One of the cluster nodes is offline.',
        'One node cannot be reached.',
      ],
      'service not currently running': ['is stopped'],
      'Stopping Cluster': ['Shutting down cluster'],
      'Starting Cluster': ['Bringing up cluster'],
    },
    addedAfter: [
      [/^Stack: corosync$/, 'Fencing: disabled'],
      [/^ {2}pcsd: .*$/, '  chronyd: active/enabled'],
      [/^Database is currently .*$/, 'Timeline: 1'],
      [/^Stopping Cluster \(corosync\).*$/, 'Done.'],
      [/^ {2}Version: 1\.0$/, '  Export status: NOT RESTRICTED'],
    ],
  },
  zstack: {
    names: ['ZStack', 'ZStack Cloud', 'ZSphere'],
    labels: {
      'MN-VM Running On': ['Management VM Host', 'MN VM Location'],
      'Last MN-VM Start Record': ['Last Start'],
      'HA Services Running On': ['HA Service Nodes'],
      'Consul Members': ['Cluster Members'],
      'Checking Host I/O': ['Storage Check'],
      'Management Node IP': ['Management Address'],
      启用状态: ['管理状态'],
      就绪状态: ['连接状态'],
      物理机IP: ['主机IP'],
      创建日期: ['创建时间'],
    },
    states: {
      running: ['active', 'up'],
      alive: ['healthy'],
      failed: ['unreachable'],
      'done.': ['ok', 'passed.'],
      已连接: ['在线'],
      失联: ['离线'],
      运行中: ['已启动'],
    },
    sentences: {
      'config file check pass': ['The configuration is valid'],
      'shutdown cluster finished': ['The cluster has stopped'],
      'output config json file to': ['Wrote the configuration to'],
      'Migrate from': ['Moving the VM from'],
    },
    addedAfter: [
      [/^>>>Last MN-VM Start Record$/, 'Kept for 30 days'],
      [/^done\.$/, 'Elapsed: 0.4 s'],
      [/^Migration: \[100 %\]$/, 'Downtime: 40 ms'],
      [/^App Version: .*$/, 'Go Version: 1.21'],
    ],
  },
  expressway: {
    names: ['Expressway-C', 'Expressway Core', 'Webex Edge Gateway'],
    labels: {
      Address: ['IPAddress', 'Host'],
      Status: ['Connection', 'Reachability'],
      Severity: ['Priority'],
      ID: ['Code'],
      'First raised': ['Since'],
      'Configuration primary': ['Configuration source'],
      'Last synchronization result': ['Last result'],
    },
    states: {
      Active: ['Connected', 'Up'],
      Failed: ['Unreachable', 'Down'],
      'This system': ['Local peer'],
      SUCCEEDED: ['COMPLETED'],
      Lowered: ['Cleared'],
    },
    sentences: {
      'There are no alarms': ['Nothing to report', 'No alarms have been raised.'],
      'No match on address expression': ['Nothing matches'],
    },
    addedAfter: [
      [/^ {7}Port: 1719$/, '       Transport: "UDP"'],
      [/^ {7}Severity: .*$/, '       Category: "Platform"'],
      [/^ {4}TimeZone: .*$/, '    Edition: "Standard"'],
    ],
  },
} satisfies Record<string, Vocabulary>

export type Product = keyof typeof vocabularies
