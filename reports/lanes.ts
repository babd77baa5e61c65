// The rows of a timeline: what each witness said, as its system tells it, in the order in which a reader looks for them.
import type { History, SampleEvent } from '../harness/history/history.ts'
import type { Lane, Presentation } from '../harness/presentation.ts'
import { oneLine } from './redact.ts'

export interface Row {
  about: Lane['about']
  name: string
  by: string
  /** for doors: every reading is drawn */
  every: boolean
  samples: SampleEvent[]
  /** in time; neighbouring ones differ */
  stretches: Stretch[]
}

/** From and to in ms since the run's start. */
export interface Stretch extends Pick<Lane, 'style' | 'holder' | 'marked'> {
  from: number
  to: number
  text: string
}

export function rowsOf(history: History, { present }: Pick<Presentation, 'present'>, nodes: string[]): Row[] {
  const samples = history.filter((event): event is SampleEvent => event.type === 'sample')
  const groups = Map.groupBy(samples, ({ probe, from, node }) => `${probe}|${from ?? ''}|${node ?? ''}`)
  const rows = [...groups.values()].flatMap(group => rowOf(group, present, nodes) ?? [])
  const order = ['door', 'node', 'cluster']
  // As equal ones stay in the order in which they were first seen.
  return rows.sort(
    (a, b) =>
      order.indexOf(a.about) - order.indexOf(b.about) ||
      Number(b.every) - Number(a.every) ||
      placeIn(nodes, a) - placeIn(nodes, b) ||
      Number(a.by !== '') - Number(b.by !== ''),
  )
}

/** What is of no node, or of one that the run does not name, stands last. */
function placeIn(nodes: string[], { samples: [first] }: Row): number {
  const place = nodes.indexOf(first?.node ?? '')
  return place < 0 ? nodes.length : place
}

function rowOf(samples: SampleEvent[], present: Presentation['present'], nodes: string[]): Row | undefined {
  const lanes = samples.map(sample => understood(sample, present))
  const known = lanes.find(lane => lane !== undefined && lane !== 'unclear')
  if (typeof known !== 'object') return undefined
  const { about, name, by, every = false } = known
  return {
    about,
    name: oneLine(name),
    by: oneLine(by),
    every,
    samples,
    stretches: every ? [] : stretchesOf(samples, lanes, nodes),
  }
}

/** A value of an unexpected shape is for the checks to complain about; here it is only shown as such. */
function understood(sample: SampleEvent, present: Presentation['present']): Lane | 'unclear' | undefined {
  try {
    return present(sample)
  } catch {
    return 'unclear'
  }
}

const longestText = 120

/** A state holds until the next look; where the looks stop for much longer than usual, nothing is claimed. */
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
            // What answers may be called by a name of its own, which is no node's.
            ...(lane.about !== 'node' && nodes.includes(lane.holder ?? '') ? { holder: lane.holder } : {}),
            ...(lane.marked ? { marked: true } : {}),
          }
    const last = found.at(-1)
    const same =
      last?.style === said.style &&
      last.text === said.text &&
      last.holder === said.holder &&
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

/** Who served, one after the other, by the first row that knows: `{ name: 'VIP', nodes: ['a', 'b', 'a'] }`. */
export function primariesIn(rows: Row[]): { name: string; nodes: string[] } | undefined {
  for (const { name, stretches } of rows) {
    const nodes = stretches
      .flatMap(({ holder: primary }) => primary ?? [])
      .filter((node, index, all) => node !== all[index - 1])
    if (nodes.length > 0) return { name, nodes }
  }
  return undefined
}
