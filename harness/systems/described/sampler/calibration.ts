// Measures the commands that a run repeats on the nodes, before the first fault and in `target check`.
import type { Access } from '../../../access.ts'
import { sayMs } from '../../../time/duration.ts'
import type { CommandInspection } from '../../setup.ts'
import type { Calibrated } from '../../system.ts'
import { features } from '../features.ts'
import type { DescribedTarget } from '../target.ts'
import { statusCommandsOn, type NodeCommand } from './commands.ts'
import { notInstalled } from './installed.ts'
import { measureCommand, type Measurement } from './measure.ts'
import { calibrationProbe, cpuShare, paceFor, type Calibration, type Cost } from './pace.ts'

export async function calibrate(access: Access<DescribedTarget>, signal: AbortSignal): Promise<Calibrated> {
  const measured = await measureAll(access, signal)
  return {
    problems: [...problemsIn(measured), ...(await notInstalled(access, signal))],
    samples: measured.map(one => ({ probe: calibrationProbe, node: one.node, value: calibrationOf(one, measured) })),
  }
}

/** Shows each command's cost on the node where it is highest. */
export function calibrationTrials(target: DescribedTarget): CommandInspection<DescribedTarget>[] {
  const see = async (access: Access<DescribedTarget>, signal: AbortSignal): Promise<string> => {
    const { problems, samples } = await calibrate(access, signal)
    const measured = samples.map(({ value }) => value as Calibration)
    if (problems.length > 0) throw new Error(problems.join('\n'))
    return [...Map.groupBy(measured, ({ key }) => key).values()]
      .map(all => all.reduce((most, one) => (one.cpuMs > most.cpuMs ? one : most)))
      .map(sayCost)
      .join('\n')
  }
  return commandsOf(target).length > 0 ? [{ key: 'commands.calibration', see }] : []
}

function commandsOf(target: DescribedTarget): NodeCommand[] {
  return [
    ...target.nodes.flatMap(({ name }) => statusCommandsOn(target, name)),
    ...features.flatMap(feature => feature.commands?.(target) ?? []),
  ]
}

/** One command at a time on each node, so that they do not slow each other down. */
async function measureAll(access: Access<DescribedTarget>, signal: AbortSignal): Promise<Measurement[]> {
  const byNode = [...Map.groupBy(commandsOf(access.target), ({ node }) => node).values()].map(async commands => {
    const measured: Measurement[] = []
    for (const command of commands) measured.push(await measureCommand(access, command, signal))
    return measured
  })
  return (await Promise.all(byNode)).flat()
}

/** One for each command, however many nodes it affects. */
function problemsIn(measured: Measurement[]): string[] {
  return [...Map.groupBy(measured, ({ key }) => key).values()].flatMap(
    all => all.find(({ problem }) => problem !== undefined)?.problem ?? [],
  )
}

function calibrationOf({ key, node, probe, runs, cpuMs, tookMs }: Measurement, all: Measurement[]): Calibration {
  const together = all.filter(other => other.node === node && other.probe === probe)
  const sum = (part: keyof Cost): number => together.reduce((total, other) => total + other[part], 0)
  const sampled = probe && paceFor(probe, { cpuMs: sum('cpuMs'), tookMs: sum('tookMs') })
  return { key, runs, cpuMs, tookMs, ...(sampled && { sampled }) }
}

function sayCost({ key, runs, cpuMs, tookMs, sampled }: Calibration): string {
  const cost = `${key}: takes ${sayMs(tookMs)}, ${sayMs(cpuMs)} of CPU (${runs} runs)`
  if (!sampled) return cost
  const paced = `${cost}; runs every ${sayMs(sampled.everyMs)}, timeout ${sayMs(sampled.timeoutMs)}`
  const share = cpuMs / sampled.everyMs
  return share > cpuShare
    ? `${paced}\nwarning: that is ${Math.round(100 * share)} % of a core on each node. Use a lighter command`
    : paced
}
