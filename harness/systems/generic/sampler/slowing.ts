// Slows down a client's command that is too costly for its rate. It would fill the CPUs, and cause an outage itself.
import { availableParallelism } from 'node:os'
import { quote } from '../../../access.ts'
import type { CommandExit } from '../../../host/commands.ts'
import { cpuMsIn } from './times.ts'

export const endpointEveryMs = 1000
/** A longer gap between two samples would soon count as missing evidence. */
const longestEndpointEveryMs = 3000
/** At a lower rate, write stalls cannot be measured. */
const longestWriteEveryMs = 1000

/** The cores that the writes may use, and so may each endpoint. The size of a node is not known. */
function coresFor(place: 'node' | 'test host'): number {
  return place === 'node' ? 0.5 : Math.max(0.5, availableParallelism() / 4)
}

/** `cpuMs` is that of all the endpoint's commands in this place. It runs in whole seconds. */
export function endpointIntervalFor(cpuMs: number, place: 'node' | 'test host'): number {
  const everyMs = endpointEveryMs * Math.ceil(cpuMs / coresFor(place) / endpointEveryMs)
  return Math.min(Math.max(everyMs, endpointEveryMs), longestEndpointEveryMs)
}

export function shortestWriteIntervalFor(cpuMs: number): number {
  return Math.min(Math.round(cpuMs / coresFor('test host')), longestWriteEveryMs)
}

const timesMark = 'haywire-cpu-time'

/** Runs a client command, and also returns the CPU time of all its processes, unless it was killed. */
export async function withCpuTime(
  command: string,
  run: (script: string) => Promise<CommandExit>,
): Promise<CommandExit & { cpuMs: number | undefined }> {
  const ended = await run(`sh -c ${quote(command)}\ncode=$?\n{ printf '\\n${timesMark}\\n'\ntimes\n} >&2\nexit $code`)
  const [printed = '', times = ''] = ended.printed.split(timesMark)
  return { ...ended, printed: printed.trim(), cpuMs: cpuMsIn(times) }
}
