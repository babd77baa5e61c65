// The transport and the faults keep their contracts on pods, which it adds to the namespace of the lab's target.
import { join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { attach } from '../../app/targets/containers/attach.ts'
import { readTargetText } from '../../app/targets/target-file.ts'
import type { Access } from '../../harness/access.ts'
import { PlainExecTransport } from '../../harness/access/kubernetes/plain-exec.ts'
import { podTransport } from '../../harness/access/kubernetes/transport.ts'
import { plainShell } from '../../harness/access/shell.ts'
import { bounded } from '../../harness/bounded-command.ts'
import { breakDns, breakDnsKind } from '../../harness/faults/network/break-dns.ts'
import { flapLinks, flapLinksKind } from '../../harness/faults/network/flap-links.ts'
import { impairLinks, impairLinksKind } from '../../harness/faults/network/impair-links.ts'
import { isolate, isolateKind } from '../../harness/faults/network/isolate.ts'
import { killProcess, killProcessKind } from '../../harness/faults/process/kill-process.ts'
import { pauseProcess, pauseProcessKind } from '../../harness/faults/process/pause-process.ts'
import { kubectl } from '../../harness/host/kubectl.ts'
import { membersOf, type MemberPod } from '../../harness/kubernetes/members.ts'
import { dismissSidecars } from '../../harness/kubernetes/sidecar.ts'
import { Leases } from '../../harness/leases/lease.ts'
import { runFor } from '../../harness/own-commands.ts'
import { partitionAtPeers, partitionAtPeersKind } from '../../harness/systems/generic/quorum/partition-at-peers.ts'
import { hazardOf } from '../../harness/systems/hazards.ts'
import { accessTo, faultKinds } from '../../harness/systems/index.ts'
import { kubernetesOf } from '../../harness/target/target.ts'
import { watchingPipes } from '../../harness/text/watched-pipes.ts'
import { transportContract } from '../harness/access/transport-contract.ts'
import { faultContract } from '../harness/faults/contract.ts'
import { runFiles } from '../run-files.ts'
import { untilEnd } from '../until-end.ts'
import { target as lab } from './cluster.ts'
import { podFaultContracts } from './pod-faults.ts'

const timeoutMs = 180_000
const patiently = { timeout: 90_000, interval: 250 }
vi.setConfig({ testTimeout: timeoutMs })

const { context, namespace } = kubernetesOf(lab)
const inLab = (...words: string[]): Promise<string> => kubectl({ context, namespace }, words, { timeoutMs })
const manifest = `--filename=${join(import.meta.dirname, 'kubernetes/pods.yaml')}`
await inLab('apply', manifest)
await inLab('rollout', 'status', 'statefulset/contract')

const file = `name: contract-pods
system: generic
kubernetes: { context: ${context}, namespace: ${namespace}, selector: app=contract }
endpoints: { web: 'http://NODE:8080/' }`
const attached = await attach(readTargetText(Buffer.from(file), 'pods.yaml'), {
  say: () => undefined,
  signal: new AbortController().signal,
})
afterAll(async () => {
  await attached[Symbol.asyncDispose]()
  await inLab('delete', manifest)
}, timeoutMs)

const { target } = attached
const [node, peer] = ['contract-0', 'contract-1']
const pod = (): Promise<MemberPod | undefined> => membersOf(target).podOf(node)

function open(): Access {
  const access = accessTo(target)
  onTestFinished(() => access.close())
  return access
}

async function isCutOff(access: Access): Promise<boolean> {
  return (await access.root(peer).run(`ping -c 1 -W 0.3 ${(await pod())?.address}`)).code !== 0
}

async function untilAnswering(access: Access): Promise<void> {
  await expect.poll(() => access.knock(node, { withinMs: 5000, signal: untilEnd() }), patiently).toBe('accepts')
}

describe('the transport through a sidecar', () =>
  transportContract(async () => {
    const transport = podTransport(target, node)
    return {
      transport,
      hangUp: () => void Promise.allSettled([plainShell(transport).run('kill $PPID')]),
      [Symbol.asyncDispose]: async () => transport.close(),
    }
  }))

describe('the transport without a sidecar', () =>
  transportContract(async () => {
    const transport = new PlainExecTransport(target, peer)
    return { transport, hangUp: () => transport.close(), [Symbol.asyncDispose]: async () => transport.close() }
  }))

test.for([
  ['sleep 61 | cat', 124],
  ['false | cat', 125],
  ['yes | grep -q y', 0],
] as const)('with or without a sidecar, `%s` exits %i and leaves no process', async ([command, code]) => {
  for (const transport of [podTransport(target, peer), new PlainExecTransport(target, peer)]) {
    onTestFinished(() => transport.close())
    const shell = plainShell(transport)
    expect((await shell.run(bounded(watchingPipes(command), 3))).code).toBe(code)
    expect((await shell.run("grep -lxE 'cat|yes' /proc/[0-9]*/comm")).stdout).toBe('')
  }
})

test.each([
  ['pwd; cat index.html; test -e /.haywire || echo absent', '/data\nstarted\nabsent'],
  ['in-container id -u; in-container id -G', '1001\n1002 1003'],
  ['echo $PASSWORD', 'only-in-the-secret'],
  [`python3 -c 'import ssl; print([1])' | jq .[0]`, '1'],
  ['eval "$HAYWIRE_HEALTH_CHECK" && echo ready', 'ready'],
])("a user's command has the member's files, user and variables, and the tools: %s", async (command, output) => {
  expect(await runFor(node, 'command', command, { access: open(), signal: untilEnd() })).toBe(output)
})

test('a Secret is copied neither to the pod nor to the stored target', async () => {
  expect(JSON.stringify([await pod(), target])).not.toContain('only-in-the-secret')
})

test('a signal to PID 1 is skipped with the reason', () => {
  expect(hazardOf(killProcess(node, 'sh'), target)).toContain('it is PID 1')
})

const onNode = (command: string) => async (access: Access) => (await access.root(node).run(command)).code === 0

for (const { title, kind, fault, seen } of [
  { title: 'from everything', kind: isolateKind, fault: isolate(node), seen: isCutOff },
  { title: 'rejecting', kind: isolateKind, fault: isolate(node, { manner: 'reject' }), seen: isCutOff },
  { title: 'outbound only', kind: isolateKind, fault: isolate(node, { direction: 'out' }), seen: isCutOff },
  { title: 'on its peer', kind: partitionAtPeersKind, fault: partitionAtPeers(node, [peer]), seen: isCutOff },
  { title: 'latency', kind: impairLinksKind, fault: impairLinks(node, { delayMs: 500 }), seen: isCutOff },
  { title: 'all links', kind: flapLinksKind, fault: flapLinks(node, [50, 200], { pauseMs: 200 }) },
  {
    title: "the cluster's DNS",
    kind: breakDnsKind,
    fault: breakDns(node, 'no such name'),
    seen: onNode('! getent hosts kubernetes.default'),
  },
  { title: 'a child', kind: pauseProcessKind, fault: pauseProcess(node, 'httpd'), seen: onNode('pgrep -r T httpd') },
  { title: 'a child', kind: killProcessKind, fault: killProcess(node, 'sleep') },
  { title: 'a child that takes PID 1 with it', kind: killProcessKind, fault: killProcess(peer, 'httpd') },
])
  faultContract({
    title: `in a pod, ${title}`,
    kind,
    timeoutMs,
    async open() {
      const access = accessTo(target)
      return { access, fault, ...(seen && { inForce: () => seen(access) }) }
    },
  })

test('a partition outlasts a restart of the container, and is healed afterwards', async () => {
  const access = open()
  const { containerId } = (await pod()) ?? {}
  await using lease = await new Leases({ access, ...runFiles(), kinds: faultKinds }).inject(isolate(node))
  await Promise.allSettled([access.root(node).run('pkill -x httpd')])
  await expect.poll(async () => (await pod())?.containerId, patiently).not.toBe(containerId)
  expect(await isCutOff(access)).toBe(true)
  await lease.heal()
  expect(await isCutOff(access)).toBe(false)
})

test('sidecars do not delay a deletion, its output is kept, and racing callers share the next sidecar', async () => {
  const access = open()
  await untilAnswering(access)
  await access.podNetwork?.(node).run(':')
  const sinceMs = Date.now()
  await access.podOutput?.(node).output(sinceMs)
  await inLab('delete', `pod/${node}`, '--grace-period=600')
  await Promise.all([access, open(), open()].map(untilAnswering))
  expect((await pod())?.object.spec.ephemeralContainers?.filter(each => each.targetContainerName)).toHaveLength(1)
  expect((await access.podOutput?.(node).output(sinceMs))?.map(({ text }) => text)).toEqual(['stopped', 'started'])
})

test("a sidecar exits before it fills the pod's memory", async () => {
  const grow = `python3 -c 'import time; [(b"x" * (3 << 20), time.sleep(0.1)) for _ in range(100)]'`
  await expect(open().root(node).run(grow)).rejects.toMatchObject({ kind: 'broken' })
  await expect.poll(async () => JSON.stringify(await pod()), patiently).toContain('near its memory limit')
  expect((await pod())?.restarts).toBe(0)
})

podFaultContracts(target, node, () => untilAnswering(open()))

test('dismissed sidecars exit', async () => {
  await untilAnswering(open())
  await dismissSidecars(kubernetesOf(target))
  const running = async (): Promise<unknown> =>
    (await pod())?.object.status.ephemeralContainerStatuses?.filter(({ state }) => !state?.terminated)
  await expect.poll(running, patiently).toEqual([])
})
