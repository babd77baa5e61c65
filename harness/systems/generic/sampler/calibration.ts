// Measures the commands that a run repeats, before the first fault and in `target check`.
import type { Access } from '../../../access.ts'
import { listed } from '../../../checks/analysis/format.ts'
import type { Calibration } from '../../../history/schema/machine-samples.ts'
import type { TargetNode } from '../../../target/target.ts'
import { sayMs } from '../../../time/duration.ts'
import type { CommandInspection } from '../../contract/setup.ts'
import type { Calibrated } from '../../contract/system.ts'
import { measuredEndpoints, measuredOnPrimary } from '../command-endpoints.ts'
import { features } from '../features.ts'
import { staysRunning } from '../repeated-client.ts'
import type { GenericTarget } from '../target.ts'
import { servicesOf } from '../topology/members.ts'
import { costCaveats, remoteCaveats } from './caveats.ts'
import { statusCommandsOn, type RepeatedCommand } from './commands.ts'
import { notInstalled } from './installed.ts'
import { measureCommand, type Measurement } from './measure.ts'
import { calibrationProbe, paceFor, pollRestMs, type Cost } from './pace.ts'
import { endpointEveryMs, endpointIntervalFor } from './slowing.ts'
import { endpointAmbiguities } from '../endpoint-ambiguity.ts'
import { answeringStandbys } from '../endpoint-trials.ts'

export async function calibrate(access: Access<GenericTarget>, signal: AbortSignal): Promise<Calibrated> {
  const { target } = access
  const [status, endpoints, ambiguities, standbys] = await Promise.all([
    measureAll(access, statusCommandsOf(target), signal),
    measureAll(access, measuredEndpoints(target), signal),
    endpointAmbiguities(access, signal),
    answeringStandbys(access),
  ])
  const others = await measureAll(access, featureCommandsOf(target, primaryIn(status, target)), signal)
  const measured = [...status, ...endpoints, ...others]
  return {
    problems: [...problemsIn(measured), ...ambiguities, ...standbys, ...(await notInstalled(access, signal))],
    samples: measured.map(one => ({
      probe: calibrationProbe,
      ...(one.node && { node: one.node }),
      value: calibrationOf(one, measured),
    })),
  }
}

/** Shows each command's cost on the node where it is highest. */
export function calibrationTrials(target: GenericTarget): CommandInspection<GenericTarget>[] {
  const see = async (access: Access<GenericTarget>, signal: AbortSignal): Promise<string> => {
    const { problems, samples } = await calibrate(access, signal)
    if (problems.length > 0) throw new Error(problems.join('\n'))
    const byNode = [...Map.groupBy(samples, ({ node }) => node).values()].map(all =>
      all.map(({ value }) => value as Calibration),
    )
    const costs = [...Map.groupBy(byNode.flat(), ({ key }) => key).values()]
      .map(all => all.reduce((most, one) => (one.cpuMs > most.cpuMs ? one : most)))
      .filter(({ runs }) => runs > 0)
      .map(sayCost)
    return [
      ...costs,
      ...remoteCaveats(byNode),
      ...costCaveats(byNode).map(caveat => `warning: ${caveat}. Use a lighter command`),
    ].join('\n')
  }
  const commands = [...statusCommandsOf(target), ...measuredEndpoints(target), ...featureCommandsOf(target, undefined)]
  return commands.length > 0 ? [{ key: 'commands.calibration', see }] : []
}

function statusCommandsOf(target: GenericTarget): RepeatedCommand[] {
  return target.nodes.flatMap(({ name }) => statusCommandsOn(target, name))
}

function featureCommandsOf(target: GenericTarget, primary: TargetNode | undefined): RepeatedCommand[] {
  return [
    ...measuredOnPrimary(target, primary),
    ...features.flatMap(feature => feature.commands?.(target, primary) ?? []),
  ]
}

/** The only node that was primary in every run. Of several services, the first counts. */
function primaryIn(status: Measurement[], target: GenericTarget): TargetNode | undefined {
  const { nodes, activeActive } = target
  const [first] = servicesOf(target)
  const [primary, other] = nodes.filter(
    ({ name }) =>
      first?.nodes.includes(name) !== false &&
      status.find(({ node, probe }) => node === name && probe === 'flight')?.succeeds,
  )
  return other && !activeActive ? undefined : primary
}

/** One command at a time on or for each node, so that they do not slow each other down. */
async function measureAll(
  access: Access<GenericTarget>,
  all: RepeatedCommand[],
  signal: AbortSignal,
): Promise<Measurement[]> {
  const byNode = [...Map.groupBy(all, ({ node, env }) => node ?? env?.HAYWIRE_NODE).values()].map(async commands => {
    const measured: Measurement[] = []
    for (const command of commands) measured.push(await measureCommand(access, command, signal))
    return measured
  })
  return (await Promise.all(byNode)).flat()
}

/** One for each command, however many nodes it affects. */
function problemsIn(measured: Measurement[]): string[] {
  const failed = measured.filter(({ problem }) => problem !== undefined)
  return [...Map.groupBy(failed, ({ key }) => key).values()].map(([first, ...more]) => {
    const others = [...new Set(more.flatMap(({ node }) => (node === undefined || node === first?.node ? [] : node)))]
    return `${first?.problem}${others.length > 0 ? ` (also on ${listed(others)})` : ''}`
  })
}

function calibrationOf(measured: Measurement, all: Measurement[]): Calibration {
  const { key, node, probe, runs, cpuMs, tookMs, ask } = measured
  const together = all.filter(other => other.node === node && (ask ? other.ask : other.probe === probe))
  const sum = (part: keyof Cost): number => together.reduce((total, other) => total + other[part], 0)
  const sampled = probe && paceFor(probe, { cpuMs: sum('cpuMs'), tookMs: sum('tookMs') })
  const slowed = slowingOf(measured, all)
  if (ask && sampled) sampled.everyMs = Math.round(sum('tookMs') + pollRestMs(sum('tookMs')))
  return {
    key,
    runs,
    cpuMs,
    tookMs: ask ? sum('tookMs') : tookMs,
    ...(ask && { fromHost: true }),
    ...(sampled && { sampled }),
    ...(slowed && { slowed }),
  }
}

/** The first run of a command that stays running says nothing about its later requests. */
function slowingOf({ key, node, command }: Measurement, all: Measurement[]): Calibration['slowed'] {
  if (!key.startsWith('endpoints.') || (node === undefined && staysRunning(command))) return undefined
  const cpuMs = all.reduce((sum, one) => sum + (one.key === key && one.node === node ? one.cpuMs : 0), 0)
  const everyMs = endpointIntervalFor(cpuMs, node === undefined ? 'test host' : 'node')
  return everyMs > endpointEveryMs ? { everyMs, usualMs: endpointEveryMs } : undefined
}

function sayCost({ key, runs, cpuMs, tookMs, sampled, fromHost }: Calibration): string {
  const took = fromHost
    ? `is asked from this host; a whole sample takes ${sayMs(tookMs)}`
    : `takes ${sayMs(tookMs)}, ${sayMs(cpuMs)} of CPU`
  const cost = `${key}: ${took} (${runs} ${runs === 1 ? 'run' : 'runs'})`
  return sampled ? `${cost}; runs every ${sayMs(sampled.everyMs)}, timeout ${sayMs(sampled.timeoutMs)}` : cost
}
