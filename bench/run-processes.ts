// Finds a run's processes by the path of its context, which each has on its command line.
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

function pids(): number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter(pid => pid > 0)
}

export function commandOf(pid: number): string {
  return read(`/proc/${pid}/cmdline`).split('\0').join(' ')
}

function parentOf(pid: number): number {
  return Number(read(`/proc/${pid}/stat`).split(') ').at(-1)?.split(' ')[1])
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
