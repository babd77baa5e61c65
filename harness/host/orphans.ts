// Kills the process groups that are still running when Haywire dies, because their timeouts die with it.
import { spawn, type ChildProcess } from 'node:child_process'
import type { Socket } from 'node:net'

/** Each line lists all groups. The input ends when this process does, even after `kill -9`. */
const watching = 'while read -r line; do groups=$line; done; [ -z "$groups" ] || kill -s KILL -- $groups'

const groups = new Set<number>()
let watcher: ChildProcess | undefined

/** `leader` leads its own process group. What it leaves in the background once it has ended is not killed. */
export function killIfOrphaned(leader: ChildProcess): void {
  const { pid } = leader
  if (pid === undefined) return
  groups.add(pid)
  tellWatcher()
  leader.once('close', () => {
    groups.delete(pid)
    tellWatcher()
  })
}

function tellWatcher(): void {
  watcher ??= startWatcher()
  watcher.stdin?.write(`${Array.from(groups, group => -group).join(' ')}\n`)
}

/** It has its own process group, so that a signal to Haywire's group does not reach it. */
function startWatcher(): ChildProcess {
  const child = spawn('sh', ['-c', watching], { detached: true, stdio: ['pipe', 'ignore', 'ignore'], cwd: '/' })
  const forget = (): void => void (watcher = undefined)
  child.on('error', forget).on('exit', forget).unref()
  ;(child.stdin as Socket | undefined)?.on('error', () => undefined).unref()
  return child
}
