// Faults keep the contract in memory and on this host; test/on-cluster/ has those that need a cluster.
import { execFileSync, spawn } from 'node:child_process'
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { AccessError, type Shell } from '../../../harness/access.ts'
import type { Fault } from '../../../harness/fault.ts'
import { centralBehaviour, centralBehaviourKind } from '../../../harness/systems/ssm/faults/central-behaviour.ts'
import { clockOffset, clockOffsetKind } from '../../../harness/faults/clock/clock-offset.ts'
import { diskFull, diskFullKind } from '../../../harness/faults/disk/disk-full.ts'
import { diskReadOnly, diskReadOnlyKind } from '../../../harness/faults/disk/disk-read-only.ts'
import { freezeNode, freezeNodeKind } from '../../../harness/faults/node/freeze-node.ts'
import { haStop, haStopKind } from '../../../harness/systems/ssm/faults/ha-stop.ts'
import { killProcess, killProcessKind, killProcessWith } from '../../../harness/faults/process/kill-process.ts'
import { pauseProcess, pauseProcessKind } from '../../../harness/faults/process/pause-process.ts'
import { powerOff, powerOffKind } from '../../../harness/faults/node/power-off.ts'
import { shutDown, shutDownKind } from '../../../harness/faults/node/shut-down.ts'
import { stopService, stopServiceKind } from '../../../harness/faults/process/stop-service.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { DiskOfOurOwn } from './disk/disk-of-our-own.ts'
import { faultContract, type ContractOptions, type Subject } from './contract.ts'

const shared = new MemoryCluster()
faultContract({
  title: 'in memory',
  kind: haStopKind,
  open: async () => ({
    access: shared,
    fault: haStop('primary-node'),
    inForce: async () => !shared.clusterRuns['primary-node'],
  }),
})
faultContract({
  title: 'in memory',
  kind: powerOffKind,
  open: async () => ({
    access: shared,
    fault: powerOff('primary-node'),
    inForce: async () => shared.power_['primary-node'] === 'off',
  }),
})
const shuttingDown: MemoryCluster = new MemoryCluster({
  root: {
    async run() {
      shuttingDown.power_['primary-node'] = 'off'
      throw new AccessError('broken', 'the connection was closed')
    },
    stream: () => Promise.reject(new Error('no streams')),
  },
})
faultContract({
  title: 'in memory',
  kind: shutDownKind,
  open: async () => ({
    access: shuttingDown,
    fault: shutDown('primary-node'),
    inForce: async () => shuttingDown.power_['primary-node'] === 'off',
  }),
})
const frozenShell = (cluster: MemoryCluster): Shell => ({
  run: async () => {
    if (cluster.frozen.size > 0) throw new AccessError('timeout', 'no answer')
    return { code: 0, stdout: '', stderr: '', tookMs: 1 }
  },
  stream: () => Promise.reject(new Error('no streams')),
})
const freezing: MemoryCluster = new MemoryCluster({
  root: {
    run: (...call) => frozenShell(freezing).run(...call),
    stream: (...call) => frozenShell(freezing).stream(...call),
  },
})
faultContract({
  title: 'in memory',
  kind: freezeNodeKind,
  open: async () => ({
    access: freezing,
    fault: freezeNode('primary-node'),
    inForce: async () => freezing.frozen.has('primary-node'),
  }),
})
for (const behaviour of [
  { is: 'slow', seconds: 5 },
  { is: 'refuse' },
  { is: 'away' },
  { is: 'short-lived', seconds: 15 },
] as const) {
  faultContract({
    title: `in memory, ${behaviour.is}`,
    kind: centralBehaviourKind,
    open: async () => ({
      access: shared,
      fault: centralBehaviour(behaviour),
      inForce: async () =>
        shared.centralSays.behaviour !== '{"behaviour": "normal"}' || shared.centralSays.certificates !== 'default',
    }),
  })
}

const rootNeeded =
  process.getuid?.() === 0 && existsSync('/proc/self/stat')
    ? undefined
    : 'needs root on Linux, to write the undo into /run'
const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
const started: number[] = []
afterAll(() => {
  for (const pid of started) if (isVictim(pid)) process.kill(pid, 'SIGKILL')
  rmSync(folder, { recursive: true })
})

faultContract({
  title: 'on this host, a process by its name',
  kind: pauseProcessKind,
  skip: rootNeeded,
  open: () => onThisHost('hw-pause-me', name => pauseProcess('primary-node', name), 'T'),
})
faultContract({
  title: 'on this host, a process by its name',
  kind: killProcessKind,
  skip: rootNeeded,
  open: () => onThisHost('hw-kill-me', name => killProcess('primary-node', name), undefined),
})
faultContract({
  title: 'on this host, a process by its name and an argument',
  kind: killProcessKind,
  skip: rootNeeded,
  open: () => onThisHost('hw-kill-me-too', name => killProcessWith('primary-node', '600', name), undefined),
})
faultContract({
  title: 'on this host, a unit of a systemd that is a file',
  kind: stopServiceKind,
  skip: rootNeeded,
  open: async () => {
    const state = join(folder, 'unit')
    const systemctl = `systemctl() {
      case $1 in
        show) echo Id=web.service; echo ControlGroup=/web; echo ActiveState=$(cat ${state} 2>/dev/null || echo active);;
        stop) echo inactive > ${state};;
        start) rm -f ${state};;
        is-active) return 3;;
      esac
    }`
    const root: Shell = {
      ...localShell,
      run: (command, options) => localShell.run(`${systemctl}\n${command}`, options),
    }
    return {
      access: new MemoryCluster({ root }),
      fault: stopService('primary-node', 'web'),
      inForce: async () => existsSync(state),
    }
  },
})

for (const by of [{ ahead: '10min' }, { behind: '2min' }] as const) {
  faultContract({
    title: `on this host, ${Object.keys(by).join()}, a clock in a file`,
    kind: clockOffsetKind,
    skip: rootNeeded,
    open: async () => {
      const file = join(folder, 'offset')
      const clock = {
        set: 'echo $HAYWIRE_OFFSET_S > ${FILE:?}',
        unset: 'rm -f ${FILE:?}',
        show: 'date -d "$(cat "$FILE" 2>/dev/null || echo 0) seconds" +%s',
      }
      const target = { ...memoryTarget, clocks: { product: clock }, onNodes: { env: { FILE: file } } }
      return {
        access: new MemoryCluster({ root: localShell, target }),
        fault: clockOffset('primary-node', 'product', by),
        inForce: async () => existsSync(file),
      }
    },
  })
}

/** A process of our own with a name of its own; started anew where it was killed. */
async function onThisHost(name: string, fault: (name: string) => Fault, state: 'T' | undefined): Promise<Subject> {
  const program = join(folder, name)
  if (!existsSync(program))
    copyFileSync(execFileSync('sh', ['-c', 'command -v sleep'], { encoding: 'utf8' }).trim(), program)
  const alive = started.filter(pid => isVictim(pid) && readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === name)
  if (alive.length === 0) started.push(spawn(program, ['600'], { stdio: 'ignore' }).pid ?? 0)
  const access = new MemoryCluster({ root: localShell })
  // A killed process stays killed: whether it comes back is the product's affair.
  return state === undefined
    ? { access, fault: fault(name) }
    : { access, fault: fault(name), inForce: async () => started.some(pid => stateOf(pid) === state) }
}

function isVictim(pid: number): boolean {
  return (
    existsSync(`/proc/${pid}/exe`) &&
    stateOf(pid) !== 'Z' &&
    readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith(folder)
  )
}

function stateOf(pid: number): string | undefined {
  return existsSync(`/proc/${pid}/stat`) ? /\) (\S)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1] : undefined
}

for (const type of ['ext4', 'xfs'] as const)
  faultContract({
    title: `on this host, ${type} in a file`,
    kind: diskFullKind,
    ...onDisk(type, diskFull, path => `[ -e ${path}/*.fill ]`),
  })
faultContract({
  title: 'on this host, ext4 in a file',
  kind: diskReadOnlyKind,
  ...onDisk('ext4', diskReadOnly, path => `! touch ${path}/file`),
})

function onDisk(
  type: 'ext4' | 'xfs',
  fault: (node: string) => Fault,
  inForce: (path: string) => string,
): Pick<ContractOptions, 'open' | 'skip'> {
  const disk = rootNeeded ?? DiskOfOurOwn.make(type)
  if (typeof disk === 'string') return { skip: disk, open: () => Promise.reject(new Error(disk)) }
  afterAll(() => disk.end())
  const access = new MemoryCluster({
    root: disk.shell,
    target: { ...memoryTarget, databaseDisk: { path: disk.path, user: 'root', largestGiB: 1 } },
    boots: () => disk.mountAnew(),
  })
  return { open: async () => ({ access, fault: fault('primary-node'), inForce: () => disk.holds(inForce(disk.path)) }) }
}
