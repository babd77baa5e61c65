// Picks the lines of a product's log that a report shows: those around the faults, instead of its beginning and end.

export type Passage = { text: string } | { leftOutLines: number }

/** How many characters are shown for each moment, and for one log at most. */
const perMoment = 10_000
const perLog = 80_000
/** Show this many times more of the log after a moment than before it, because effects follow their cause. */
const afterOverBefore = 5
/** A longer line, or a traceback, is cut so that it cannot use up a moment's share. */
const longestEntry = 2000

/** Undefined if the lines do not begin with the run's time in seconds, as harness/probes/logs.ts writes them. */
export function passagesAround(log: string, moments: number[]): Passage[] | undefined {
  const entries = log.split(/^(?= *-?\d+\.\d{3}  )/m).map(text => ({ text, t: Number.parseFloat(text) * 1000 }))
  const dated = entries.filter(({ t }) => !Number.isNaN(t))
  if (dated.length === 0) return undefined
  const shown = new Set(entries.filter(({ t }) => Number.isNaN(t)))
  const share = Math.min(perMoment, perLog / moments.length)
  for (const moment of moments) {
    const distance = ({ t }: { t: number }): number => (t >= moment ? t - moment : (moment - t) * afterOverBefore)
    let left = share
    for (const entry of dated.filter(one => !shown.has(one)).toSorted((a, b) => distance(a) - distance(b))) {
      if (left <= 0) break
      shown.add(entry)
      left -= shortened(entry.text).length
    }
  }
  const passages: Passage[] = []
  for (const entry of entries) {
    const last = passages.at(-1)
    if (shown.has(entry)) passages.push({ text: shortened(entry.text) })
    else if (last && 'leftOutLines' in last) last.leftOutLines += 1
    else passages.push({ leftOutLines: 1 })
  }
  return passages
}

function shortened(text: string): string {
  return text.length > longestEntry ? `${text.slice(0, longestEntry)}…\n` : text
}
