// What the cloud has after its first start: the hosts and settings of the manual's pictures, and some business VMs.
import { createHash } from 'node:crypto'
import { managementVm, nodes, operator, passwords } from './cluster.ts'
import type { Database, Row } from './database.ts'
import { uuid } from './uuid.ts'

export const admin = '36c27e8ff05c4780bf6d2fa65700f22e' // AccountConstant.java
/** The same at every start, for it is made of the address (Platform.java). */
export const managementNode = versionThree(managementVm.address)
export const hash = (password: string) => createHash('sha512').update(password).digest('hex')

const born = Date.parse('2017-07-28T15:58:52+08:00')

export function seed(database: Database) {
  let minutes = 0
  const add = (table: string, columns: Record<string, unknown>) => {
    const createDate = born + 71_000 * minutes++
    return database.save(table, { uuid: uuid(), createDate, lastOpDate: createDate, ...columns } as Row).uuid
  }
  database.save('accounts', { uuid: admin, name: 'admin', type: 'SystemAdmin', createDate: born, lastOpDate: born })
  database.save('passwords', { uuid: admin, hash: hash(passwords.admin) })
  const zoneUuid = add('zones', { name: 'ZONE-1', state: 'Enabled', type: 'zstack' })
  const clusterUuid = add('clusters', {
    name: 'Cluster-1',
    zoneUuid,
    state: 'Enabled',
    type: 'zstack',
    hypervisorType: 'KVM',
  })
  const hosts = nodes.map(node =>
    add('hosts', {
      name: node.host,
      managementIp: node.management,
      zoneUuid,
      clusterUuid,
      hypervisorType: 'KVM',
      state: 'Enabled',
      status: 'Connecting',
      sshPort: 22,
      username: 'root',
      cpuNum: 40,
      cpuSockets: 2,
      totalCpuCapacity: 400,
      availableCpuCapacity: 380,
      totalMemoryCapacity: 135e9,
      availableMemoryCapacity: 12e10,
    }),
  )
  const storage = { url: `${operator}:/share/ps`, type: 'NFS', state: 'Enabled', status: 'Connected' }
  const primaryStorageUuid = add('primary-storage', { name: 'PS-1', ...storage, attachedClusterUuids: [clusterUuid] })
  add('backup-storage', { name: 'BS-1', ...storage, url: `${operator}:/share/bs`, type: 'ImageStoreBackupStorage' })
  const l2NetworkUuid = add('l2-networks', {
    name: 'L2-data',
    zoneUuid,
    physicalInterface: 'bond2',
    type: 'L2NoVlanNetwork',
  })
  const l3 = add('l3-networks', {
    name: 'L3-private',
    zoneUuid,
    l2NetworkUuid,
    type: 'L3BasicNetwork',
    state: 'Enabled',
    category: 'Private',
    system: false,
  })
  const imageUuid = add('images', {
    name: 'CentOS-7.4',
    state: 'Enabled',
    status: 'Ready',
    mediaType: 'RootVolumeTemplate',
    format: 'qcow2',
    platform: 'Linux',
    system: false,
  })
  const offering = {
    state: 'Enabled',
    type: 'UserVm',
    cpuSpeed: 0,
    sortKey: 0,
    allocatorStrategy: 'LeastVmPreferredHostAllocatorStrategy',
  }
  const instanceOfferingUuid = add('instance-offerings', {
    name: '1C-1G',
    cpuNum: 1,
    memorySize: 1_073_741_824,
    ...offering,
  })
  const vm = (name: string, host: number | undefined, level?: string, type = 'UserVm') => {
    const vmUuid = add('vm-instances', {
      name,
      type,
      zoneUuid,
      clusterUuid,
      imageUuid,
      instanceOfferingUuid,
      defaultL3NetworkUuid: l3,
      platform: 'Linux',
      hypervisorType: 'KVM',
      cpuNum: 1,
      cpuSpeed: 0,
      memorySize: 1073741824,
      internalId: minutes,
      state: 'Stopped',
      lastHostUuid: hosts[host ?? 0],
    })
    const ip = `10.20.0.${100 + minutes}`
    database.change('vm-instances', vmUuid, {
      vmNics: [
        {
          uuid: uuid(),
          vmInstanceUuid: vmUuid,
          l3NetworkUuid: l3,
          ip,
          netmask: '255.255.255.0',
          gateway: '10.20.0.1',
          deviceId: 0,
        },
      ],
      allVolumes: [
        {
          uuid: uuid(),
          name: `ROOT-for-${name}`,
          vmInstanceUuid: vmUuid,
          primaryStorageUuid,
          type: 'Root',
          deviceId: 0,
        },
      ],
    })
    if (host !== undefined) database.save('first-start', { uuid: vmUuid, hostUuid: hosts[host] })
    if (level) database.save('ha-levels', { uuid: vmUuid, level })
  }
  vm(`vrouter.l3.L3-private.${l3.slice(0, 6)}`, 1, 'NeverStop', 'ApplianceVm')
  vm('erp-db', 0, 'NeverStop')
  vm('reports', 2)
  vm('web', 2, 'NeverStop')
  vm('web', undefined)
  for (const [category, name, value, description] of settings)
    database.save('global-configurations', {
      uuid: `${category}/${name}`,
      category,
      name,
      value,
      defaultValue: value,
      description,
    })
  // Sessions end after 10 minutes, and few are allowed, so that a program that collects them is found out.
  database.change('global-configurations', 'identity/session.timeout', { value: '600' })
  database.change('global-configurations', 'identity/session.maxConcurrent', { value: '30' })
}

// Names, categories and defaults: conf/globalConfig/*.xml; `ha` `enable`: zstack-woodpecker.
const settings = [
  ['ha', 'enable', 'true', 'enable or disable vm ha'],
  ['host', 'cpu.overProvisioning.ratio', '10', 'The over provisioning ratio for CPU number'],
  ['identity', 'session.timeout', '7200', 'A timeout period assigned to a session'],
  ['identity', 'session.maxConcurrent', '500', 'Max number of sessions management server accepts'],
  ['kvm', 'reservedMemory', '1G', 'The memory capacity reserved on all KVM hosts'],
  ['kvm', 'vm.cacheMode', 'none', 'The disk cache mode of vm'],
  ['kvm', 'vm.cpuMode', 'none', 'The cpu mode of vm'],
  ['localStoragePrimaryStorage', 'liveMigrationWithStorage.allow', 'false', 'Allow live migration with local storage'],
  ['mevoco', 'overProvisioning.memory', '1.0', 'The over provisioning ratio for memory'],
  ['mevoco', 'overProvisioning.primaryStorage', '1.0', 'The over provisioning ratio for primary storage'],
  ['host', 'ping.interval', '60', 'The interval management server sends ping command to host, in seconds'],
  ['host', 'ping.timeout', '10', 'The timeout value of agent ping, in seconds'],
  ['host', 'ping.maxFailure', '3', 'The maximum count of ping failure before reconnecting host'],
] as const

function versionThree(text: string) {
  const bytes = createHash('md5').update(text).digest()
  bytes[6] = (bytes[6]! & 0x0f) | 0x30
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes.toString('hex')
}
