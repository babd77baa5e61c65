// Identifies a process by its PID and start time, because PIDs are reused.
import { readFileSync } from 'node:fs'

export interface ProcessIdentity {
  pid: number
  /** field 22 of /proc/PID/stat, in clock ticks since boot */
  startTime: string
}

/** Undefined if the process does not exist or is a zombie. */
export function identityOf(pid: number): ProcessIdentity | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The process name, in parentheses, may contain any character.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    const [state, startTime] = [fields[0], fields[19]]
    return startTime === undefined || state === 'Z' || state === 'X' ? undefined : { pid, startTime }
  } catch {
    return undefined
  }
}

export function ownIdentity(): ProcessIdentity {
  const own = identityOf(process.pid)
  if (!own) throw new Error('cannot find this process in /proc; Haywire needs Linux')
  return own
}

export function isAlive({ pid, startTime }: ProcessIdentity): boolean {
  return identityOf(pid)?.startTime === startTime
}
