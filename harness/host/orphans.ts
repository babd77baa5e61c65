// Ends the process groups that are still running when Haywire dies, because their timeouts die with it.
import { spawn, type ChildProcess } from 'node:child_process'
import { readdirSync } from 'node:fs'
import type { Socket } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { identityOf, type ProcessIdentity } from './process-identity.ts'
import { readIfThere } from './read-file.ts'

const tickMs = 200

/** Each line lists all groups as LEADER:TICKS. The input ends when this process does, even after `kill -9`. */
const watching = `while read -r line; do groups=$line; done
end() {
  while [ "$2" -gt 0 ]; do
    grep -qs '^State:.[^ZX]' "/proc/$1/status" || return
    sleep ${tickMs / 1000}
    set -- "$1" $(($2 - 1))
  done
  kill -s KILL -- "-$1"
}
for group in $groups; do end "\${group%:*}" "\${group#*:}" & done
wait`

/** the ticks that each leader gets */
const groups = new Map<number, number>()
let watcher: ChildProcess | undefined

/**
 * `leader` leads its own process group, which is killed `afterMs` after Haywire has died. What it leaves in the
 * background once it has ended is not killed.
 */
export function killIfOrphaned(leader: ChildProcess, afterMs: number): void {
  const { pid } = leader
  if (pid === undefined) return
  groups.set(pid, Math.ceil(afterMs / tickMs))
  tellWatcher()
  leader.once('close', () => {
    groups.delete(pid)
    tellWatcher()
  })
}

/** Waits until the programs that a dead process had started have finished, or were killed at their timeouts. */
export async function untilOrphansEnd(dead: ProcessIdentity, signal?: AbortSignal): Promise<void> {
  const name = watcherOf(dead)
  const isWatcher = (pid: string): boolean => readIfThere(`/proc/${pid}/cmdline`)?.endsWith(`\0${name}\0`) === true
  for (const pid of readdirSync('/proc').filter(entry => /^\d+$/.test(entry)))
    while (isWatcher(pid)) await pause(tickMs, undefined, { signal })
}

function watcherOf({ pid, startTime }: ProcessIdentity): string {
  return `orphans-of-${pid}-${startTime}`
}

function tellWatcher(): void {
  watcher ??= startWatcher()
  watcher.stdin?.write(`${Array.from(groups, group => group.join(':')).join(' ')}\n`)
}

/** It has its own process group, so that a signal to Haywire's group does not reach it. */
function startWatcher(): ChildProcess {
  const name = watcherOf(identityOf(process.pid) ?? { pid: process.pid, startTime: '' })
  const child = spawn('sh', ['-c', watching, name], { detached: true, stdio: ['pipe', 'ignore', 'ignore'], cwd: '/' })
  const forget = (): void => void (watcher = undefined)
  child.on('error', forget).on('exit', forget).unref()
  ;(child.stdin as Socket | undefined)?.on('error', () => undefined).unref()
  return child
}
