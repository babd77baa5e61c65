// The faults that the crash test injects into Haywire itself: kills, a full disk, hanging SSH and cancelled jobs.
import { closeSync, existsSync, openSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { runningDaemon } from '../harness/engine/private.ts'
import { readRunContext } from '../harness/run-context.ts'
import { engineOf } from './bench.ts'
import { childrenOf, familyOf, processesOf, programs } from './run-processes.ts'

export interface Run {
  pid: number
  folder: string
  /** its output */
  log: string
  context: string
  journal: string
  ended: Promise<number | null>
  /** whether the command was interrupted, has exited or has its verdict */
  isOver(): boolean
  /** Closes the reading end of its output. */
  closeOutput(): void
}

/** Picks one item, using the crash test's seed. */
export type Pick = <T>(from: T[]) => T

/** A fault in Haywire itself. `strike` returns what it hit, or undefined if there was nothing to hit. */
export interface Trouble {
  strike(run: Run, pick: Pick): string | undefined | Promise<string | undefined>
  /** whether the run may still pass, because it lost no evidence */
  mayPass: boolean
  /** a fault may stay in the journal until `haywire heal`, because its heal cannot be done or cannot be recorded */
  needsHeal?: true
  /** unless it is killed, the command must exit 130 with its reports written */
  interrupts?: true
}

export const troubles: Record<string, Trouble> = {
  harness: { strike: run => kill([run.pid]), mayPass: false },
  runner: { strike: ({ context }) => kill(processesOf(context, programs.runner)), mayPass: false },
  guardian: { strike: ({ context }) => kill(processesOf(context, programs.guardian)), mayPass: true },
  probes: { strike: ({ context }) => kill(processesOf(context, programs.probes)), mayPass: false },
  browser: {
    strike: ({ context }) =>
      kill(
        childrenOf([...processesOf(context, programs.runner), ...processesOf(context, programs.probes)], 'chromium'),
      ),
    mayPass: true,
  },
  engine: { strike: () => kill([runningDaemon()?.pid ?? 0]), mayPass: true, needsHeal: true },
  disk: { strike: fillDisk, mayPass: false, needsHeal: true },
  ssh: { strike: hangSsh, mayPass: true },
  pipe: losingOutput(() => 'sent no signal'),
  tee: losingOutput(({ pid }) => kill([pid], 'SIGINT')),
  terminal: losingOutput(({ pid }) => kill([pid], 'SIGHUP')),
  github: { strike: cancelLikeGitHub, mayPass: false, needsHeal: true, interrupts: true },
  gitlab: { strike: ({ pid }) => kill([pid], 'SIGTERM'), mayPass: false, interrupts: true },
  jenkins: losingOutput(run => kill(jobOf(run).reverse(), 'SIGTERM')),
}

/** How long SSH hangs: longer than any single SSH timeout. */
const sshHangsMs = 40_000

/** Signals the processes, if there are any. */
function kill(found: number[], signal: NodeJS.Signals = 'SIGKILL'): string | undefined {
  const pids = found.filter(pid => {
    try {
      return pid > 0 && process.kill(pid, signal)
    } catch {
      return false
    }
  })
  return pids.length === 0 ? undefined : `sent ${signal} to ${pids.join(' ')}`
}

function losingOutput(signal: (run: Run) => string | undefined): Trouble {
  const strike = (run: Run): string | undefined => {
    run.closeOutput()
    const sent = signal(run)
    return sent && `closed its output and ${sent}`
  }
  return { strike, mayPass: false, interrupts: true }
}

/** GitHub's runner sends SIGINT, after 7.5 s SIGTERM, and after another 2.5 s kills the process tree. */
async function cancelLikeGitHub(run: Run): Promise<string | undefined> {
  const outlasts = (ms: number): Promise<boolean> => Promise.race([run.ended.then(() => false), pause(ms, true)])
  const sent = [kill([run.pid], 'SIGINT')]
  if (await outlasts(7500)) sent.push(kill([run.pid], 'SIGTERM'))
  if (await outlasts(2500)) sent.push(kill(jobOf(run)))
  return sent[0] && sent.join(', ')
}

/** The command and its descendants, without a container engine that it has started. */
function jobOf({ pid }: Run): number[] {
  const daemon = runningDaemon()
  const engine = daemon ? familyOf(daemon.pid) : []
  return familyOf(pid).filter(each => !engine.includes(each))
}

/** Fills the disk to the last byte while the run keeps writing. */
function fillDisk({ folder }: Run): string | undefined {
  const file = openSync(join(folder, '..', 'full'), 'w')
  const megabyte = Buffer.alloc(1024 * 1024)
  try {
    for (;;) if (writeSync(file, megabyte) === 0) return undefined
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error
    return 'filled its disk'
  } finally {
    closeSync(file)
  }
}

/** Suspends all SSH server processes on one node. They resume by themselves. */
async function hangSsh({ context }: Run, pick: Pick): Promise<string | undefined> {
  if (!existsSync(context)) return undefined
  const { engine, containers } = engineOf(readRunContext(context).target)
  const [node, container] = pick(Object.entries(containers))
  const { code } = await engine
    .execute(container, [
      'sh',
      '-c',
      `pkill -STOP -x sshd && setsid sh -c 'sleep ${sshHangsMs / 1000}; ` +
        `pkill -CONT -x sshd' >/dev/null 2>&1 </dev/null &`,
    ])
    .catch(() => ({ code: 1 }))
  return code === 0 ? `stopped the SSH server of ${node}` : undefined
}
