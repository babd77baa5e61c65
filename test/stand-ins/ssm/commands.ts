// The commands of `onprem-console`. What they print follows transcripts of the real ones.
import { randomBytes } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import { choice } from './choices.ts'
import type { Cluster } from './cluster.ts'
import { type Database, position } from './database.ts'
import { onDisk } from './disk.ts'
import { settings } from './settings.ts'
import type { Terminal } from './terminal.ts'

const keys = onDisk('/var/lib/ssm/ha-keys')
const destroyed = onDisk('/var/lib/ssm/ha-destroyed')

type Command = (terminal: Terminal) => Promise<void>

const unixDate = (time: Date): string => {
  const [, weekday, day, month, year, clock] = /^(\w+), (\d+) (\w+) (\d+) (\S+)/.exec(time.toUTCString()) ?? []
  return `${weekday} ${month} ${day?.replace(/^0/, ' ')} ${clock} ${year}`
}

let lastTime = new Date()
/** Each command runs in a login of its own, and shows when the one before it was. */
export function lastLogin(): string {
  const [weekday, month, day, clock, year] = unixDate(lastTime).split(/\s+/)
  lastTime = new Date()
  return `Last login: ${weekday} ${month} ${day?.padStart(2)} ${clock} UTC ${year} on pts/0`
}

export function haCommands(cluster: Cluster, database: Database): Record<string, Command> {
  const privileged =
    (command: Command): Command =>
    async terminal => {
      if (!(await terminal.sudo())) return
      terminal.print(`${lastLogin()}\n`)
      await command(terminal)
    }

  const status: Command = async terminal => {
    const running = cluster.enabled && cluster.state !== 'stopped'
    terminal.print(running ? pacemaker() : 'Error: cluster is not currently running on this node\n')
    terminal.print(`${lastLogin()}\n`)
    if (!cluster.enabled) return terminal.print('HA is not enabled.\n')
    terminal.print(`=====\nDatabase Replication Status:\n=====\n${running ? replication() : choice.databaseStopped}\n`)
  }

  const start: Command = async terminal => {
    terminal.print('Starting Cluster (corosync)...\n')
    const started = cluster.start()
    terminal.print('Starting Cluster (pacemaker)...\n')
    await started
  }

  const stop: Command = async terminal => {
    terminal.print('Stopping Cluster (pacemaker)...\n')
    await cluster.stop()
    terminal.print('\nStopping Cluster (corosync)...\n')
  }

  const tearDown: Command = async terminal => {
    terminal.print(`
WARNING: You are about to destroy the HA cluster configuration
and convert this service node into stand-alone mode without a cluster.

This script operates on the local service node and will not
affect the remote service node.

`)
    const answer = await terminal.ask("Destroy HA cluster and convert to stand-alone? Enter 'yes' to continue: ")
    if (answer !== 'yes') return
    terminal.print(`Adjusting firewall...
success
success
The interface is under control of NetworkManager, setting zone to default.
success
success
Destroying HA cluster...

Stopping Cluster (pacemaker)...
`)
    const done = cluster.tearDown()
    terminal.print(`Stopping Cluster (corosync)...
Shutting down pacemaker/corosync services...
Killing any remaining services...
Removing all cluster configuration files...
Disabling HA services...
Removed symlink /etc/systemd/system/multi-user.target.wants/pcsd.service.
Stopping SSH tunnel...
Removed symlink /etc/systemd/system/multi-user.target.wants/tunha.service.
Cleaning up...
atlantis_default
Enabling SSMS stand-alone mode...
Created symlink from /etc/systemd/system/multi-user.target.wants/satellite.service to /etc/systemd/system/satellite.service.
Deleting SSH tunnel user...
`)
    await done
    writeFileSync(destroyed, '')
    terminal.print('\nHA cluster has been destroyed.  SSMS is now in stand-alone mode.\n')
  }

  const generateKeys: Command = async terminal => {
    writeFileSync(keys, randomBytes(32).toString('base64'), { mode: 0o600 })
    terminal.print('Generating SSH keys for the HA tunnel...\nDone.\n')
  }

  const provisionStandby: Command = async terminal => {
    if (cluster.enabled) return terminal.print('Error: HA is already enabled on this node.\n')
    if (existsSync(destroyed))
      return terminal.print('Error: this node was part of an HA cluster and cannot be reused.\n')
    await cluster.provision()
    terminal.print('This node is provisioned as standby.  Run ha_deploy on the primary node.\n')
  }

  const deploy: Command = async terminal => {
    if (cluster.enabled) return terminal.print('Error: HA is already enabled on this node.\n')
    if (!existsSync(keys)) return terminal.print('Error: no keys found.  Run ha_generatekeys first.\n')
    terminal.print(`Contacting standby node ${settings.peer.public}...\n`)
    const done = await cluster.deploy()
    terminal.print(done ? 'HA cluster has been deployed.\n' : 'Error: the standby node is not provisioned.\n')
  }

  const commands: Record<string, Command> = {
    ha_generatekeys: privileged(generateKeys),
    ha_provision_standby: privileged(provisionStandby),
    ha_deploy: privileged(deploy),
    ha_cluster_start: privileged(start),
    ha_cluster_stop: privileged(stop),
    ha_status: privileged(status),
    ha_teardown: privileged(tearDown),
    version: privileged(async terminal =>
      terminal.print(`On-Prem version (current): ${choice.version}\nOn-Prem version (ISO): ${choice.version}\n`),
    ),
  }
  commands.help = async terminal => terminal.print(`${[...Object.keys(commands), 'exit'].toSorted().join('\n')}\n`)
  return commands

  /** What `pcs status --full` says, of pcs 0.9 and pacemaker 1.1. */
  function pacemaker(): string {
    const names = ['primary-node', 'secondary-node']
    const { me, peer } = settings
    const online = names.filter(name => name === me.name || cluster.peerIsMember)
    const offline = names.filter(name => !online.includes(name))
    const active = cluster.sender ? me.name : cluster.peer?.state === 'active' && cluster.peerIsMember ? peer.name : ''
    const where = active ? `Started ${active}` : 'Stopped'
    const quorum = cluster.state === 'pending' ? 'WITHOUT quorum' : 'with quorum'
    const failed = new Date((database.row('cluster', 'failed action')?.time as string | undefined) ?? Date.now())
    return `Cluster name: ${choice.clusterName}
Stack: corosync
Current DC: ${online[0]} (version 1.1.18-11.el7_5.3-2b07d5c5a9) - partition ${quorum}
Last updated: ${unixDate(new Date())}
Last change: ${unixDate(failed)} by root via cibadmin on primary-node

2 nodes configured
5 resources configured

Online: [ ${online.join(' ')} ]
${offline.length > 0 ? `OFFLINE: [ ${offline.join(' ')} ]\n` : ''}
Full list of resources:

 Clone Set: db-clone [db]
     Started: [ ${online.join(' ')} ]
 Resource Group: ssm
     vip\t(ocf::heartbeat:IPaddr2):\t${where}
     satellite\t(systemd:satellite):\t${where}
     sshtunha\t(systemd:sshtunha):\t${where}

Failed Actions:
* db_monitor_20000 on secondary-node 'not running' (7): call=60, status=complete, exitreason='',
    last-rc-change='${unixDate(failed)}', queued=0ms, exec=8ms

PCSD Status:
  ${me.name}: Online
  ${peer.name}: ${cluster.peerAnswers ? 'Online' : 'Offline'}

Daemon Status:
  corosync: active/enabled
  pacemaker: active/enabled
  pcsd: active/enabled
`
  }

  function replication(): string {
    if (cluster.databaseFailed || cluster.state === 'pending') return choice.databaseStopped
    const { peer } = settings
    const role = cluster.sender ? 'master - Replicating to' : 'slave - Replicating from'
    const standby = cluster.sender?.standby
    const columns = ['client_addr', 'backend_start', 'state', 'write_lag', 'flush_lag', 'replay_lag']
    const lag = standby ? database.lsn - standby.flushed : 0
    const shown = String(Math.max(0, cluster.sender?.synced ? 0 : lag))
    const since = standby?.since.toISOString().replace('T', ' ').replace('Z', '000+00') ?? ''
    const rows = standby ? [[standby.address, since, standby.state, shown, shown, shown]] : []
    const replayed = database.replayed === undefined ? '' : position(database.replayed)
    return `Database is currently the replication ${role} ${peer.name} (${peer.public})

Replication to slave:
${table(columns, rows)}
Replication from master:
${table(['pg_last_xlog_replay_location'], [[replayed]])}`
  }
}

/** As psql prints it: heads in the middle, figures at the right. */
function table(heads: string[], rows: string[][]): string {
  const widths = heads.map((head, column) => Math.max(head.length, ...rows.map(row => row[column]?.length ?? 0)))
  const middle = (text: string, width: number): string =>
    text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width)
  const cell = (text: string, width: number): string => (/^\d+$/.test(text) ? text.padStart(width) : text.padEnd(width))
  const line = (texts: string[], form: typeof cell): string =>
    ` ${texts.map((text, column) => form(text, widths[column] ?? 0)).join(' | ')}`
  const lines = [line(heads, middle), widths.map(width => '-'.repeat(width + 2)).join('+')]
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`
  return [...lines, ...rows.map(row => line(row, cell).trimEnd()), count, ''].join('\n')
}
