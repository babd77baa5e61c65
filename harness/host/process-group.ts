// Starts a program in its own process group, so that it can be killed together with its children.
import { spawn, type ChildProcessByStdio } from 'node:child_process'
import { readdirSync } from 'node:fs'
import type { Readable, Writable } from 'node:stream'
import { readIfThere } from './read-file.ts'
import { withoutProxies } from './proxies.ts'

export interface ProcessGroup {
  child: ChildProcessByStdio<Writable | null, Readable, Readable>
  /** Kills the entire group. */
  kill(): void
  /** Also discards the output that has not been read. */
  end(): void
}

interface GroupOptions {
  env: NodeJS.ProcessEnv
  folder: string | undefined
  /** the program's whole input */
  stdin?: string | undefined
  /** the caller writes to `child.stdin` instead */
  keepsInput?: boolean
  /** it talks only to the cluster, so it gets no proxy */
  isClient?: boolean | undefined
}

/** The program has no terminal, so it cannot prompt for a password. */
export function startGroup(
  [program, ...options]: [string, ...string[]],
  { env, folder, stdin, keepsInput, isClient }: GroupOptions,
): ProcessGroup {
  const child = spawn(program, options, {
    detached: true,
    stdio: [stdin === undefined && !keepsInput ? 'ignore' : 'pipe', 'pipe', 'pipe'],
    env: { ...(isClient ? withoutProxies() : process.env), ...env },
    cwd: folder,
  }) as ProcessGroup['child']
  // The program may exit without reading it.
  child.stdin?.on('error', () => undefined)
  if (!keepsInput) child.stdin?.end(stdin)
  const kill = (): void => {
    try {
      if (child.pid) process.kill(-child.pid, 'SIGKILL')
    } catch (error) {
      // All of them have exited already, or the rest runs under sudo.
      if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
  }
  return {
    child,
    kill,
    end() {
      kill()
      // A daemon that the program left behind may hold the pipes open.
      child.stdout.destroy()
      child.stderr.destroy()
    },
  }
}

/** All processes in the same process group as this one. */
export function membersOfGroup(pid: number): number[] {
  const group = groupOf(pid)
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger)
  return group === undefined ? [] : all.filter(other => groupOf(other) === group)
}

/** Field 5 of /proc/PID/stat; the name before it, in parentheses, may contain anything. */
function groupOf(pid: number): string | undefined {
  return readIfThere(`/proc/${pid}/stat`)?.split(') ').at(-1)?.split(' ')[2]
}
