// Turns samples into the rows of a timeline, one for each observer: endpoints first, then nodes, then the cluster.
import type { History, SampleEvent } from '../harness/history/history.ts'
import type { HistoryReader } from '../harness/history/reader.ts'
import type { Lane, Presentation } from '../harness/presentation.ts'
import { oneLine } from './redact.ts'

export interface Row {
  about: Lane['about']
  name: string
  by: string
  /** whether every sample is drawn, as for endpoints */
  every: boolean
  fallback?: Lane['fallback']
  samples: SampleEvent[]
  /** in order of time; adjacent stretches differ */
  stretches: Stretch[]
}

/** `from` and `to` are in ms since the start of the run. */
export interface Stretch extends Pick<Lane, 'style' | 'upstream' | 'marked'> {
  /** the node that is primary during it */
  primary?: string
  from: number
  to: number
  text: string
}

export function rowsOf(history: History, { present }: Pick<Presentation, 'present'>, nodes: string[]): Row[] {
  const samples = history.filter((event): event is SampleEvent => event.type === 'sample')
  const groups = Map.groupBy(samples, probeOf)
  const all = [...groups.values()].flatMap(group => rowsOfProbe(group, present, nodes))
  const rows = all.filter(row => !row.fallback || all.every(other => other.fallback || other.name !== row.name))
  const order = ['door', 'node', 'replication', 'cluster']
  // The sort is stable, so equal rows keep the order of their first sample.
  return rows.sort(
    (a, b) =>
      order.indexOf(a.about) - order.indexOf(b.about) ||
      Number(b.every) - Number(a.every) ||
      placeIn(nodes, a) - placeIn(nodes, b) ||
      Number(a.by !== '') - Number(b.by !== ''),
  )
}

/** The few samples that give a whole run's rows and primaries: the first of each row, and each change of primary. */
export function keySamplesIn(history: HistoryReader, { present }: Pick<Presentation, 'present'>): SampleEvent[] {
  const kept: SampleEvent[] = []
  const primaries = new Map<string, string>()
  for (const part of history.parts())
    for (const sample of part) {
      if (sample.type !== 'sample') continue
      const lane = understood(sample, present)
      const { name, holder: primary = '' }: Partial<Lane> = typeof lane === 'object' ? lane : {}
      const row = `${probeOf(sample)}|${name}`
      if (primaries.get(row) !== primary) kept.push(sample)
      primaries.set(row, primary)
    }
  return kept
}

function probeOf({ probe, from, node }: SampleEvent): string {
  return `${probe}|${from ?? ''}|${node ?? ''}`
}

/** A row without a known node comes last. */
function placeIn(nodes: string[], { samples: [first] }: Row): number {
  const place = nodes.indexOf(first?.node ?? '')
  return place < 0 ? nodes.length : place
}

/** One probe may sample several things, such as each of a user's checks. A sample without a name joins the first. */
function rowsOfProbe(all: SampleEvent[], present: Presentation['present'], nodes: string[]): Row[] {
  const shown = all.map(sample => ({ sample, lane: understood(sample, present) }))
  const known = shown.flatMap(({ lane }) => (typeof lane === 'object' ? [lane] : []))
  const byName = Map.groupBy(shown, ({ lane }) => (typeof lane === 'object' ? lane : known[0])?.name)
  return [...byName].flatMap(([name, group]) => {
    const first = known.find(lane => lane.name === name)
    if (!first) return []
    const { about, by, every = false, fallback } = first
    const samples = group.map(({ sample }) => sample)
    const lanes = group.map(({ lane }) => lane)
    const stretches = every ? [] : stretchesOf(samples, lanes, nodes)
    return {
      about,
      name: oneLine(first.name),
      by: oneLine(by),
      every,
      samples,
      stretches,
      ...(fallback && { fallback }),
    }
  })
}

/** A malformed value is only marked here. Reporting it is the job of the checks. */
function understood(sample: SampleEvent, present: Presentation['present']): Lane | 'unclear' | undefined {
  try {
    return present(sample)
  } catch {
    return 'unclear'
  }
}

const longestText = 120

/** A state lasts until the next sample. If sampling pauses for much longer than usual, the row has a gap. */
function stretchesOf(samples: SampleEvent[], lanes: (Lane | 'unclear' | undefined)[], nodes: string[]): Stretch[] {
  const found: Stretch[] = []
  const longest = longestPause(samples)
  samples.forEach(({ t }, index) => {
    const lane = lanes[index]
    if (lane === undefined) return
    const next = samples[index + 1]?.t ?? t
    const to = next - t > longest ? t + longest / 5 : next
    const said: Omit<Stretch, 'from' | 'to'> =
      lane === 'unclear'
        ? { style: 'bad', text: 'not understood' }
        : {
            style: lane.style,
            text: oneLine([lane.text, lane.more].filter(Boolean).join(', ')).slice(0, longestText),
            // A server may report a name that is not the name of a node.
            ...(lane.about !== 'node' && nodes.includes(lane.holder ?? '') ? { primary: lane.holder } : {}),
            ...(nodes.includes(lane.upstream ?? '') ? { upstream: lane.upstream } : {}),
            ...(lane.marked ? { marked: true } : {}),
          }
    const last = found.at(-1)
    const same =
      last?.style === said.style &&
      last.text === said.text &&
      last.primary === said.primary &&
      last.marked === said.marked
    if (same && t <= last.to + 0.01) last.to = to
    else found.push({ from: t, to, ...said })
  })
  return found
}

function longestPause(samples: SampleEvent[]): number {
  const pauses = samples
    .slice(1)
    .map((sample, index) => sample.t - (samples[index]?.t ?? 0))
    .sort((a, b) => a - b)
  return 5 * (pauses[Math.floor(pauses.length / 2)] ?? 1000)
}

/** The successive primaries, from the first row that has any: `{ name: 'VIP', nodes: ['a', 'b', 'a'] }`. */
export function primariesIn(rows: Row[]): { name: string; nodes: string[] } | undefined {
  for (const { name, stretches } of rows) {
    const nodes = stretches
      .flatMap(({ primary }) => primary ?? [])
      .filter((node, index, all) => node !== all[index - 1])
    if (nodes.length > 0) return { name, nodes }
  }
  return undefined
}
