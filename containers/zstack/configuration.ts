// Generates what each node of the twin reads at boot: the product's configuration file, and the node's own settings.
import { createHash } from 'node:crypto'
import type { Lab } from '../twin.ts'
import { managementVm, nodesOf, storageServer } from './nodes.ts'

/** The disks of business VMs, on every node. */
export const primaryStorage = '/opt/smp/ps/'

/** The configuration from the manual, with the product's minimum sizes. */
export function clusterConfiguration(lab: Lab): string {
  const { address } = lab
  const nodes = nodesOf(lab).map(name => ({ name, address: address(name, 'storage') }))
  const configuration = {
    Node: nodes.map(({ name, address }) => `${address} ${name}`),
    MemorySizeInGB: 8,
    CPU: 4,
    Type: 'FileConf',
    MonAddrs: null,
    ChronyServers: nodes.slice(0, 1).map(({ address }) => address),
    PoolName: '',
    // The shared volume is mounted there.
    ImageFolder: '/opt/smp/mngt/',
    DNS: [address('gateway')],
    Network: [
      {
        Bridge: 'br_eth0',
        MacAddress: '02:98:54:4b:a5:c0',
        Ipaddr: address(managementVm),
        Netmask: '255.255.255.0',
        Gateway: address('gateway'),
        IsMgmt: true,
        IsDefRoute: true,
      },
    ],
    ConsoleProxyOverriddenIP: '',
    AllowResetRootPassword: false,
  }
  return `${JSON.stringify(configuration, undefined, 2)}\n`
}

export function nodeConf(name: string, lab: Lab): string {
  const { address, password } = lab
  return [
    `NODE=${name}`,
    `ADDRESS=${address(name, 'storage')}`,
    `STORAGE=${address(storageServer, 'storage')}`,
    `MANAGEMENT=${address(name, 'management')}`,
    // The hosts that the administrator has added to the platform.
    `HOSTS=${nodesOf(lab)
      .map(node => address(node, 'management'))
      .join(' ')}`,
    // Names must resolve before the cluster exists.
    `MACHINES=${nodesOf(lab)
      .map(node => `${node}@${address(node, 'storage')}`)
      .join(' ')}`,
    'BRIDGE=br_eth0',
    'PREFIX=24',
    `GATEWAY=${address('gateway')}`,
    `STORAGE_GATEWAY=${address('gateway', 'storage')}`,
    // The HA suite's installer needs the same password on all nodes.
    `ROOT_PASSWORD=${password}`,
    // The API accepts passwords in this form, and the platform stores them so.
    `ADMIN_PASSWORD_SHA512=${createHash('sha512').update(password).digest('hex')}`,
    '',
  ].join('\n')
}
