// Finds a run's processes in /proc, and reads what they use. Each has the path of its context on its command line.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../app/project.ts'

const program = (name: string): string => join(projectRoot, 'app/run', name)

export const programs = {
  runner: program('runner.ts'),
  guardian: program('guardian-process.ts'),
  probes: program('probes-process.ts'),
}

/** Returns all of them, or only those that run the given program. */
export function processesOf(context: string, program?: string): number[] {
  return pids().filter(pid => {
    const words = commandOf(pid).split(' ')
    return pid !== process.pid && words.includes(context) && (program === undefined || words.includes(program))
  })
}

export function childrenOf(parents: number[], name: string): number[] {
  return pids().filter(pid => parents.includes(parentOf(pid)) && commandOf(pid).includes(name))
}

export interface Usage {
  /** including that of children that have ended */
  cpuMs: number
  /** memory that processes share is divided among them */
  megabytes: number
}

/** Linux reports CPU time in these ticks on every architecture that Node supports. */
export const tickMs = 10

/** A process and all its descendants, parents first. */
export function familyOf(root: number): number[] {
  const children = Map.groupBy(pids(), parentOf)
  const family = new Set([root])
  for (const pid of family) for (const child of children.get(pid) ?? []) family.add(child)
  return [...family]
}

/** What a process and all its descendants use. */
export function usageBelow(root: number): Usage {
  const usage = { cpuMs: 0, megabytes: 0 }
  for (const pid of familyOf(root)) {
    for (const ticks of statOf(pid).slice(11, 15)) usage.cpuMs += Number(ticks) * tickMs
    usage.megabytes += (Number(/^Pss:\s+(\d+)/m.exec(read(`/proc/${pid}/smaps_rollup`))?.[1] ?? 0) * 1024) / 1e6
  }
  return usage
}

function pids(): number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter(pid => pid > 0)
}

export function commandOf(pid: number): string {
  return read(`/proc/${pid}/cmdline`).split('\0').join(' ')
}

function parentOf(pid: number): number {
  return Number(statOf(pid)[1])
}

/** The fields after the program's name, as in proc_pid_stat(5). */
function statOf(pid: number): string[] {
  return read(`/proc/${pid}/stat`).split(') ').at(-1)?.split(' ') ?? []
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
