// The faults keep the contract on virtual machines, which have their own kernels, clocks, disks and a bond. The cluster
// software is stopped meanwhile, because it would fence the nodes and so end each fault.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { quote } from '../../harness/access.ts'
import { disarm, whetherArmed } from '../../harness/faults/armed-undo.ts'
import { bondDown, bondDownKind, bondLinkDown, bondLinkDownKind } from '../../harness/faults/network/bond-links.ts'
import { clockJump, clockJumpKind } from '../../harness/faults/clock/clock-jump.ts'
import { closePorts, closePortsKind } from '../../harness/faults/network/close-ports.ts'
import { diskFull, diskFullKind } from '../../harness/faults/disk/disk-full.ts'
import { diskLatency, diskLatencyKind } from '../../harness/faults/disk/disk-latency.ts'
import { diskReadOnly, diskReadOnlyKind } from '../../harness/faults/disk/disk-read-only.ts'
import { diskTraffic, diskTrafficKind } from '../../harness/faults/disk/disk-traffic.ts'
import { impairLinks, impairLinksKind } from '../../harness/faults/network/impair-links.ts'
import { crashKernel, kernelCrashKind } from '../../harness/faults/node/kernel-crash.ts'
import { limitMemoryKind, limitMemory } from '../../harness/faults/node/limit-memory.ts'
import { breakDns, breakDnsKind } from '../../harness/faults/network/break-dns.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { inject, output } from '../harness/faults/sandbox.ts'
import { untilEnd } from '../until-end.ts'
import { nodeContracts, partitionContracts } from './any-node.ts'
import { contractOnCluster, nodes, onNode, target, unreachable, untilHealthy, type OnCluster } from './cluster.ts'
import { killedRunContract } from './killed-run.ts'

const [node = '', peer = ''] = nodes
const bonded = 'cluster'
/** Enough for a boot under emulation. */
const timeoutMs = 600_000

const disk = { path: '/mnt/contract', user: 'root', largestGiB: 1 }
const keys = { databaseDisk: disk, netem: true } as const
const access = accessTo({ ...target, ...keys })
const sh = (command: string, on = node): Promise<string> => output(access.root(on), command)
/** Pacemaker may take minutes to stop or start under emulation. */
const onEach = (command: string): Promise<string[]> =>
  Promise.all(nodes.map(name => output(access.root(name), command, { timeoutMs })))

/** Services to break: `chronyd` only has the name of a time daemon. */
const units = 'web chronyd'
const files = '/etc/systemd/system/web.service /etc/systemd/system/chronyd.service /var/lib/web.py'

beforeAll(async () => {
  await onEach(`set -e
echo ${quote(readFileSync(join(import.meta.dirname, 'web.py'), 'utf8'))} > /var/lib/web.py
unit() { printf '[Service]\\nExecStart=%s\\n[Install]\\nWantedBy=multi-user.target\\n' "$2" > /etc/systemd/system/$1.service; }
unit web '/usr/bin/python3 /var/lib/web.py'; unit chronyd '/bin/sleep infinity'
systemctl enable --no-reload ${units}; systemctl start ${units}
# In this order, because a masked unit loses the settings that let it stop its resources.
systemctl stop pacemaker corosync; systemctl mask pacemaker corosync; sync`)
}, timeoutMs)

afterAll(async () => {
  await onEach(`systemctl stop ${units}; systemctl disable --no-reload ${units}; rm -f ${files}
systemctl unmask pacemaker corosync && sync && systemctl start corosync pacemaker`)
  await access.close()
  await untilHealthy('5min', new AbortController().signal)
}, timeoutMs)

/** Hooks call this too, and `expect.poll` works only inside a test. */
async function untilBooted(): Promise<void> {
  const isBooted = async () => expect(await sh('systemctl is-active web multi-user.target; :')).toBe('active\nactive')
  await vi.waitFor(isBooted, { timeout: timeoutMs, interval: 1000 })
}

function contracts(list: OnCluster[], more: OnCluster['keys'] = {}): void {
  for (const contract of list)
    contractOnCluster({ ...contract, keys: { ...keys, ...more }, ready: untilBooted, timeoutMs })
}

/** Injects a fault with a short deadline, and then leaves it to the node. */
function nodeUndoes({ title, kind, fault, seen }: OnCluster): void {
  test(`${kind.name}: ${title}, undone by the node at its deadline`, { timeout: timeoutMs }, async () => {
    const context = { access, lease: 'a1b2c3d4', deadlineMs: 20_000, signal: untilEnd(), armed: () => undefined }
    const parameters = await kind.prepare?.(fault.parameters, node, context)
    const isSeen = async (): Promise<boolean> => (await access.root(seen!.on).run(seen!.by)).code === 0
    try {
      await kind.inject(parameters, node, context)
      expect(await isSeen()).toBe(true)
      await expect.poll(() => sh(whetherArmed(context.lease)), { timeout: 60_000, interval: 1000 }).toBe('')
      expect(await kind.proveHealed(parameters, node, context)).toMatchObject({ proven: true })
      expect(await isSeen()).toBe(false)
    } finally {
      await kind.heal(parameters, node, context)
      await sh(disarm(context.lease))
    }
  })
}

describe.each([
  { name: 'nft', nft: true, iptables: false },
  { name: 'iptables', nft: false, iptables: true },
])('with $name', ({ nft, iptables }) => {
  const capabilities = { ...target.capabilities, nft, iptables }
  contracts(partitionContracts(bonded), { capabilities })
  killedRunContract({ ...target, capabilities }, timeoutMs)
})

describe('with netem', () => {
  const hasNetem = onNode('tc qdisc show | grep -qw netem')
  const ping = (network: string, options: string): string =>
    `ping -nq ${options} ${target.nodes[0]?.addresses[network]}`
  contracts([
    {
      title: 'latency on every network',
      kind: impairLinksKind,
      fault: impairLinks(node, { delayMs: 300, jitterMs: 10 }),
      seen: {
        on: peer,
        by: `[ $(${ping(bonded, '-c 3 -i 0.2')} | sed -n 's/^rtt .* = \\([0-9]*\\).*/\\1/p') -ge 290 ]`,
      },
    },
    {
      title: 'packet loss to one peer',
      kind: impairLinksKind,
      fault: impairLinks(node, { lossPercent: 50 }, { peers: [peer] }),
      seen: { on: peer, by: `! ${ping('public', '-c 30 -i 0.05')} | grep -q ' 0% packet loss'` },
    },
    {
      title: 'reordering and a bandwidth limit on the bond',
      kind: impairLinksKind,
      fault: impairLinks(node, { delayMs: 40, reorderPercent: 25, kbitPerSecond: 1000 }, { networks: [bonded] }),
      seen: hasNetem,
    },
  ])
})

describe('with a bond', () => {
  const linksDown = (count: number) => onNode(`[ $(ip -o link show master bond0 | grep -vc '[<,]UP[,>]') = ${count} ]`)
  const both = { title: 'both links', kind: bondDownKind, fault: bondDown(node, bonded), seen: unreachable(bonded) }
  contracts([
    { title: 'one link', kind: bondLinkDownKind, fault: bondLinkDown(node, bonded), seen: linksDown(1) },
    both,
  ])
  nodeUndoes(both)

  test('the network outlasts the loss of one link, and only `bondDown` takes the last', async () => {
    const answers = async (): Promise<boolean> => (await access.root(peer).run(unreachable(bonded).by)).code !== 0
    await using _first = await inject(access, bondLinkDownKind, bondLinkDown(node, bonded))
    await expect.poll(answers, { timeout: 5000 }).toBe(true)
    await expect(inject(access, bondLinkDownKind, bondLinkDown(node, bonded))).rejects.toThrow(
      'needs two working links',
    )
    const second = await inject(access, bondDownKind, bondDown(node, bonded))
    expect(await answers()).toBe(false)
    await second.heal()
    expect(await answers()).toBe(true)
  })

  test('a network without one is refused', async () => {
    await expect(inject(access, bondDownKind, bondDown(node, 'public'))).rejects.toThrow('is not on a bond')
  })
})

describe('with a clock', () => {
  /** Compares with the hardware clock, which the fault does not set. */
  const isOff = (test: string) =>
    onNode(`! systemctl is-active chronyd && [ $(($(date +%s) - $(cat /sys/class/rtc/rtc0/since_epoch))) ${test} ]`)
  const jumps = [
    { title: 'ahead', kind: clockJumpKind, fault: clockJump(node, { ahead: '10min' }), seen: isOff('-gt 500') },
    { title: 'behind', kind: clockJumpKind, fault: clockJump(node, { behind: '10min' }), seen: isOff('-lt -500') },
  ]
  contracts(jumps)
  jumps.forEach(nodeUndoes)

  test('a second jump is refused, and the time daemon runs again after the first', async () => {
    const first = await inject(access, clockJumpKind, clockJump(node, { ahead: '10min' }))
    const second = await inject(access, clockJumpKind, clockJump(node, { ahead: '1min' })).catch(String)
    await first.heal()
    expect(second).toContain('its clock has jumped already')
    expect(await sh('systemctl is-active chronyd')).toBe('active')
  })
})

describe('with a disk', () => {
  beforeAll(async () => {
    await sh(`set -e
truncate -s 128M /var/tmp/contract.img
modprobe -a loop dm-mod
loop=$(losetup --find --show /var/tmp/contract.img)
printf '0 131072 linear %s 0\\n131072 131072 linear %s 131072\\n' $loop $loop | dmsetup create contract
losetup --detach $loop; dmsetup mknodes contract
mkfs.ext4 -q /dev/mapper/contract; mkdir ${disk.path}; mount /dev/mapper/contract ${disk.path}`)
  })
  afterAll(async () => {
    await sh(
      `umount ${disk.path} && rmdir ${disk.path} && dmsetup remove contract && rm -f /var/tmp/contract.img /dev/mapper/contract`,
    )
  })
  const write = `dd if=/dev/zero of=${disk.path}/sample bs=4k count=1 conv=notrunc oflag=direct,dsync 2>&1`
  const slow = {
    title: 'of two segments',
    kind: diskLatencyKind,
    fault: diskLatency(node, '1s'),
    seen: onNode(`${write} | grep -q ' copied, [1-9][0-9.]* s'`),
  }
  contracts([
    slow,
    { title: 'on ext4', kind: diskFullKind, fault: diskFull(node), seen: onNode(`df ${disk.path} | grep -q 100%`) },
    { title: 'on ext4', kind: diskTrafficKind, fault: diskTraffic(node) },
  ])
  nodeUndoes(slow)
})

describe('with a disk that is mounted at boot', () => {
  const [image, modules] = ['/var/tmp/contract.img', '/etc/modules-load.d/contract.conf']
  beforeAll(async () => {
    await sh(`set -e
truncate -s 32M ${image}; mkfs.ext4 -q ${image}; mkdir ${disk.path}; echo loop > ${modules}; modprobe loop
echo '${image} ${disk.path} ext4 loop,errors=remount-ro,x-systemd.after=systemd-modules-load.service' >> /etc/fstab
mount ${disk.path}; sync`)
  })
  afterAll(async () => {
    await untilBooted()
    await sh(`sed -i '\\,^${image} ,d' /etc/fstab; umount ${disk.path} && rmdir ${disk.path} && rm ${image} ${modules}`)
  }, timeoutMs)
  const seen = onNode(`touch ${disk.path}/sample 2>&1 | grep -q Read-only`)
  contracts([{ title: 'on ext4', kind: diskReadOnlyKind, fault: diskReadOnly(node), seen }])
})

describe('with a kernel', () => {
  contracts([
    { title: 'two ports', kind: closePortsKind, fault: closePorts(node, ['tcp 7788', 'udp 5405']) },
    { title: 'no answer', kind: breakDnsKind, fault: breakDns(node) },
    { title: 'a fifth left', kind: limitMemoryKind, fault: limitMemory(node, 20) },
    ...nodeContracts(bonded),
    { title: 'by sysrq', kind: kernelCrashKind, fault: crashKernel(node), seen: unreachable('public') },
  ])

  test('kernel-crash: without a power driver, the node reboots by itself', { timeout: timeoutMs }, async () => {
    await untilBooted()
    const { power: _, ...unpowered } = target
    const own = accessTo(unpowered)
    onTestFinished(() => own.close())
    const boot = await sh('cat /proc/sys/kernel/random/boot_id')
    await (await inject(own, kernelCrashKind, crashKernel(node))).heal()
    await untilBooted()
    expect(await sh('cat /proc/sys/kernel/random/boot_id /proc/sys/kernel/panic')).toMatch(RegExp(`^(?!${boot}).+\n0$`))
  })
})
