// Decides how many twins can run in parallel on this machine.
import { availableParallelism } from 'node:os'
import { InvalidArgumentError } from 'commander'
import { ExitError, exitCodes } from '../exit.ts'
import type { TwinKind } from '../targets/twins.ts'

/** `auto`: as many as CPU and memory allow */
export type Workers = number | 'auto'

/** Leaves some memory for everything else on the machine. */
const shareForTwins = 0.8

export function workers(text: string): Workers {
  if (text === 'auto') return text
  if (!/^[1-9]\d?$/.test(text)) throw new InvalidArgumentError('Expected a number from 1 to 99, or "auto".')
  return Number(text)
}

interface Wanted {
  workers: Workers
  scenarios: number
  /** the target's name; `twin` is set if Haywire starts the cluster itself */
  target: string
  twin: Pick<TwinKind, 'uses'> | undefined
  /** the given options that work only with a single cluster */
  forOne: string[]
}

interface Machine {
  processors: number
  freeMiB: number
}

function thisMachine(): Machine {
  return { processors: availableParallelism(), freeMiB: process.availableMemory() / 2 ** 20 }
}

/**
 * Returns the requested number, capped by free memory, because running out of memory kills other runs. CPUs count only
 * for `auto`: too few just slow the runs down, and affected scenarios are rerun. Throws ExitError 2 if an option needs
 * a single cluster.
 */
export function workersFor(
  { workers, scenarios, target, twin, forOne }: Wanted,
  machine: Machine = thisMachine(),
): { workers: number; told?: string } {
  if (workers === 1) return { workers }
  if (!twin) return { workers: 1, told: `${target} is a single cluster, so its scenarios run one at a time` }
  if (forOne.length > 0) throw new ExitError(exitCodes.usage, `${forOne.join(', ')} cannot be used with --workers`)
  const { processors, memoryMiB } = twin.uses
  const byMemory = Math.max(1, Math.floor((machine.freeMiB * shareForTwins) / memoryMiB))
  const wanted = Math.min(
    scenarios,
    workers === 'auto' ? Math.max(1, Math.floor(machine.processors / processors)) : workers,
  )
  const count = Math.min(wanted, byMemory)
  const said = count === 1 ? 'one worker' : `${count} workers`
  return { workers: count, told: count < wanted ? `${said}: not enough memory for more` : said }
}
