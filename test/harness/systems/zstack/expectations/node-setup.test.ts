// The nodes' setup is judged from what ordinary commands print. What a cluster lacks is never a pass.
import { expect, test } from 'vitest'
import { Cluster } from '../../../../../harness/cluster.ts'
import type { Story } from '../../../../../harness/scenario/steps/story.ts'
import { Zstack } from '../../../../../harness/systems/zstack/expectations/expectations.ts'
import { expectLacp, expectNodeSetup } from '../../../../../harness/systems/zstack/expectations/node-setup.ts'
import { vmAddresses } from '../../../../../harness/systems/zstack/expectations/subnets.ts'
import { stepsOf } from '../../../../steps-of.ts'

const nodes = [1, 2, 3].map(n => ({ name: `node-${n}`, addresses: { storage: `192.168.93.${n}` } }))
const packages = 'libvirt-3.9.0-14.el7.x86_64\nqemu-kvm-ev-2.9.0-16.el7.x86_64\n'
const sources = (address: string): string =>
  `210 Number of sources = 1\nMS Name/IP address  Stratum Poll Reach\n=====\n^? ${address}   3   6   377\n`
const images = 'nas:/share/bs /opt/smp/bs nfs4 rw 0 0\n'
const disks = '192.168.93.9:/share/ps/ /opt/zstack/nfsprimarystorage/prim-1 nfs4 rw 0 0\n'
const root = '/dev/sda3 / xfs rw 0 0\n'
const bond = (partner: string, second: string): string =>
  `Bonding Mode: IEEE 802.3ad Dynamic link aggregation
MII Status: up
Active Aggregator Info:
\tAggregator ID: 1
\tPartner Mac Address: ${partner}
Slave Interface: p5p1
MII Status: up
Aggregator ID: 1
Slave Interface: p5p2
${second}`.replaceAll(/^/gm, '/proc/net/bonding/bond0:')
const aggregated = bond('00:1c:73:aa:bb:01', 'MII Status: up\nAggregator ID: 1')

type Printed = Record<string, [code: number, stdout: string]>
const healthy: Printed = {
  find: [0, '/var/log/z/z.log\n'],
  rpm: [0, `${packages}qemu-img-ev-2.9.0-16.el7.x86_64\n`],
  chronyc: [0, sources('192.0.2.123')],
  '/proc/mounts': [0, root + images + disks],
  bonding: [0, aggregated],
}
const nfs = { url: '192.168.93.9:/share/ps', type: 'NFS', attachedClusterUuids: ['ours'] }

interface Setup {
  /** what node-1 prints instead */
  printed?: Printed
  others?: Printed
  target?: object
  storages?: object[]
}

function zstackWith(story: Story, { printed, others = healthy, target, storages = [nfs] }: Setup): Zstack {
  const console = (node: string) => ({
    async run(command: string) {
      const own = Object.entries({ ...others, ...(node === 'node-1' && printed) })
      const [code, stdout] = own.find(([word]) => command.includes(word))?.[1] ?? [127, '']
      return { code, stdout, stderr: code === 127 ? 'command not found' : '' }
    },
  })
  const lists: Record<string, object[]> = {
    '/hosts': nodes.map(({ addresses }) => ({ managementIp: addresses.storage, clusterUuid: 'ours' })),
    '/backup-storage': [{ url: '192.168.93.9:/share/bs' }],
    '/primary-storage': storages,
  }
  const cluster = new Cluster({ nodes, bounds: {}, ...target } as never, { console } as never, undefined as never)
  return new Zstack({ cluster, story, api: { readAll: async (path: string) => lists[path] } } as never)
}

const setupOf = (setup: Setup, ChronyServers = ['192.168.93.1']): Promise<string[]> =>
  stepsOf(story => expectNodeSetup(zstackWith(story, setup), { ChronyServers }))

test('nodes that follow the manual pass', async () => {
  expect(await setupOf({})).toEqual([
    'pass ZST-50: node-1: /var/log/z/z.log; node-2: /var/log/z/z.log; node-3: /var/log/z/z.log',
    'pass ZST-10: libvirt-3.9.0-14.el7.x86_64, qemu-kvm-ev-2.9.0-16.el7.x86_64, qemu-img-ev-2.9.0-16.el7.x86_64',
    'pass ZST-22: node-1: 192.0.2.123',
    'pass ZST-87: 192.168.93.9:/share/bs, 192.168.93.9:/share/ps',
  ])
})

const sharedMountPoint = [{ ...nfs, url: '/opt/smp/ps', type: 'SharedMountPoint' }]

test.each<[Setup, string]>([
  [{ printed: { find: [0, ''] } }, 'fail ZST-50: node-1 has none'],
  [
    { printed: { rpm: [1, `${packages}package qemu-img-ev is not installed\n`] } },
    'fail ZST-10: node-1: package qemu-img-ev is not installed; if your release has other packages, list them in `labels.virtualizationPackages`',
  ],
  [{ printed: { rpm: [127, ''] } }, 'not checked: rpm printed nothing on node-1: command not found'],
  [
    { printed: { chronyc: [0, sources('192.168.93.1')] } },
    'fail ZST-22: node-1 synchronizes with its own address 192.168.93.1',
  ],
  [
    { printed: { chronyc: [1, '506 Cannot talk to daemon'] } },
    'not checked: chronyc failed on node-1: 506 Cannot talk to daemon',
  ],
  [{ printed: { '/proc/mounts': [0, root + disks] } }, 'fail ZST-87: node-1 has not mounted 192.168.93.9:/share/bs'],
  [{ printed: { '/proc/mounts': [0, root + images] } }, 'fail ZST-87: node-1 has not mounted 192.168.93.9:/share/ps'],
  [
    { storages: [nfs, { ...nfs, url: 'nas:/other', attachedClusterUuids: ['theirs'] }] },
    'pass ZST-87: 192.168.93.9:/share/bs, 192.168.93.9:/share/ps',
  ],
  [
    {
      storages: sharedMountPoint,
      others: { ...healthy, '/proc/mounts': [0, `${root}${images}/dev/sdb /opt/smp/ps ocfs2 rw 0 0`] },
      printed: { '/proc/mounts': [0, root + images] },
    },
    'fail ZST-87: node-1 has not mounted /opt/smp/ps',
  ],
  [
    { storages: [{ ...nfs, url: '/zstack_ps', type: 'LocalStorage' }] },
    'does not apply: the image server and the primary storage are not both on a shared file system',
  ],
])('case %#', async (setup, step) => {
  expect(await setupOf(setup)).toContain(step)
})

test('with an outside time server, no node can synchronize with itself', async () => {
  expect(await setupOf({}, ['time1.aliyun.com '])).toContain('does not apply: no node is in ChronyServers')
})

test('a twin proves only its log folder', async () => {
  const steps = await setupOf({ target: { twin: true } })
  expect(steps.map(step => step.replace(/:.*/, ''))).toEqual(['pass ZST-50', ...Array(3).fill('does not apply')])
})

const allBonds = 'pass ZST-06: bond0 of node-1, bond0 of node-2, bond0 of node-3'

test.each([
  [aggregated, allBonds],
  [aggregated.replaceAll(': up', ': down'), 'pass ZST-06: bond0 of node-2, bond0 of node-3'],
  [aggregated.replace('Partner Mac', ''), 'not checked: bond0 of node-1 does not show its LACP partner'],
  [bond('00:1c:73:aa:bb:01', 'MII Status: down\nAggregator ID: 2'), allBonds],
  [
    bond('00:00:00:00:00:00', 'MII Status: up\nAggregator ID: 2'),
    'fail ZST-06: bond0 of node-1: the switch does not answer LACP',
  ],
  [
    bond('00:1c:73:aa:bb:01', 'MII Status: up\nAggregator ID: 2'),
    'fail ZST-06: bond0 of node-1: p5p2 is not aggregated with the other link',
  ],
])('LACP, case %#', async (text, step) => {
  expect(await stepsOf(story => expectLacp(zstackWith(story, { printed: { bonding: [0, text] } })))).toEqual([step])
})

test('nodes without bonds prove nothing about LACP', async () => {
  const steps = await stepsOf(story => expectLacp(zstackWith(story, { others: { bonding: [2, ''] } })))
  expect(steps).toEqual(['does not apply: no node has a connected LACP bond'])
})

test("the VM's addresses are found by the host names in the configuration, and must differ", async () => {
  const Node = nodes.map(({ addresses }, index) => `${addresses.storage} nfs-${index + 1}`)
  const found: unknown[] = []
  const read = (Ipaddr: string) =>
    stepsOf(async story => {
      const zstack = zstackWith(story, {})
      const Network = [{ Ipaddr: '203.0.113.10' }, { Ipaddr, IsMgmt: true }]
      found.push(await vmAddresses(zstack, { Node, Network }, zstack.cluster.node('node-1')))
    })
  await read('172.20.198.3@nfs-1, 172.20.200.3@nfs-2, 172.20.210.3@nfs-3')
  expect(await read('172.20.198.3')).toEqual([
    'unknown: the VM would not get another address on node-2 or node-3: Ipaddr is "172.20.198.3". ' +
      'Remove `managementVm.addressPerNode` from the target file',
  ])
  expect(found).toEqual([{ 'node-1': '172.20.198.3', 'node-2': '172.20.200.3', 'node-3': '172.20.210.3' }])
})
