// A cluster folder as virtual machines: its target, its hardware, and the choice between KVM and emulation.
// Nothing boots.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { needs } from '../../../app/cli/doctor/needs.ts'
import { withVmNeeds } from '../../../app/cli/doctor/vm.ts'
import { clusterIn } from '../../../app/targets/cluster-folder.ts'
import { knownTwin } from '../../../app/targets/twins.ts'
import { vmSettingsOf } from '../../../app/targets/vm-settings.ts'
import { unbuilt } from '../../../containers/twin-lab.ts'
import type { Lab } from '../../../containers/twin.ts'
import { chooseAccelerator } from '../../../containers/vm/boot.ts'
import { setupFile } from '../../../containers/vm/guest-setup.ts'
import { linksOf } from '../../../containers/vm/hardware.ts'
import { libvirtDriver, prepareHypervisor } from '../../../containers/vm/hypervisor.ts'
import { executeInVm } from '../../../containers/vm/shell.ts'
import { powerSchema } from '../../../harness/access/power/index.ts'
import { untilEnd } from '../../until-end.ts'

test('a run takes virtual machines for real ones, with the libvirt driver and no simulated disks', () => {
  const inContainers = knownTwin('postgres').described()
  const asVms = knownTwin('postgres', { asVms: true }).described()
  expect(inContainers).toMatchObject({ twin: true, power: { driver: 'engine' }, dataDirectories: expect.anything() })
  expect(asVms).toMatchObject({ twin: false, power: { driver: 'libvirt' } })
  expect(asVms).not.toHaveProperty('dataDirectories')
})

test('a folder that requires virtual machines never runs in containers', () => {
  expect(knownTwin('drbd')).toMatchObject({ inVms: true, powers: ['libvirt'] })
})

test("a product's twin is refused", () => {
  expect(() => knownTwin('ssm-twin', { asVms: true })).toThrow('--vm works only with a cluster folder')
})

test("each node has a libvirt of its own in the lab's folder, never the host's", () => {
  const uri = (node: string) => `qemu+unix:///system?socket=/my%20labs/pair/vms/${node}/libvirt-sock`
  expect(powerSchema.parse(libvirtDriver({ name: 'pair', dir: '/my labs/pair' }, ['a', 'b']))).toEqual({
    driver: 'libvirt',
    uri: uri('a'),
    domains: { a: { domain: 'pair-a', uri: uri('a') }, b: { domain: 'pair-b', uri: uri('b') } },
  })
})

test("a BMC gets its own node's libvirt, and not the container engine", () => {
  const twin = clusterIn('drbd')
  if (!twin) throw new Error('it is not found')
  const dir = mkdtempSync(join(tmpdir(), 'haywire-lab-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  writeFileSync(join(dir, 'bmc-password'), 'secret\n')
  const bmcs = twin.around?.({ ...unbuilt(twin, 'usual'), dir }).filter(({ fedWith }) => fedWith !== undefined)
  expect(bmcs?.map(({ mounts, switches }) => ({ mounts, switches }))).toEqual(
    ['store-1', 'store-2'].map(node => ({ mounts: [{ source: join(dir, 'vms', node), target: '/shared' }] })),
  )
})

test('a socket path that is too long is refused', () => {
  expect(() => prepareHypervisor({ name: 'pair', dir: `/${'x'.repeat(100)}` }, 'a', [])).toThrow(
    'is too long a path for a socket: choose a shorter --name, or set XDG_STATE_HOME',
  )
})

test('a bonded network gets two cards, and the others one', () => {
  const subnets: Record<string, number> = { public: 1, cluster: 2, backup: 3 }
  const address = (_: string, network = '') => `10.77.${subnets[network]}.11`
  const links = linksOf('a', Object.keys(subnets), ['cluster'], { address })
  expect(links.map(({ device, cards }) => [device, ...cards.map(({ name, mac }) => `${name} ${mac}`)])).toEqual([
    ['eth0', 'eth0 52:54:00:01:0b:00'],
    ['bond0', 'eth1 52:54:00:02:0b:01', 'eth2 52:54:00:02:0b:02'],
    ['eth3', 'eth3 52:54:00:03:0b:03'],
  ])
  expect(String(setupFile('a', links).content).match(/^ip .*/gm)).toEqual([
    'ip address add 10.77.1.11/24 dev eth0',
    'ip link set eth0 up',
    'ip link add bond0 type bond mode active-backup miimon 100',
    'ip link set eth1 master bond0',
    'ip link set eth2 master bond0',
    'ip address add 10.77.2.11/24 dev bond0',
    'ip link set bond0 up',
    'ip address add 10.77.3.11/24 dev eth3',
    'ip link set eth3 up',
    'ip route add default via 10.77.1.1',
  ])
})

test.each([
  { device: false, code: 0, accelerator: 'emulation', why: 'this machine has no /dev/kvm' },
  { device: true, code: 1, accelerator: 'emulation', why: 'a test boot with KVM did not succeed within 20 s' },
  { device: true, code: 0, accelerator: 'kvm', why: 'with KVM' },
])('$accelerator: $why', async ({ device, code, accelerator, why }) => {
  expect(await chooseAccelerator(device, async () => ({ code }))).toEqual({
    accelerator,
    why: expect.stringContaining(why),
  })
})

const pair = knownTwin('keepalived').described()

test('`vm` has defaults, and its sizes have units', () => {
  expect([undefined, { memory: '2GiB', disks: ['64MiB'] }].map(value => vmSettingsOf(value, pair, 'f'))).toEqual([
    { required: false, memoryMiB: 1024, disksMiB: [], bonds: [] },
    { required: false, memoryMiB: 2048, disksMiB: [64], bonds: [] },
  ])
})

test.each([
  [{ memory: 2048 }, '`vm.memory`: 2048 has no unit; add one'],
  [{ memory: '64MiB' }, '`vm.memory`: must be at least 256MiB'],
  [{ disks: ['big'] }, '`vm.disks.0`: must be a size with a unit'],
  [{ bonds: ['inner'] }, '`vm.bonds`: there is no network "inner"; the networks are public'],
  [{ bond: [] }, '`vm`: Unrecognized key: "bond"'],
])('vm: %j is refused', (value, why) => {
  expect(() => vmSettingsOf(value, pair, 'f')).toThrow(`f: ${why}`)
})

test('`doctor --vm` requires more than `doctor`, but not KVM', () => {
  const required = (list: typeof needs) => list.flatMap(({ name, without }) => (without === undefined ? name : []))
  expect(required(withVmNeeds(needs)).filter(name => !required(needs).includes(name))).toEqual([
    'ssh',
    'virsh',
    'kernel: tun',
    'x86-64',
  ])
})

test('an ssh that exits before it reads its input gives its exit code, and does not crash Haywire', async () => {
  // Without its configuration file, ssh exits before it connects. The input is more than a pipe holds.
  const lab = { dir: '/no/such/lab', address: () => '127.0.0.1', signal: untilEnd() } as unknown as Lab
  expect(await executeInVm(lab, 'a', ['true'], Buffer.alloc(4_000_000))).toEqual({
    code: 255,
    output: expect.stringContaining('/no/such/lab/ssh-config'),
  })
})
