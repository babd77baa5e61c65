// Picks the log lines that a report shows: all of them if they fit, and always those around faults and failures.

export interface Period {
  from: number
  to: number
}

/** Stands for consecutive lines that are only in the evidence files. */
export interface Omitted {
  t: number
  omitted: number
}

/** About 200 kB after compression. The lines in the periods are kept even if they exceed it. */
const budgetCharacters = 2_000_000

/** `lines` are in order of time. Outside the periods, the nearest lines are kept first. */
export function passagesAround<Line extends { t: number; text: string }>(
  lines: Line[],
  periods: Period[],
  budget = budgetCharacters,
): (Line | Omitted)[] {
  if (lines.reduce((sum, { text }) => sum + text.length, 0) <= budget) return lines
  const distanceOf = (t: number): number =>
    periods.reduce((least, { from, to }) => Math.min(least, Math.max(0, from - t, t - to)), Number.MAX_VALUE)
  const nearestFirst = lines
    .map(line => ({ line, distance: distanceOf(line.t) }))
    .sort((a, b) => a.distance - b.distance)
  const kept = new Set<Line>()
  let left = budget
  for (const { line, distance } of nearestFirst) {
    left -= line.text.length
    if (left < 0 && distance > 0) break
    kept.add(line)
  }
  const passages: (Line | Omitted)[] = []
  for (const line of lines) {
    const last = passages.at(-1)
    if (kept.has(line)) passages.push(line)
    else if (last && 'omitted' in last) last.omitted += 1
    else passages.push({ t: line.t, omitted: 1 })
  }
  return passages
}
