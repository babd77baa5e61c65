// A node made of a PID namespace and a mount namespace, with a /run of its own: its processes end when the test does.
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import type { Access, CommandOptions, Shell } from '../../../harness/access.ts'
import type { Fault, FaultKind } from '../../../harness/fault.ts'
import { searchPath } from '../../../harness/host/programs.ts'
import { Leases, type Lease } from '../../../harness/leases/lease.ts'
import type { Target } from '../../../harness/target/target.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'

const env = { ...process.env, PATH: searchPath() }
const unshare = ['--pid', '--fork', '--kill-child', '--mount-proc', '--net']

/** For a title: empty if sandboxes work here, else why the tests are skipped. */
export const noSandbox: string =
  spawnSync('unshare', [...unshare, 'true'], { env }).status === 0 ? '' : ' (skipped: needs root, for namespaces)'

export interface Sandbox {
  access: MemoryCluster
  /** The words that run a program on the node. */
  launcher: string[]
  /** Runs a command that must exit 0, and returns its trimmed output. */
  sh: (command: string) => Promise<string>
  /** Starts a process of that name, after the words of `launcher`, and waits until it has the name. */
  start: (name: string, launcher?: string) => Promise<void>
  /** From now on the node has no such programs. */
  remove: (...programs: string[]) => Promise<void>
}

/** Its PID 1 is called `init`, its only network is loopback, and its name server is 127.0.0.1. */
export async function sandbox(target?: Target): Promise<Sandbox> {
  const boot = `resolver=$(readlink -f /etc/resolv.conf)
mount -t tmpfs run /run && mkdir -p \${resolver%/*} && { [ -e $resolver ] || : > $resolver; } &&
ip link set lo up && mkdir /run/bin && cp /bin/sh /run/init &&
echo nameserver 127.0.0.1 > /run/resolv.conf && mount --bind /run/resolv.conf /etc/resolv.conf &&
exec /run/init -c 'echo up; read -r _'`
  const first = spawn('unshare', [...unshare, 'sh', '-c', boot], { env, stdio: ['pipe', 'pipe', 'inherit'] })
  onTestFinished(() => void first.kill('SIGKILL'))
  await once(first.stdout, 'data')
  const namespace = (name: string): string => `/proc/${first.pid}/ns/${name}`
  const enter = [`--pid=${namespace('pid_for_children')}`, `--mount=${namespace('mnt')}`, `--net=${namespace('net')}`]
  let path = '/run/bin:/usr/sbin:/usr/bin:/sbin:/bin'
  const root: Shell = {
    run: (command, { signal } = {}) =>
      new Promise(resolve => {
        const words = [...enter, '/bin/sh', '-c', `PATH=${path}\n${command}`]
        execFile('nsenter', words, { env, signal }, (error, stdout, stderr) => {
          resolve({ code: error ? Number(error.code ?? -1) : 0, stdout, stderr, tookMs: 0 })
        })
      }),
    stream: () => Promise.reject(new Error('no streams')),
  }
  const sh = (command: string): Promise<string> => output(root, command)
  return {
    access: new MemoryCluster({ root, ...(target && { target }) }),
    launcher: ['nsenter', ...enter],
    sh,
    async start(name, launcher = '') {
      const count = `$(cat /proc/[0-9]*/comm 2>/dev/null | grep -cx ${name})`
      await sh(`[ -e /run/bin/${name} ] || cp /bin/sleep /run/bin/${name}
before=${count}
${launcher} /run/bin/${name} 600 >/dev/null 2>&1 &
until [ ${count} -gt $before ]; do sleep 0.01; done`)
    },
    async remove(...programs) {
      await sh(`cp -sn /usr/bin/* /usr/sbin/* /run/bin/ 2>/dev/null; cd /run/bin && rm -f ${programs.join(' ')}`)
      path = '/run/bin'
    },
  }
}

export async function output(shell: Shell, command: string, options?: CommandOptions): Promise<string> {
  const { code, stdout, stderr } = await shell.run(command, options)
  if (code !== 0) throw new Error(`${command}\nexited ${code}: ${stderr}`)
  return stdout.trim()
}

/** Injects it with a journal and a history of its own. */
export function inject(access: Access, kind: FaultKind, fault: Fault, files = runFiles()): Promise<Lease> {
  return new Leases({ access, ...files, kinds: { [kind.name]: kind } }).inject(fault)
}
