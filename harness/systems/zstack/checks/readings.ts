// Parses the samples of ZStack's probes for the checks. A sample in an unexpected format counts as missing.
import type { ScenarioView } from '../../../check.ts'
import { readAnswer, type EndpointAnswer } from '../../../checks/analysis/answers.ts'
import {
  isRecord,
  lacks,
  nodesOf,
  memoized,
  readingsOf,
  sourcesOf,
  type ProbeReading,
  type Readings,
} from '../../../checks/analysis/evidence.ts'
import { primariesBy, holdsOr, type RoleHistory } from '../../../checks/analysis/primaries.ts'
import { roleSamplesOf, recordsOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import type { ConsoleSample } from '../probes/console.ts'
import { startProbe } from '../probes/start.ts'

/** The longest allowed gap between samples. Consoles are sampled every 5 s, and wait for unreachable nodes. */
export const gapMs = { 'api-http': 5000, console: 20_000 } as const

interface Flight {
  copies: number
  /** The pids of the copies that were started on this node, not migrated to it. Absent in older histories. */
  begun?: number[]
  /** How many copies have used the CPU since the previous sample. Absent in older histories. */
  worked?: number
}

const primaries = primariesBy({
  recorded: holdsOr(value => atWork(value)),
  asked: { probe: 'console', gapMs: gapMs.console, says: (value, node) => readConsole(value)?.runsOn.includes(node) },
})

/** Which nodes ran the management VM, from their flight records, or from their consoles if there are no records. */
export const vmPrimaries = memoized((view): RoleHistory => {
  const { held, ...more } = primaries(view)
  return {
    ...more,
    held: lacks(view, 'recorder') ? held : new Map([...held].map(([node, samples]) => [node, ran(samples)])),
  }
})

/** Which nodes ran two copies at once, from their flight records. */
export function secondCopies(view: ScenarioView): RoleSamples {
  const { records } = recordsOf(view, value => atWork(value, 2))
  return new Map(
    [...roleSamplesOf(records, value => value)].flatMap(([node, samples]) => {
      const second = ran(samples)
      return second.some(({ value }) => value) ? [[`a second copy on ${node}`, second] as const] : []
    }),
  )
}

/**
 * Whether at least `many` copies used the CPU since the previous sample. Returns null if that many copies exist but are
 * idle or migrating. The oldest records have no `worked`.
 */
function atWork(value: unknown, many = 1): boolean | null | undefined {
  const flight = readFlight(value)
  if (!flight) return undefined
  const { copies, worked = copies } = flight
  return copies < many ? false : worked >= many || null
}

/**
 * During a live migration, the new copy waits for the old one's state, and the old one then stays idle. A copy
 * therefore counts as running in a sample only if it used the CPU both before and after that sample.
 */
function ran(samples: ProbeReading<boolean>[]): ProbeReading<boolean>[] {
  const byThen = lastKnown(samples, false)
  // What happened after the last sample is unknown.
  const since = [...lastKnown(samples.toReversed(), true).toReversed(), true]
  return samples.map((sample, index) => ({ ...sample, value: byThen[index] === true && since[index + 1] === true }))
}

/** Each sample's value, or the previous value if the sample has none. */
function lastKnown(samples: ProbeReading<boolean>[], atFirst: boolean): boolean[] {
  let known = atFirst
  return samples.map(({ value = known }) => {
    known = value
    return known
  })
}

/** What each node's console said. */
export const consolesOf = memoized((view): (Readings<ConsoleSample> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: 'console', node }, readConsole) })),
)

/** The API's responses, for each vantage point. */
export const apiAnswersOf = memoized((view): (Readings<EndpointAnswer> & { from: string })[] =>
  sourcesOf(view, 'api-http', 'from').map(from => ({
    from,
    ...readingsOf(view, { probe: 'api-http', from }, readAnswer),
  })),
)

/**
 * Which start of the management VM gave each response. The start is identified by the process in a node's flight
 * record, or else by the start time that the platform reports. Older histories have it in the response itself.
 */
export const startsThatAnswered = memoized((view): { t: number; end: number; who: string }[] => {
  const answers = apiAnswersOf(view).flatMap(({ readings }) => readings.filter(({ value }) => value?.ok))
  const named = answers.flatMap(({ t, end, value }) => (value?.server ? [{ t, end, who: value.server }] : []))
  if (named.length > 0) return named
  const begun = begunOn(view)
  return begun.length > 0
    ? answers.flatMap(({ t, end }) => {
        const by = begun.find(({ from, to }) => from <= t && end <= to)
        return by ? [{ t, end, who: by.who }] : []
      })
    : startsTold(view)
})

/** The start times that the platform reported at the VM's address. */
export const startsTold = memoized((view): { t: number; end: number; who: string }[] =>
  readingsOf(view, { probe: startProbe }, readJoined).readings.flatMap(({ t, end, value }) =>
    value ? [{ t, end, who: `the start of ${value}` }] : [],
  ),
)

/** The lifetime of each process that a node started for the management VM. */
const begunOn = memoized((view): { who: string; from: number; to: number }[] => {
  const runs = new Map<string, { who: string; from: number; to: number }>()
  for (const node of nodesOf(view))
    for (const { t, end, value } of readingsOf(view, { probe: 'flight', node }, readFlight).readings)
      for (const pid of value?.begun ?? []) {
        const who = `process ${pid} on ${node}`
        const run = runs.get(who)
        if (run) run.to = end
        else runs.set(who, { who, from: t, to: end })
      }
  return [...runs.values()]
})

function readJoined(value: unknown): string | undefined {
  return isRecord(value) && typeof value.joined === 'string' && value.joined !== '' ? value.joined : undefined
}

function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.copies !== 'number') return undefined
  return {
    copies: value.copies,
    ...(typeof value.worked === 'number' ? { worked: value.worked } : {}),
    ...(Array.isArray(value.begun) ? { begun: value.begun as number[] } : {}),
  }
}

function readConsole(value: unknown): ConsoleSample | undefined {
  if (!isRecord(value)) return undefined
  const { runsOn, services, alive, hostIo, configuration, without } = value
  return isNames(runsOn) && isNames(services) && (alive === null || isNames(alive))
    ? {
        runsOn,
        services,
        alive,
        hostIo: typeof hostIo === 'string' ? hostIo : null,
        ...(typeof configuration === 'string' ? { configuration } : {}),
        ...(isRecord(without) && { without }),
      }
    : undefined
}

function isNames(value: unknown): value is string[] {
  return Array.isArray(value) && value.every(name => typeof name === 'string')
}

/** Each host's connection status, as the API and the web UI show it. */
export const hostsShown = memoized((view): { surface: string; readings: ProbeReading<Record<string, string>>[] }[] => [
  { surface: 'the platform', readings: readingsOf(view, { probe: 'platform' }, readHosts).readings },
  { surface: 'the web UI', readings: readingsOf(view, { probe: 'web-ui' }, readHosts).readings },
])

function readHosts(value: unknown): Record<string, string> | undefined {
  if (!isRecord(value) || !Array.isArray(value.hosts)) return undefined
  return Object.fromEntries(
    value.hosts.flatMap((host: unknown) =>
      isRecord(host) && typeof host.node === 'string' && typeof host.status === 'string'
        ? [[host.node, host.status]]
        : [],
    ),
  )
}
