// Stops a container with enough time for a clean shutdown, and tells whether it ended in a kill.
import { addAbortListener } from 'node:events'
import { readFileSync } from 'node:fs'
import { constants } from 'node:os'
import type Docker from 'dockerode'
import type { StopEnding } from '../history/schema/fault.ts'
import { killedExitCode } from '../text/no-answer.ts'
import { ignoring } from './attached/docker.ts'

/** The engine kills the container after this long. systemd gives each service 90 s to stop. */
const shutdownS = 120
/** What `docker stop` allows unless the container has a timeout of its own. */
const usualS = 10
const alreadyStopped = 304

/** Undefined if it was not running. Once `hurry` aborts, the container gets no more time than `docker stop` gives. */
export async function stopGracefully(
  container: Docker.Container,
  hurry = new AbortController().signal,
): Promise<StopEnding | undefined> {
  const { Id, State, Config } = await container.inspect()
  const { StopTimeout: ownS, StopSignal: signal } = Config as { StopTimeout?: number; StopSignal?: string }
  const main = mainProcess(State.Pid, Id)
  const isIgnored = main !== undefined && ignoresSignal(main, signal || 'SIGTERM')
  const timeoutS = ownS ?? (isIgnored || hurry.aborted ? usualS : shutdownS)
  const startedMs = performance.now()
  let hurrying: Promise<unknown> | undefined
  using _ = addAbortListener(hurry, () => {
    const t = Math.max(0, Math.ceil(usualS - (performance.now() - startedMs) / 1000))
    if (ownS === undefined && timeoutS > usualS) hurrying = container.stop({ t }).catch(() => undefined)
  })
  await container.stop({ t: timeoutS }).catch(ignoring(alreadyStopped))
  await hurrying
  const waitedMs = Math.round(performance.now() - startedMs)
  if (!State.Running) return undefined
  const isKilled = (await container.inspect()).State.ExitCode === killedExitCode
  const ranOut = timeoutS >= 0 && waitedMs >= timeoutS * 1000
  const extraMs = ownS === undefined && !isIgnored ? waitedMs - usualS * 1000 : 0
  return {
    of: 'container',
    waitedMs,
    ...(isKilled && { killed: !ranOut ? 'early' : isIgnored ? 'signal-ignored' : 'timeout' }),
    ...(extraMs > 0 && { extraMs }),
  }
}

/** A container's PID 1, by its files in /proc. */
export interface MainProcess {
  status: string
  /** the kernel function in which it sleeps; `0` if it runs, or if this user may not see that */
  wchan: string
}

/** These never wait in sigtimedwait(2). */
const plainPrograms = ['sh', 'ash', 'dash', 'bash', 'sleep', 'tail']

/**
 * The kernel drops a signal for PID 1 that is neither caught nor blocked (pid_namespaces(7)). An init such as tini
 * seems to do neither while it waits in sigtimedwait(2), and yet gets the signal.
 */
export function ignoresSignal({ status, wchan }: MainProcess, signal: string): boolean {
  const field = (name: string): string | undefined => new RegExp(`^${name}:\\s+(.+)$`, 'm').exec(status)?.[1]
  const number = numberOf(signal)
  if (number === undefined || number === constants.signals.SIGKILL) return false
  const mayGetIt = ['SigCgt', 'SigBlk'].some(name => {
    const mask = field(name)
    return mask === undefined || ((BigInt(`0x${mask}`) >> BigInt(number - 1)) & 1n) === 1n
  })
  if (mayGetIt) return false
  return wchan === '0' ? plainPrograms.includes(field('Name') ?? '') : !wchan.includes('sigtimedwait')
}

/** Undefined if this host's /proc does not show the container. */
function mainProcess(pid: number, id: string): MainProcess | undefined {
  const read = (file: string): string => readFileSync(`/proc/${pid}/${file}`, 'utf8')
  try {
    return read('cgroup').includes(id) ? { status: read('status'), wchan: read('wchan').trim() || '0' } : undefined
  } catch {
    return undefined
  }
}

/** The engine takes `15`, `TERM` and `SIGTERM`. Undefined for a real-time signal's name. */
function numberOf(signal: string): number | undefined {
  const name = signal.toUpperCase().replace(/^(?:SIG)?/, 'SIG') as NodeJS.Signals
  return Number(signal) || constants.signals[name]
}
