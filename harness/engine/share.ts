// Gives twins and the harness a large share of the CPU. By default a cgroup weighs as much as one process, so a twin
// would be starved by a parallel build. Haywire's engine, its containers and the harness therefore get their own
// heavily weighted cgroup, which is removed with the engine.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readIfThere } from '../host/read-file.ts'

/** The cgroup's name below the root. Each container has its own cgroup inside it. */
export const groupName = 'haywire'
const cgroups = '/sys/fs/cgroup'

/** In units of one host process. A starting twin keeps both CPUs busy, and must not starve the harness or engine. */
export const weights = { all: 64, harness: 4, engine: 2, browser: 1 }

interface Group {
  path: string
  /** the name of its weight file; `one` is the weight of a single process */
  weight: string
  one: number
}

/** In cgroup v1 the group is in the cpu hierarchy. In v2 there is only one hierarchy. */
function ownGroup(root: string): Group {
  return existsSync(join(root, 'cpu'))
    ? { path: join(root, 'cpu', groupName), weight: 'cpu.shares', one: 1024 }
    : { path: join(root, groupName), weight: 'cpu.weight', one: 100 }
}

/**
 * Moves a process, with its future children, into the group. Does nothing if the host does not allow it, for example
 * without root or inside a container.
 */
export function takeShare(part: 'harness' | 'engine' | 'browser', pid: number, root = cgroups): void {
  const own = join(ownGroup(root).path, part)
  try {
    mkdirSync(own, { recursive: true })
    writeFileSync(join(own, 'cgroup.procs'), String(pid))
  } catch {
    return
  }
  weigh(root)
}

/** Moves this process into the group, but only if Haywire's engine is in it, as only the engine removes the group. */
export function joinEngine(root = cgroups): void {
  if (existsSync(join(ownGroup(root).path, 'engine'))) takeShare('harness', process.pid, root)
}

/**
 * Moves a browser's processes out of the harness's group, into one that weighs as much as a node. With the harness's
 * weight, a page load would leave a node a fifth of a CPU, and an emulated VM on it would answer seconds late.
 */
export async function lowerBrowserShare(pids: () => Promise<number[]>, root = cgroups): Promise<void> {
  const harness = readIfThere(join(ownGroup(root).path, 'harness', 'cgroup.procs'))?.split('\n')
  if (harness?.includes(String(process.pid))) for (const pid of await pids()) takeShare('browser', pid, root)
}

/**
 * Writes all weights, if the group exists. In cgroup v2 the weight files appear only once a container runs, when the
 * engine enables the CPU controller for the parent groups.
 */
export function weigh(root = cgroups): void {
  const { path, weight, one } = ownGroup(root)
  for (const [part, processes] of Object.entries(weights)) {
    const file = join(path, part === 'all' ? '' : part, weight)
    try {
      if (existsSync(file)) writeFileSync(file, String(one * processes))
    } catch {
      // The group belongs to another user's engine, or is mounted read-only.
    }
  }
}
