// The twin of ZStack's management-node HA: nodes with Consul, a shared volume, and a management VM on one node.
import { join } from 'node:path'
import { weights } from '../../harness/engine/share.ts'
import type { ZstackTarget } from '../../harness/systems/zstack/target.ts'
import { bmcTlsScript } from '../bmc/bmc.ts'
import { systemdNeeds } from '../systemd.ts'
import type { Lab, TwinNode, SmallMachine, Twin } from '../twin.ts'
import { bmcPowers, bmcsOf, certifiedBmcs, describeBmcs, lackingBmcs } from './bmc.ts'
import { clusterConfiguration, nodeConf, primaryStorage } from './configuration.ts'
import { apiPort, forming } from './forming.ts'
import { variants, managementVm, nodesOf, storageServer } from './nodes.ts'
import { suiteFile, upgradeOf } from './upgrade.ts'

const uiPort = 5000
/** /dev/net/tun, for the VM's network card (the kernel's devices.txt). */
const tunDevice = 'c 10:200 rwm'
/** The shared volume is mounted through /dev/fuse. */
const fuseDevice = 'c 10:229 rwm'

const storage: SmallMachine = {
  name: storageServer,
  network: 'storage',
  command: ['/usr/lib/haywire/storage'],
  files: [],
  ready: 'serves',
}

export const zstack: Twin = {
  name: 'zstack-twin',
  system: 'zstack',
  folder: import.meta.dirname,
  demonstrations: variants,
  extras: [],
  uses: { processors: 2, memoryMiB: 3000 },
  powers: bmcPowers,
  certified: certifiedBmcs,
  tlsScript: bmcTlsScript,
  node: (lab, name) => ({
    name,
    networks: ['management', 'storage', 'data'],
    needs: {
      ...systemdNeeds,
      // The emulated VM needs a third of a CPU under load; an ordinary container gets a fifth beside a busy harness.
      cpuWeight: weights.harness,
      deviceRules: [tunDevice, fuseDevice],
      volumes: { 'share-ps': primaryStorage },
    },
    files: filesOf(lab, name),
  }),
  around: lab => [storage, ...bmcsOf(lab)],
  lacking: lackingBmcs,
  forming,
  target,
  describe: describeTarget,
}

/** See node/usr/lib/haywire/boot. */
function filesOf(lab: Lab, name: string): TwinNode['files'] {
  return [
    { path: '/etc/zstack/config.json', content: clusterConfiguration(lab), mode: 0o644 },
    { path: '/etc/zstack/node.conf', content: nodeConf(name, lab), mode: 0o600 },
    { path: '/etc/zstack/authorized_keys', from: 'id.pub', mode: 0o644 },
    { path: '/etc/zstack/host_key', from: 'host-key', mode: 0o600 },
    // `zsha start` and `zsha stop` need root on each node to log in to all the others.
    { path: '/etc/zstack/cluster_key', from: 'id', mode: 0o600 },
  ]
}

function target(lab: Lab): ZstackTarget {
  const { name, dir, address, ssh } = lab
  const vm = address(managementVm, 'management')
  return {
    name,
    system: 'zstack',
    twin: true,
    nodes: nodesOf(lab).map(node => ({
      name: node,
      addresses: {
        management: address(node, 'management'),
        storage: address(node, 'storage'),
        data: address(node, 'data'),
      },
      ssh: ssh(node, 'root'),
      console: { prompt: '#' },
      root: ssh(node, 'root'),
    })),
    managementVm: {
      address: vm,
      ui: `http://${vm}:${uiPort}`,
      api: `http://${vm}:${apiPort}`,
      username: 'admin',
      password: `file:${join(dir, 'password')}`,
      ssh: ssh(managementVm, 'root'),
    },
    businessVms: 'all',
    suite: { file: suiteFile, password: `file:${join(dir, 'password')}` },
    upgrade: upgradeOf(lab),
    capabilities: { nft: true, iptables: true, recorder: true, sql: false },
    bounds: {},
    // The management VM has memory for about 7,000 zones, and a suite creates more than twice as many.
    workload: { prefix: 'hw', perSecond: 5, cleanUp: 'remove' },
  }
}

function describeTarget(target: ZstackTarget, { key, password }: { key: string; password: string }): string[] {
  const { nodes, managementVm } = target
  return [
    `web UI   ${managementVm.ui}   user ${managementVm.username}, password ${password}`,
    `API      ${managementVm.api}/zstack/v1`,
    ...nodes.map(({ name, ssh }) => `console  ssh -i ${key} root@${ssh?.host}   # ${name}: zsha status`),
    ...describeBmcs(target),
  ]
}
