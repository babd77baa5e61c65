// A fault that would harm a node is refused, and its scenarios are skipped with the reason.
import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { reachOf } from '../../../app/catalogue/would-add.ts'
import { describeFinding } from '../../../app/cli/target/check.ts'
import { readDisk } from '../../../harness/faults/disk/database-disk.ts'
import { hazardOf, hazardsOn } from '../../../harness/systems/hazards.ts'
import { isolate } from '../../../harness/faults/network/isolate.ts'
import { limitMemory, limitMemoryKind } from '../../../harness/faults/node/limit-memory.ts'
import { throttleCpu, throttleCpuKind } from '../../../harness/faults/node/throttle-cpu.ts'
import { whyNotThrottle } from '../../../harness/faults/node/real-time.ts'
import { shutDown, shutDownKind } from '../../../harness/faults/node/shut-down.ts'
import { databaseDamaged, databaseDamagedKind } from '../../../harness/systems/expressway/faults/database-damaged.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'
import { inject, noSandbox, sandbox, type Sandbox } from '../faults/sandbox.ts'

const node = 'primary-node'
const noRealTime =
  noSandbox || (spawnSync('chrt', ['-f', '1', 'true']).status === 0 ? '' : ' (skipped: needs real-time scheduling)')

describe.skipIf(noSandbox)(`a node${noSandbox}`, () => {
  test('with strict overcommit gets no memory pressure', async () => {
    const { access, sh } = await sandbox()
    // The setting itself is the host's, so it is only covered up.
    await sh('echo 2 > /run/mode; mount --bind /run/mode /proc/sys/vm/overcommit_memory')
    const why = `${node} has vm.overcommit_memory=2, so memory pressure would make the allocations of its services fail`
    const context = { access, lease: 'never', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
    await expect(limitMemoryKind.prepare?.(limitMemory(node, 10).parameters, node, context)).rejects.toThrow(why)
    expect(await hazardsOn(node, access, untilEnd())).toContainEqual({ faults: ['less-memory'], why })
  })

  test.each([
    ['dm-1 drbd0 sdb', `/run of ${node} is on DRBD, so every node's copy would fill up`],
    ['dm-1 sdb', undefined],
  ])('whose database disk is on %s: the reason not to fill it is %s', async (devices, why) => {
    const { access, sh } = await sandbox({
      ...memoryTarget,
      databaseDisk: { path: '/run', user: 'root', largestGiB: 1 },
    })
    await sh(`printf '#!/bin/sh\\nprintf "%%s\\\\n" KNAME ${devices}' > /run/bin/lsblk; chmod +x /run/bin/lsblk`)
    const hazards = await hazardsOn(node, access, untilEnd())
    expect(hazards.find(({ faults }) => faults.includes('disk-full'))?.why).toBe(why)
  })

  test('with several Mnesia schemas has none of them damaged', async () => {
    const { access, sh } = await sandbox()
    // Its `find` searches only the sandbox's own /run, not this host's disk.
    await sh(`mkdir /run/live /run/backup; echo schema | tee /run/live/schema.DAT /run/backup/schema.DAT
printf '#!/bin/sh\\nshift; exec /usr/bin/find /run "$@"' > /run/bin/find; chmod +x /run/bin/find`)
    await expect(inject(access, databaseDamagedKind, databaseDamaged(node))).rejects.toThrow(
      `${node} has several files named schema.DAT, and some may belong to a backup`,
    )
    expect(await sh('cat /run/*/schema.DAT')).toBe('schema\nschema')
  })
})

describe.skipIf(noRealTime)(`a node with a real-time service${noRealTime}`, () => {
  async function withKernel(option: string): Promise<Sandbox> {
    const machine = await sandbox()
    await machine.sh(`mount -t tmpfs boot /boot; echo '${option}' > /boot/config-$(uname -r)
printf '#!/bin/sh\\necho CPUQuotaPerSecUSec=infinity' > /run/bin/systemctl; chmod +x /run/bin/systemctl`)
    await machine.start('corosync', 'chrt -r 1')
    return machine
  }

  test.each(['CONFIG_RT_GROUP_SCHED=y', 'nothing about it'])(
    'gets no CPU quota if its kernel says %s',
    async option => {
      const { access } = await withKernel(option)
      await expect(inject(access, throttleCpuKind, throttleCpu(node, 20))).rejects.toThrow(
        `not injected: ${node} has real-time services (corosync), which a CPU quota breaks on kernels with RT_GROUP_SCHED`,
      )
    },
  )

  test('may get one on a kernel without RT_GROUP_SCHED', async () => {
    const { access } = await withKernel('# CONFIG_RT_GROUP_SCHED is not set')
    expect(await whyNotThrottle(node, { access, signal: untilEnd() })).toBeUndefined()
  })
})

test('the machine that Haywire runs on is not shut down, but a container on it may be', async () => {
  const whyNot = edit => {
    const run = (command, options) =>
      localShell.run(command, options).then(ran => ({ ...ran, stdout: edit(ran.stdout) }))
    const access = new MemoryCluster({ root: { run }, target: { ...memoryTarget, twin: false, power: undefined } })
    return shutDownKind.hazards(access.target)[0](node, { access, signal: untilEnd() })
  }
  expect(await whyNot(printed => printed)).toBe(`${node} is the machine that Haywire runs on`)
  expect(await whyNot(printed => printed.replace(/^pid .*/m, 'pid pid:[1]'))).toBeUndefined()
  expect(await whyNot(printed => printed.replace(/^boot .*/m, 'boot other'))).toBeUndefined()
})

test('a node without systemctl is not waited for to shut down', async () => {
  const access = new MemoryCluster({
    root: {
      run: async () => ({ code: 127, stdout: '', stderr: 'sh: 1: systemctl: not found\n', tookMs: 1 }),
      stream: () => Promise.reject(new Error('no streams')),
    },
  })
  await expect(inject(access, shutDownKind, shutDown(node))).rejects.toThrow(
    `${node} cannot be shut down: sh: 1: systemctl: not found`,
  )
})

test.each(['nfs4', 'ocfs2', 'zfs'])('a database on %s gets no disk fault', type => {
  expect(() => readDisk(`0:52 ${type} /data\n8:1\n4096 1000\n\n`, node, '/data')).toThrow(
    `/data of ${node} is on ${type}, whose space is shared: a disk fault there would harm others too`,
  )
})

const tunnel = { faults: ['isolate', 'blips'], why: 'it is reached through a tunnel' }

test('only the scenarios that inject such a fault are skipped', async () => {
  const ids = ['ssm/blips', 'ssm/heartbeat-cuts', 'ssm/kill-of-corosync']
  const scenarios = (await catalogue()).filter(({ id }) => ids.includes(id))
  const target = { ...memoryTarget, workload: { prefix: 'hw', perSecond: 1, cleanUp: 'keep' as const } }
  expect((await reachOf(target, scenarios)).runs.toSorted()).toEqual(ids)
  const { runs, skipped } = await reachOf({ ...target, hazards: [tunnel] }, scenarios)
  expect(runs).toEqual(['ssm/kill-of-corosync'])
  expect(skipped.map(({ why }) => why)).toEqual([tunnel.why, tunnel.why])
})

test('a partition from single peers is no hazard to a tunnel', () => {
  expect(hazardOf(isolate(node, { peers: ['secondary-node'] }), { ...memoryTarget, hazards: [tunnel] })).toBeUndefined()
})

test('`target check` lists what it will not inject', () => {
  expect(describeFinding({ what: 'root', node, works: true, told: 'with nft', hazards: [tunnel] })).toBe(
    'works  root of primary-node: with nft\n       will not inject isolate, flap-links: it is reached through a tunnel',
  )
})
