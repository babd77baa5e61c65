// A kill hits the service that was named and nothing else, and `target check` says beforehand what that is.
import { describe, expect, test } from 'vitest'
import type { Access } from '../../../../harness/access.ts'
import { killProcess, killProcessKind } from '../../../../harness/faults/process/kill-process.ts'
import { breakDns, breakDnsKind } from '../../../../harness/faults/network/break-dns.ts'
import { findProcessScript } from '../../../../harness/faults/own-program.ts'
import { pauseProcess, pauseProcessKind } from '../../../../harness/faults/process/pause-process.ts'
import { runsAs } from '../../../../harness/faults/process/processes.ts'
import { setup } from '../../../../harness/systems/generic/setup.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { memoryTarget } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { untilEnd } from '../../../until-end.ts'
import { inject, noSandbox, sandbox, type Sandbox } from '../sandbox.ts'

const node = 'primary-node'
const inContainer = 'unshare --pid --fork'
const running = (name: string): string => `grep -s '(${name}) S' /proc/[0-9]*/stat | wc -l`
const serve = (port: number): string => `python3 -c 'import os, socket, time
server = ${port} and socket.create_server(("127.0.0.1", ${port}))
if os.fork() == 0: os.fork(); os.closerange(0, 3); time.sleep(600)'`

function describedNode(...services: string[]): Promise<Sandbox> {
  const described = { doors: {}, onNodes: { services }, onThisHost: {}, promises: [] }
  return sandbox({ ...memoryTarget, nodes: memoryTarget.nodes.slice(0, 1), ...described })
}

async function targetCheck({ access }: Sandbox): Promise<string | undefined> {
  const described = access as Access as Access<GenericTarget>
  const sample = setup.looks?.(described.target).find(({ key }) => key === 'onNodes.services')
  return sample?.see(described, untilEnd())
}

describe.skipIf(noSandbox)(`processes that are named in a fault${noSandbox}`, () => {
  test('are left alone if some of that name run in a container', async () => {
    const machine = await describedNode('web')
    await machine.start('web')
    await machine.start('web', inContainer)
    const refusal =
      /processes called web run in 2 PID namespaces of primary-node, so some may belong to unrelated containers: \d+ in pid:\[\d+\]; \d+ in pid:\[\d+\]\. Name the systemd unit or scope instead/
    await expect(inject(machine.access, killProcessKind, killProcess(node, 'web'))).rejects.toThrow(refusal)
    await expect(inject(machine.access, pauseProcessKind, pauseProcess(node, 'web'))).rejects.toThrow(refusal)
    await expect(targetCheck(machine)).rejects.toThrow(refusal)
    expect(await machine.sh(running('web'))).toBe('2')
  })

  test('are killed if all run in one container, and the healing says that they stay dead', async () => {
    const machine = await describedNode('web')
    await machine.start('web', inContainer)
    expect(await targetCheck(machine)).toMatch(
      /^web: PID \d+ \(not restarted after a kill without `onNodes.start`\) on primary-node$/,
    )
    const files = runFiles()
    await (await inject(machine.access, killProcessKind, killProcess(node, 'web'), files)).heal()
    expect(await machine.sh(running('web'))).toBe('0')
    expect(files.faults().at(-1)?.detail).toBe(
      'web on primary-node is not running, and Haywire has not started it: that is left to the cluster',
    )
  })

  test('are refused by `target check` if one is PID 1, which still counts as running', async () => {
    const machine = await describedNode('init')
    await expect(targetCheck(machine)).rejects.toThrow(
      'init on primary-node is PID 1, which cannot be killed or paused from inside the node',
    )
    expect(await runsAs({ names: ['init'] }, node, { access: machine.access, signal: untilEnd() })).toBe('process')
  })

  test('are refused by `target check` if there are none', async () => {
    await expect(targetCheck(await describedNode('web'))).rejects.toThrow('web has no processes on any node')
  })

  test("are those of the instance with the endpoint's port, or else none", async () => {
    const { access, sh } = await describedNode('python3')
    await Promise.all([5432, 5433].map(port => sh(serve(port))))
    const kill = (): Promise<AsyncDisposable> => inject(access, killProcessKind, killProcess(node, 'python3'))
    await expect(kill()).rejects.toThrow('primary-node runs several instances of python3')
    Object.assign(access.target, { doors: { sql: { url: 'tcp://NODE:5433', ports: { [node]: 5432 } } } })
    {
      await using _paused = await inject(access, pauseProcessKind, pauseProcess(node, 'python3'))
      expect(await sh(running('python3'))).toBe('2')
    }
    await using _killed = await kill()
    expect(await sh(`${running('python3')}; ss -Hltn | grep -o ':543.'`)).toBe('2\n:5433')
  })

  test.for<[string, string, number, number[], string?]>([
    ['beside a peer that serves', 'tcp://vip:5432', 5433, [5432], 'unlike the one under test on another node'],
    ['while no node serves', 'tcp://NODE:5432', 5433, [5433], 'no node is seen to listen on a port of the target'],
    ['beside a peer with two', 'tcp://proxy:5000', 5433, [5432, 5433], 'another node runs several'],
    ['behind a proxy', 'tcp://proxy:5000', 5432, [5432]],
    ['a standby without a port', 'tcp://vip:5432', 0, [5432]],
  ])('are spared if the only instance may be unrelated: %s', async ([, url, port, ofPeer, refusal]) => {
    const target = { ...memoryTarget, doors: { sql: { url } } }
    const [own, peer] = await Promise.all([sandbox(target), sandbox()])
    await Promise.all([own.sh(serve(port)), ...ofPeer.map(one => peer.sh(serve(one)))])
    const shell = own.access.root(node)
    own.access.root = name => (name === node ? shell : peer.access.root(name))
    const outcome = await inject(own.access, killProcessKind, killProcess(node, 'python3')).then(() => 'killed', String)
    expect(outcome).toContain(refusal ?? 'killed')
    expect(await own.sh(running('python3'))).toBe(refusal ? '2' : '0')
  })

  test('do not include our own programs', async () => {
    const { access, sh } = await sandbox()
    await using wrong = await inject(access, breakDnsKind, breakDns(node, 'wrong address'))
    const ours = await sh(findProcessScript(wrong.id))
    await sh(`python3 -c 'import time; time.sleep(600)' >/dev/null 2>&1 &`)
    await expect.poll(() => sh(running('python3')), { timeout: 30_000 }).toBe('2')
    await (await inject(access, killProcessKind, killProcess(node, 'python3'))).heal()
    expect(await sh(`${running('python3')}; ${findProcessScript(wrong.id)}`)).toBe(`1\n${ours}`)
  })
})

describe.skipIf(noSandbox)(`a program of ours on a node without pgrep and pkill${noSandbox}`, () => {
  test('is found, and ended by the healing', async () => {
    const { access, sh, remove } = await sandbox()
    await remove('pgrep', 'pkill')
    const lease = await inject(access, breakDnsKind, breakDns(node, 'wrong address'))
    const pid = await sh(findProcessScript(lease.id))
    expect(await sh(`cat /proc/${pid}/cmdline`)).toContain(`/run/haywire-${lease.id}.py`)
    await lease.heal()
    expect(await sh(`cat /proc/${pid}/cmdline 2>/dev/null; :`)).toBe('')
  })
})
