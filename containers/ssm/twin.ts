// The twin (simulated cluster) of SSM On-Prem 8 HA: two servers and a client. Scenarios that need them also get Cisco
// Software Central and licensed products.
import { join } from 'node:path'
import { ownDiskNeeds } from '../../harness/engine/disks/programs.ts'
import type { ContainerNeeds } from '../../harness/engine/engine.ts'
import type { SsmTarget } from '../../harness/systems/ssm/target.ts'
import { dataDiskFiles, lackingOwnDisk } from '../own-disk.ts'
import { systemdNeeds } from '../systemd.ts'
import type { Lab, LabFile, SmallMachine, Twin } from '../twin.ts'
import { clocks } from './clocks.ts'
import { certifiedNames, clusterConf, nodeConf, productConf } from './configuration.ts'
import { variants, nodeNames } from './variants.ts'
import { forming, guiPort } from './forming.ts'
import { fqdn, products } from './surroundings.ts'
import { upgradeOf } from './upgrade.ts'

/** The database's directory on a server. It has its own disk, which the database user can write to. */
const databaseDisk = { path: '/var/lib/postgresql/15', user: 'postgres', largestGiB: 1 }

const serverNeeds = {
  ...systemdNeeds,
  // Corosync keeps its IPC ring buffers in shared memory.
  shmMiB: 256,
} as const satisfies ContainerNeeds

export const ssm: Twin = {
  name: 'ssm-twin',
  system: 'ssm',
  folder: import.meta.dirname,
  demonstrations: variants,
  extras: ['surroundings', 'database-disk'],
  uses: { processors: 2, memoryMiB: 2000 },
  certified: certifiedNames,
  forming,
  node(lab, name) {
    const disk = hasDisk(lab)
    return {
      name,
      networks: ['public', 'heartbeat'],
      needs: { ...serverNeeds, deviceRules: disk ? ownDiskNeeds.deviceRules : [] },
      files: [...serverFiles(lab, name), ...(disk ? dataDiskFiles([databaseDisk.path]) : [])],
    }
  },
  around: lab => [
    client(),
    ...(isSurrounded(lab) ? [central(), ...products.map(product => productMachine(lab, product))] : []),
  ],
  /** Stops both servers gracefully and at the same time, so that neither triggers a failover. */
  async rest(lab) {
    const onBoth = (...command: string[]) => Promise.all(nodeNames.map(node => lab.execute(node, command)))
    await onBoth('systemctl', 'stop', 'pacemaker.service')
    await onBoth('systemctl', 'stop', 'corosync.service')
    // Delete the logs of the cluster's setup, which belong to no run.
    await onBoth('sh', '-c', 'rm -rf /var/log/journal/* /var/log/pacemaker/*')
  },
  lacking: async lab => (hasDisk(lab) ? lackingOwnDisk(lab, nodeNames, databaseDisk.path) : new Map()),
  target,
  describe,
}

/** The files that configure a container as this server; node/usr/lib/ssm/boot reads them. */
function serverFiles(lab: Lab, name: string): LabFile[] {
  return [
    { path: '/etc/ssm/cluster.conf', content: clusterConf(name, lab), mode: 0o644 },
    ...loginFiles,
    { path: '/etc/ssm/tls/ca.crt', from: 'ca.crt', mode: 0o644 },
    { path: '/etc/ssm/tls/licensing-ca.crt', from: 'licensing-ca.crt', mode: 0o644 },
    { path: '/etc/ssm/tls/server.crt', from: 'server.crt', mode: 0o644 },
    { path: '/etc/ssm/tls/server.key', from: 'server.key', mode: 0o640 },
  ]
}

const loginFiles: LabFile[] = [
  { path: '/etc/ssm/authorized_keys', from: 'id.pub', mode: 0o644 },
  { path: '/etc/ssm/ssh_host_key', from: 'host-key', mode: 0o600 },
]

/**
 * A machine outside the cluster. It has no systemd, and runs only its service and sshd; see
 * around/usr/lib/haywire/around.
 */
function around(name: string, role: 'client' | 'central' | 'product', conf: string, files: LabFile[]): SmallMachine {
  return {
    name,
    network: 'public',
    command: ['/usr/lib/haywire/around', role],
    files: [{ path: '/etc/ssm/cluster.conf', content: conf, mode: 0o644 }, ...files],
    ready: 'serving on port',
  }
}

/** The client machine. It needs raw sockets to probe ARP and capture packets on the clients' network. */
function client(): SmallMachine {
  const machine = around('client', 'client', nodeConf('client'), loginFiles)
  return { ...machine, capabilities: ['NET_ADMIN', 'NET_RAW'], ready: 'Server listening' }
}

function central(): SmallMachine {
  return around('software-central', 'central', nodeConf('software-central'), [
    ...loginFiles,
    { path: '/etc/central/tls/server.crt', from: 'central.crt', mode: 0o644 },
    { path: '/etc/central/tls/server.key', from: 'central.key', mode: 0o600 },
    { path: '/etc/central/tls/ca.crt', from: 'licensing-ca.crt', mode: 0o644 },
    { path: '/etc/central/tls/ca.key', from: 'licensing-ca.key', mode: 0o600 },
  ])
}

function productMachine(lab: Lab, product: (typeof products)[number]): SmallMachine {
  return around(product.name, 'product', productConf(product, lab), [
    ...loginFiles,
    { path: '/etc/ssm/tls/licensing-ca.crt', from: 'licensing-ca.crt', mode: 0o644 },
    { path: '/etc/ssm/tls/server.crt', from: 'server.crt', mode: 0o644 },
    { path: '/etc/ssm/tls/server.key', from: 'server.key', mode: 0o600 },
  ])
}

function target(lab: Lab): SsmTarget {
  const { name, dir, address, ssh, wants } = lab
  const vip = address('VIP')
  return {
    name,
    system: 'ssm',
    twin: true,
    nodes: nodeNames.map(node => ({
      name: node,
      addresses: { public: address(node), heartbeat: address(node, 'heartbeat') },
      ssh: ssh(node, 'admin'),
      console: { prompt: '>>' },
      root: ssh(node, 'root'),
    })),
    vip,
    gui: {
      url: `https://${vip}:${guiPort}`,
      username: 'admin',
      password: `file:${join(dir, 'password')}`,
      ca: `file:${join(dir, 'ca.crt')}`,
    },
    client: { ssh: ssh('client', 'root'), address: address('client') },
    ...(isSurrounded(lab) ? { surroundings: surroundings(lab) } : {}),
    ...(wants('database-disk') ? { databaseDisk } : {}),
    ...(hasDisk(lab) ? { dataDirectories: [databaseDisk.path] } : {}),
    clocks,
    upgrade: upgradeOf(lab),
    capabilities: { nft: true, iptables: false, recorder: true, sql: true },
    bounds: {},
    workload: { prefix: 'hw', perSecond: 10, cleanUp: 'keep' },
  }
}

/** The disk slows the start down, so only scenarios that break it or cut its power get one. */
function hasDisk({ wants }: Lab): boolean {
  return ['database-disk', 'data-disks', 'power'].some(wants)
}

/** A twin starts without accounts, so only its simulated products can put licences in use. */
function isSurrounded({ wants }: Lab): boolean {
  return wants('surroundings') || wants('licences-in-use')
}

function surroundings({ dir, address, ssh }: Lab): NonNullable<SsmTarget['surroundings']> {
  return {
    fqdn,
    licensingCa: `file:${join(dir, 'licensing-ca.crt')}`,
    central: { address: address('software-central'), ssh: ssh('software-central', 'root') },
    products: products.map(({ name, kind, licences }) => ({
      name,
      kind,
      licences,
      ssh: ssh(name, 'admin'),
      url: `https://${address(name)}`,
    })),
  }
}

function describe(
  { nodes, gui, surroundings }: SsmTarget,
  { key, password, root }: { key: string; password: string; root: boolean },
): string[] {
  return [
    `GUI      ${gui.url}   user ${gui.username}, password ${password}`,
    ...nodes.map(
      ({ name, addresses }) =>
        `console  ssh -i ${key} admin@${addresses.public}   # ${name}; heartbeat ${addresses.heartbeat}` +
        (root ? '; root@… is a shell' : ''),
    ),
    ...(surroundings
      ? [
          `Central  ssh -i ${key} root@${surroundings.central.address}   # Cisco Software Central; \`central help\``,
          ...surroundings.products.map(
            ({ name, ssh, url }) => `product  ${url}   ssh -i ${key} ${ssh.user}@${ssh.host}   # ${name}`,
          ),
        ]
      : []),
  ]
}
