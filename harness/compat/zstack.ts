// Released exports for ZStack: the readers of the nodes' flight records and of `zsha status`, and the words of a page.
import type { ScenarioView } from '../check.ts'
import { isRecord, memoized, type ProbeReading } from '../checks/analysis/evidence.ts'
import type { Finding } from '../checks/analysis/findings.ts'
import { roleSamplesOf, recordsOf, type RoleSamples } from '../checks/analysis/roles.ts'
import type { Host } from '../systems/zstack/access/hosts.ts'
import { digestOf } from '../systems/zstack/access/cluster-configuration.ts'
import type { ZshaWord } from '../systems/zstack/access/console.ts'
import { configurationFact } from '../systems/zstack/facts/configuration.ts'
import { Sections } from '../systems/zstack/facts/sections.ts'
import { statusFacts } from '../systems/zstack/facts/status.ts'
import type { Target } from '../target/target.ts'
import { attemptToRead, ifReadable, Unreadable } from '../unreadable.ts'

export function wordOf(transcript: string, target: Pick<Target, 'nodes' | 'words'>): ZshaWord {
  const sections = new Sections(transcript, target)
  const { runsOn, services, alive, hostIo } = statusFacts(target)
  const configuration = ifReadable(() => configurationFact.builtIn(sections))
  const volume = attemptToRead(() => hostIo.builtIn(sections))
  return {
    runsOn: runsOn.builtIn(sections),
    services: services.builtIn(sections),
    alive: alive.builtIn(sections),
    hostIo: volume instanceof Unreadable ? sections.required('hostIo').join('\n') : volume,
    ...(configuration && { configuration: digestOf(configuration) }),
  }
}

export const stateWords: Record<Host['state'], RegExp> = {
  Enabled: /启用|Enabled/,
  Disabled: /停用|禁用|Disabled/,
  PreMaintenance: /预维护|PreMaintenance/,
  Maintenance: /维护模式|Maintenance/,
}

export const statusWords: Record<Host['status'], RegExp> = {
  Connected: /已连接|Connected/,
  Connecting: /连接中|Connecting/,
  Disconnected: /已?失联|未连接|Disconnected/,
}

interface Flight {
  copies: number
  worked?: number
}

export const flightsOf = memoized(view => {
  const { records, missing } = recordsOf(view, readFlight)
  return { records: new Map([...records].map(([node, samples]) => [node, running(samples)])), missing }
})

export function running(samples: ProbeReading<Flight>[]): ProbeReading<Flight>[] {
  const before = mostAtWork(samples, 0)
  // What came after the last sample is unknown.
  const after = mostAtWork(samples.toReversed(), Infinity).toReversed()
  return samples.map((sample, index) => ({
    ...sample,
    value: { copies: Math.min(sample.value?.copies ?? 0, before[index + 1] as number, after[index + 1] as number) },
  }))
}

export function copyHolders(view: ScenarioView): { held: RoleSamples; missing: Finding[] } {
  const { records, missing } = flightsOf(view)
  const again = [...records].filter(([, samples]) => samples.some(({ value }) => value && value.copies > 1))
  return {
    held: new Map([
      ...roleSamplesOf(records, ({ copies }) => copies > 0),
      ...[...roleSamplesOf(new Map(again), ({ copies }) => copies > 1)].map(
        ([node, samples]) => [`a second copy on ${node}`, samples] as const,
      ),
    ]),
    missing,
  }
}

function mostAtWork(samples: ProbeReading<Flight>[], atFirst: number): number[] {
  const most = [atFirst]
  for (const { value } of samples) {
    const { copies = 0, worked = copies } = value ?? {}
    most.push(Math.max(Math.min(most.at(-1) as number, copies), worked))
  }
  return most
}

function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.copies !== 'number') return undefined
  return { copies: value.copies, ...(typeof value.worked === 'number' ? { worked: value.worked } : {}) }
}
