// The Expressway twin: a cluster of one to six peers, with DNS and NTP servers.
import { join } from 'node:path'
import type { ContainerNeeds } from '../../harness/engine/engine.ts'
import type { LimitValues } from '../../harness/history/history.ts'
import type { ExpresswayTarget } from '../../harness/systems/expressway/target.ts'
import { ownDiskFile, ownDiskNeeds } from '../../harness/engine/disks/programs.ts'
import { lackingOwnDisk } from '../own-disk.ts'
import type { Lab, Twin } from '../twin.ts'
import { certificatesFor, certified, installedOn, newerSoftware } from './installed.ts'
import { machineConf } from './configuration.ts'
import { forming } from './forming.ts'
import { nameServer, timeServer } from './name-and-time.ts'
import { addressesOf, clientsOf, variantOf, variants, domain, isScattered, peersOf } from './peers.ts'

/** A peer stores all its data here. */
const databaseDisk = { path: '/mnt/harddisk', user: 'root', largestGiB: 1 }

const usualNeeds = {
  // nft, and ping
  capabilities: ['NET_ADMIN', 'NET_RAW'],
  tmpfs: ['/run', '/tmp'],
  // The source ports for traffic between peers, from the product's port reference.
  sysctls: { 'net.ipv4.ip_local_port_range': '30000 35999' },
} as const satisfies ContainerNeeds

/** The real product's limits are minutes. A twin boots in seconds, and detects a lost peer after 4 to 7 s. */
function limitsWith(cycleS: number): LimitValues {
  const cycleMs = 1000 * cycleS
  return {
    alarmsMs: 10_000,
    copyMs: cycleMs + 5_000,
    outageMs: 15_000,
    convergenceMs: cycleMs + 15_000,
    repairMs: cycleMs + 15_000,
  }
}

export const expressway: Twin = {
  name: 'expressway-twin',
  system: 'expressway',
  folder: import.meta.dirname,
  demonstrations: variants,
  extras: ['database-disk'],
  uses: { processors: 1, memoryMiB: 1000 },
  certified,
  node: (lab, name) => ({
    name,
    networks: Object.keys(variantOf(lab).networks),
    needs: lab.wants('database-disk')
      ? { ...usualNeeds, ...ownDiskNeeds, capabilities: [...usualNeeds.capabilities, ...ownDiskNeeds.capabilities] }
      : usualNeeds,
    files: [
      { path: '/etc/expressway/machine.conf', content: machineConf(lab, name), mode: 0o600 },
      { path: '/etc/expressway/authorized_keys', from: 'id.pub', mode: 0o644 },
      { path: '/etc/expressway/ssh_host_key', from: 'host-key', mode: 0o600 },
      ...installedOn(name),
      ...(lab.wants('database-disk') ? [ownDiskFile] : []),
    ],
  }),
  around: lab => [nameServer(lab), timeServer()],
  forming,
  lacking: async lab => (lab.wants('database-disk') ? lackingOwnDisk(lab, peersOf(lab), databaseDisk.path) : new Map()),
  target,
  describe: (described, { key, password, root }) =>
    described.nodes.flatMap(({ name, addresses }) => [
      `pages    https://${addresses.public}   user admin, password ${password}   # ${name}`,
      `console  ssh -i ${key} admin@${addresses.public}   # ${name}${root ? '; root@… is a shell' : ''}`,
    ]),
}

function target(lab: Lab): ExpresswayTarget {
  const { name, dir, ssh } = lab
  const { platform, cycleS, unfit, endpointsBy: transport = 'tcp' } = variantOf(lab)
  return {
    name,
    system: 'expressway',
    twin: true,
    nodes: peersOf(lab).map(node => ({
      name: node,
      addresses: addressesOf(node, lab),
      ssh: ssh(node, 'admin'),
      console: { prompt: 'OK' },
      root: ssh(node, 'root'),
    })),
    web: {
      port: 443,
      username: 'admin',
      password: `file:${join(dir, 'password')}`,
      ca: `file:${join(dir, 'ca.crt')}`,
      domain,
    },
    sip: { domain, prefix: 'hw', port: 5060, transport, network: clientsOf(lab) },
    certificates: Object.fromEntries(peersOf(lab).map(peer => [peer, certificatesFor(peer, lab)])),
    upgrade: newerSoftware(lab),
    capabilities: { nft: true, iptables: false, recorder: true, sql: false },
    // A peer has its own init instead of systemd.
    quotas: false,
    bounds: limitsWith(cycleS),
    ...(lab.wants('database-disk') ? { databaseDisk } : {}),
    ...(isScattered(lab) ? { alone: true } : {}),
    ...(platform === 'Small' ? { small: true } : {}),
    ...(unfit ? { unfit } : {}),
    workload: { prefix: 'hw', perSecond: 1, cleanUp: 'remove' },
  }
}
