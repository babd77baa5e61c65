// The cluster that start.ts builds and that its machines know: names, addresses, passwords.

// Addresses as in the manual's chapters 1.2.2 (storage) and 1.2.3 (management).
export const nodes = [
  { name: 'nfs-1', management: '172.20.198.3', storage: '192.168.93.3', host: '物理机A' },
  { name: 'nfs-2', management: '172.20.198.4', storage: '192.168.93.4', host: '物理机B' },
  { name: 'nfs-3', management: '172.20.198.5', storage: '192.168.93.5', host: '物理机C' },
]

export const managementVm = { domain: 'ZStack Management Node VM', address: '172.20.198.10', mac: '02:98:54:4b:a5:c0' }

// With `start --subnets`, as in chapter 1.2.6.2. All three subnets share the management network's switch.
export const subnets = ['172.20.198', '172.20.200', '172.20.210']
export const perNode = (last: string) => nodes.map(({ name }, i) => `${subnets[i]}.${last}@${name}`).join(', ')

/** The value for this node, if the text has one for each node. */
export function valueFor(node: string, text: string): string {
  return new RegExp(`([\\d.]+)@${node}`).exec(text)?.[1] ?? text
}

// This side of the lab: the operator's machine, and the server of the shared storage.
export const operator = '172.20.198.1'
export const storageServer = { host: '192.168.93.1', port: 2049 }

// What outlasts the loss of any machine lies on shared storage. All machines of a lab share /dev.
export const shared = '/dev/shm/zstack'

/** On CentOS 7. The VMs of this cluster are processes of that name that only wait. */
export const emulator = '/usr/libexec/qemu-kvm'

export const passwords = { node: 'zs-Root-2018', vm: 'zs-Vm-2018', admin: 'zs-Admin-2018' }

// The configuration of the HA suite, with the keys of the manual's chapter 1.2.6.2.
export const configuration = {
  Node: nodes.map(node => `${node.storage} ${node.name}`),
  MemorySizeInGB: 8,
  CPU: 4,
  Type: 'FileConf',
  MonAddrs: null,
  ChronyServers: [nodes[0]!.storage],
  PoolName: '',
  ImageFolder: '/opt/smp/mngt/',
  DNS: [operator],
  Network: [
    {
      Bridge: 'br_bond1',
      MacAddress: managementVm.mac,
      Ipaddr: managementVm.address,
      Netmask: '255.255.255.0',
      Gateway: operator,
      IsMgmt: true,
      IsDefRoute: true,
    },
  ],
  ConsoleProxyOverriddenIP: '',
  AllowResetRootPassword: false,
}
export type Configuration = typeof configuration
