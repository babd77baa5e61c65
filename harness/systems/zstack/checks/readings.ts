// What the probes of a ZStack cluster report, as far as its checks rely on it; anything else is not understood and counts
// as not seen.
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
import { heldBy, recordsOf, type RoleSamples } from '../../../checks/analysis/roles.ts'
import type { ZshaWord } from '../console.ts'
import { startProbe } from '../probes/start.ts'

/** What each probe may leave out, in ms. Consoles are asked every 5 s, and wait for nodes that are silent. */
export const gapMs = { 'api-http': 5000, console: 20_000 } as const

interface Flight {
  copies: number
  /** processes of those that were started there; absent in older histories */
  begun?: number[]
  /** how many of them have done something since the look before; absent in older histories */
  worked?: number
}

const primaries = primariesBy({
  recorded: holdsOr(value => atWork(value)),
  asked: { probe: 'console', gapMs: gapMs.console, says: (value, node) => readConsole(value)?.runsOn.includes(node) },
})

/** Who ran the management VM, by the nodes' own records; where there are none, by their consoles. */
export const vmPrimaries = memoized((view): RoleHistory => {
  const { held, ...more } = primaries(view)
  return {
    ...more,
    held: lacks(view, 'recorder') ? held : new Map([...held].map(([node, samples]) => [node, ran(samples)])),
  }
})

/** Who ran a second copy beside the first, by the nodes' own records. */
export function secondCopies(view: ScenarioView): RoleSamples {
  const { records } = recordsOf(view, value => atWork(value, 2))
  return new Map(
    [...heldBy(records, value => value)].flatMap(([node, samples]) => {
      const second = ran(samples)
      return second.some(({ value }) => value) ? [[`a second copy on ${node}`, second] as const] : []
    }),
  )
}

/**
 * Whether so many copies did something since the look before, which is what `holds` says of one; null where as many are
 * there, and idle or are being moved. The first records have no `worked`.
 */
function atWork(value: unknown, many = 1): boolean | null | undefined {
  const flight = readFlight(value)
  if (!flight) return undefined
  const { copies, worked = copies } = flight
  return copies < many ? false : worked >= many || null
}

/**
 * In a live migration one copy waits for the state of the other, which then does nothing more. So a copy ran at a look if
 * it had worked by then, and has worked after that.
 */
function ran(samples: ProbeReading<boolean>[]): ProbeReading<boolean>[] {
  const byThen = lastTold(samples, false)
  // Nobody knows what came after the last look.
  const since = [...lastTold(samples.toReversed(), true).toReversed(), true]
  return samples.map((sample, index) => ({ ...sample, value: byThen[index] === true && since[index + 1] === true }))
}

/** At each look what it says, or where it does not tell, what the one before said. */
function lastTold(samples: ProbeReading<boolean>[], atFirst: boolean): boolean[] {
  let told = atFirst
  return samples.map(({ value = told }) => {
    told = value
    return told
  })
}

/** What each node's console said. */
export const consolesOf = memoized((view): (Readings<ZshaWord> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: 'console', node }, readConsole) })),
)

/** Answers of the API, from each place that asked. */
export const apiAnswersOf = memoized((view): (Readings<EndpointAnswer> & { from: string })[] =>
  sourcesOf(view, 'api-http', 'from').map(from => ({
    from,
    ...readingsOf(view, { probe: 'api-http', from }, readAnswer),
  })),
)

/**
 * Which start of the management VM answered, at each answer: by the process that a node's record has then, else by what the
 * platform says of itself. Older histories have it in the answers.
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

/** What the platform said of its own start, at the VM's address. */
export const startsTold = memoized((view): { t: number; end: number; who: string }[] =>
  readingsOf(view, { probe: startProbe }, readJoined).readings.flatMap(({ t, end, value }) =>
    value ? [{ t, end, who: `the start of ${value}` }] : [],
  ),
)

/** By process, when a copy that was started on a node was there. */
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

function readConsole(value: unknown): ZshaWord | undefined {
  if (!isRecord(value)) return undefined
  const { runsOn, services, alive, hostIo, configuration } = value
  return isNames(runsOn) && isNames(services) && (alive === null || isNames(alive))
    ? {
        runsOn,
        services,
        alive,
        hostIo: typeof hostIo === 'string' ? hostIo : null,
        ...(typeof configuration === 'string' ? { configuration } : {}),
      }
    : undefined
}

function isNames(value: unknown): value is string[] {
  return Array.isArray(value) && value.every(name => typeof name === 'string')
}

/** By node, whether its host is connected, as the API and the web UI have it. */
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
