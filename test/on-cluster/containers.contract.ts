// The transport and the faults keep their contracts on a user's containers, which have sidecars instead of SSH.
import { join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { attach } from '../../app/targets/containers/attach.ts'
import { openContent } from '../../app/targets/open-target.ts'
import { readTargetFile } from '../../app/targets/target-file.ts'
import type { Access } from '../../harness/access.ts'
import { dockerAt } from '../../harness/engine/attached/docker.ts'
import { detachNodes } from '../../harness/engine/attached/nodes.ts'
import { sidecarName, sidecarOf } from '../../harness/engine/attached/sidecar.ts'
import { ContainerTransport } from '../../harness/access/container/transport.ts'
import { dockerContainers } from '../../harness/engine/power.ts'
import { inspectDisks } from '../../harness/faults/disk/data-disks.ts'
import { diskTraffic, diskTrafficKind } from '../../harness/faults/disk/disk-traffic.ts'
import { limitMemory, limitMemoryKind } from '../../harness/faults/node/limit-memory.ts'
import { throttleCpu, throttleCpuKind } from '../../harness/faults/node/throttle-cpu.ts'
import { freezeNode, freezeNodeKind } from '../../harness/faults/node/freeze-node.ts'
import { impairLinks, impairLinksKind } from '../../harness/faults/network/impair-links.ts'
import { isolate, isolateKind } from '../../harness/faults/network/isolate.ts'
import { killProcess, killProcessKind } from '../../harness/faults/process/kill-process.ts'
import { breakDns, breakDnsKind } from '../../harness/faults/network/break-dns.ts'
import { pauseProcess, pauseProcessKind } from '../../harness/faults/process/pause-process.ts'
import { powerOff, powerOffKind } from '../../harness/faults/node/power-off.ts'
import { shutDown, shutDownKind } from '../../harness/faults/node/shut-down.ts'
import { registerRun } from '../../harness/host/run-registry.ts'
import { runFor } from '../../harness/own-commands.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { attachedContainerOf, type ContainerAccess } from '../../harness/target/target.ts'
import { context } from '../doomed.ts'
import { transportContract } from '../harness/access/transport-contract.ts'
import { faultContract } from '../harness/faults/contract.ts'
import { runFiles } from '../run-files.ts'
import { untilEnd } from '../until-end.ts'
import { lacksController } from './controllers.ts'
import { diskFaultContracts, powerLossContract } from './data-disks.ts'
import { gracefulRebootKind, reboot } from '../../harness/faults/node/reboot.ts'

if (lacksController('cpu')) process.env.PEER_CPUS = '0'
const attached = await attach(readTargetFile(join(import.meta.dirname, 'containers/target.yaml')), {
  say: () => undefined,
  signal: new AbortController().signal,
})
afterAll(() => attached[Symbol.asyncDispose](), 180_000)

const { target } = attached
const [node, peer] = target.nodes.map(attachedContainerOf) as [ContainerAccess, ContainerAccess]
const docker = dockerAt(node.socket)

function open(): Access {
  const access = accessTo(target)
  onTestFinished(() => access.close())
  return access
}

describe('the transport', () =>
  transportContract(async () => {
    const transport = new ContainerTransport('node', node)
    return {
      transport,
      hangUp: () => void dockerContainers(node.socket).execute(sidecarName(node), ['pkill', '-x', 'haywire-session']),
      [Symbol.asyncDispose]: async () => transport.close(),
    }
  }))

test("the image's programs run with its files, user and environment, and without the sidecar's rights", async () => {
  const inside = 'id -un; echo $GREETING; ls /usr/lib/haywire 2>&- || echo own files; grep CapEff /proc/self/status'
  const { stdout } = await open().root('node').run(`in-container sh -c '${inside}'`)
  expect(stdout).toBe('nobody\nhello\nown files\nCapEff:\t0000000000000000\n')
})

test.each([
  ['test -e /usr/lib/haywire || echo absent', 'absent'],
  ['in-container sh -c "echo 7 >/tmp/own"; cat /tmp/own; read -r n </tmp/own; echo $n /tmp/ow*', '7\n7 /tmp/own'],
  ['echo [1] >/tmp/list; jq .[0] /tmp/list | awk 1 | egrep 1; cat /proc/1/root/tmp/list', '1\n[1]'],
  [`python3 -c 'import json, os; print(json.dumps(os.path.exists("/usr/lib/haywire")))'`, 'false'],
  ['bash -c "cat /proc/self/comm"; curl -s file:///usr/lib/haywire/main.py; echo $?', 'cat\n37'],
  ['id -un; in-container id -un', 'root\nnobody'],
])("a user's command has the node's files and the sidecar's tools: %s", async (command, output) => {
  expect(await runFor('node', 'command', command, { access: open(), signal: untilEnd() })).toBe(output)
})

test("the node's main process inherits no orphan, not even when its sidecar stops", async () => {
  await open().root('node').run('setsid sleep 600 >/dev/null 2>&1 &')
  await sidecarOf(node).stop()
  const { stdout } = await open().root('node').run('ps -o comm= --ppid 1; pgrep -f "^sleep 600"')
  expect(stdout).toBe('')
})

test('containers that were off together get their own addresses back, in either order', async () => {
  const access = open()
  for (const order of [
    ['node', 'peer'],
    ['peer', 'node'],
  ]) {
    await Promise.all(order.map(name => access.power(name).off(untilEnd())))
    for (const name of order) await access.power(name).on(untilEnd())
    for (const { id, networks } of [node, peer]) {
      const { NetworkSettings } = await docker.getContainer(id).inspect()
      expect(Object.values(NetworkSettings.Networks).map(({ IPAddress }) => IPAddress)).toEqual([networks[0]?.address])
    }
  }
})

test("a container's output is read with its times", async () => {
  const lines = await open().container?.('peer')?.output(1)
  expect(lines).toContainEqual({ wallMs: expect.closeTo(Date.now(), -7), text: 'started' })
})

const address = node.networks[0]?.address
// The kernel repeats an ARP request that the fault dropped only after a second, so make it ask again.
const unreachable = { on: 'peer', by: `ip neigh flush to ${address}; ! ping -c 1 -W 0.3 ${address}` }

for (const { title, kind, fault, seen, skip } of [
  { title: 'from everything', kind: isolateKind, fault: isolate('node'), seen: unreachable },
  { title: 'latency', kind: impairLinksKind, fault: impairLinks('node', { delayMs: 500 }), seen: unreachable },
  {
    title: "the engine's DNS",
    kind: breakDnsKind,
    fault: breakDns('node', 'no such name'),
    seen: { on: 'node', by: '! getent hosts peer' },
  },
  {
    title: 'PID 1',
    kind: pauseProcessKind,
    fault: pauseProcess('node', 'tail'),
    seen: { on: 'node', by: 'grep -q ") T" /proc/1/stat' },
  },
  { title: 'PID 1, with a restart policy', kind: killProcessKind, fault: killProcess('node', 'tail') },
  { title: 'a child that takes PID 1 with it', kind: killProcessKind, fault: killProcess('peer', 'tail') },
  {
    title: 'a fifth of a CPU',
    kind: throttleCpuKind,
    skip: lacksController('cpu'),
    fault: throttleCpu('node'),
    seen: { on: 'node', by: "cd /proc/1/root/sys/fs/cgroup && grep -qs '^20000' cpu.max cpu/cpu.cfs_quota_us" },
  },
  {
    title: 'less than its own `cpus`',
    kind: throttleCpuKind,
    skip: lacksController('cpu'),
    fault: throttleCpu('peer', 20),
  },
  {
    title: 'within its own limit',
    kind: limitMemoryKind,
    skip: lacksController('memory'),
    fault: limitMemory('node', 50),
  },
  { title: 'from its sidecar', kind: diskTrafficKind, fault: diskTraffic('node') },
  { title: 'with its sidecar', kind: freezeNodeKind, fault: freezeNode('node'), seen: unreachable },
  { title: 'despite a restart policy', kind: powerOffKind, fault: powerOff('node'), seen: unreachable },
  { title: 'by the engine', kind: gracefulRebootKind, fault: reboot('node') },
  { title: 'by the engine', kind: shutDownKind, fault: shutDown('node'), seen: unreachable },
])
  faultContract({
    title: `in a container, ${title}`,
    kind,
    skip,
    timeoutMs: 180_000,
    async open() {
      const access = accessTo(target)
      if (!seen) return { access, fault }
      return { access, fault, inForce: async () => (await access.root(seen.on).run(seen.by)).code === 0 }
    },
  })

const withDisks = { target, node: 'node', hasDisks: node.disks !== undefined }
diskFaultContracts(withDisks)
powerLossContract(withDisks)

test.skipIf(!withDisks.hasDisks)('volumes that nobody named count only if no node writes elsewhere', async () => {
  const access = accessTo({ ...target, inheritsDataDirectories: true })
  onTestFinished(() => access.close())
  async function inspectedWhileWriting(file: string): Promise<string> {
    const { promise: isOpen, resolve: onLine } = Promise.withResolvers()
    const script = `exec 3>>/proc/1/root${file}; echo open; read -r _`
    const writer = await access.root('peer').stream(script, { onLine, signal: untilEnd() })
    await isOpen
    const said = await inspectDisks(access).catch(String)
    writer.write('\n')
    await writer.ended
    return said
  }
  expect(await inspectedWhileWriting('/data/log')).toMatch(/^\/data has a disk of its own/)
  expect(await inspectedWhileWriting('/tmp/rows')).toMatch(/peer writes to \S*\/tmp\/rows, which is on no volume/)
})

// It comes last, because it removes the sidecars, as `docker container prune` does after a restart of the engine.
test("a dead run's fault keeps a target with another name off the containers", async () => {
  const { folder, journal } = runFiles()
  vi.stubEnv('XDG_STATE_HOME', folder).stubEnv('DOCKER_HOST', `unix://${node.socket}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const owner = { pid: 1, startTime: '0' }
  const contextPath = context(folder, target)
  registerRun({ run: 'first', target: target.name, contextPath, journalPath: journal.path, harness: owner })
  const lease = { type: 'lease', id: 'a', by: 'harness' } as const
  const deadline = { deadlineNs: '0', deadlineUtc: new Date().toISOString() }
  journal.append({ ...lease, phase: 'requested', owner, fault: isolate('web'), ...deadline })
  journal.append({ ...lease, phase: 'injected' })
  await detachNodes(node)
  const nodes = [node, peer].map(({ id }, index) => ({ name: `n${index}`, container: id }))
  const copy = openContent({ name: 'copy', system: 'generic', nodes, endpoints: { web: 'tcp://NODE:80' } }, 'copy.yaml')
  const up = async () => (await copy.up({ defects: [], say: () => undefined, signal: untilEnd() })).down()
  await expect(up()).rejects.toThrow(`an earlier run on ${target.name} is not healed`)
  journal.append({ ...lease, phase: 'proven-healed' })
  await up()
})
