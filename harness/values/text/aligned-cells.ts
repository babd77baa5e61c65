// Puts the words of space-aligned lines into columns, and doubts each cell that the alignment does not settle.
import type { Cell, Row } from '../layout.ts'
import { firstEndingAfter, hasLetterOrDigit, joined, type Line, type Span, type Word } from './lines.ts'

/** Where a column's heading is, and where its cells usually are. */
interface Track extends Span {
  starts: Set<number>
  ends: Set<number>
  /** all that its heading and the cells below it cover */
  reach: Span
  /** in how many lines it has a word */
  filled: number
  /** in how many of them a single space is before it */
  joined: number
}

/** One row for each line, but for a line that goes on in the next because a cell is too long. */
export function alignedRows(lines: Line[], spans: Span[]): Row[] {
  const words = lines.map(line => withoutMarker(line.words, spans[0]!))
  const tracks = tracksOf(words, spans)
  const rows: Row[] = []
  for (let at = 0; at < lines.length; at++) {
    const first = at
    const parts = [cellsOf(words[at]!, tracks)]
    while (wraps(words[at]!, words[at + 1], tracks)) {
      const last = words[at]!.at(-1)!
      const cut = { ...last, end: last.start + 1 }
      parts.splice(-1, 1, cellsOf([...words[at]!.slice(0, -1), cut], tracks), cellsOf(words[++at]!, tracks))
    }
    const isCut = first === at && words[at + 1]?.[0]?.start === spans[0]!.start && isCutName(words[at]!, tracks)
    if (isCut) parts.splice(0, 1, cutName(words[at]!, cellsOf(words[++at]!, tracks)))
    const cells = spans.map((_, column) => {
      const all = parts.map(part => part[column]!)
      return all.find(cell => cell.doubt) ?? { text: joined(all) }
    })
    rows.push({ cells, lines: lines.slice(first, at + 1).map(line => line.text) })
  }
  return rows
}

/** How many phrases of a line begin or end exactly with a column. */
export function alignedPhrases(line: Line, spans: Span[]): number {
  return line.phrases.filter(({ start, end }) => {
    const [first, last] = [spans[firstEndingAfter(spans, start)], spans[firstEndingAfter(spans, end - 1)]]
    return first?.start === start || last?.end === end
  }).length
}

/** A bullet or a star to the left of the first column is no part of its cell. */
function withoutMarker(words: Word[], first: Span): Word[] {
  const [word, next] = words
  return word && next && word.end <= first.start && !hasLetterOrDigit(word.text) ? words.slice(1) : words
}

/** The first and the last column whose headings a word is below. In a gap, the last is before the first. */
function columnsOver(word: Span, spans: Span[]): [number, number] {
  const last = firstEndingAfter(spans, word.end - 1)
  return [firstEndingAfter(spans, word.start), (spans[last]?.start ?? Infinity) < word.end ? last : last - 1]
}

function tracksOf(lines: Word[][], spans: Span[]): Track[] {
  const tracks = spans.map(({ start, end }): Track => ({
    start,
    end,
    starts: new Set([start]),
    ends: new Set([end]),
    reach: { start, end },
    filled: 0,
    joined: 0,
  }))
  const seen = new Map<string, number>()
  const isUsual = (edge: string): boolean => {
    seen.set(edge, (seen.get(edge) ?? 0) + 1)
    return seen.get(edge)! * 2 > Math.max(2, lines.length)
  }
  for (const words of lines) {
    for (const [at, word] of words.entries()) {
      const [first, last] = columnsOver(word, spans)
      if (first !== last) continue
      const track = tracks[first]!
      const [before, after] = [words[at - 1], words[at + 1]]
      if (!before || before.end <= track.start) track.filled++
      if (before && before.end <= track.start && before.end + 1 === word.start) track.joined++
      if ((!before || before.end <= track.start) && isUsual(`${first}<${word.start}`)) track.starts.add(word.start)
      if ((!after || after.start >= track.end) && isUsual(`${first}>${word.end}`)) track.ends.add(word.end)
      track.reach = { start: Math.min(track.reach.start, word.start), end: Math.max(track.reach.end, word.end) }
    }
  }
  return tracks
}

/** The last word of a line runs into the next column, and the next line starts exactly in that one. */
function wraps(words: Word[], next: Word[] | undefined, tracks: Track[]): boolean {
  const [last, first] = [words.at(-1), next?.[0]]
  if (!last || !first || first.start <= last.start) return false
  const column = firstEndingAfter(tracks, last.start)
  const following = tracks[column + 1]
  if (!following || tracks[column]!.start !== last.start || last.end < following.reach.start - 1) return false
  return columnsOver(first, tracks)[1] === column + 1
}

/** A line has nothing but a long name that fills its column exactly, so the next line has the rest of the row. */
function isCutName(words: Word[], [first, second]: Track[]): boolean {
  const end = words.at(-1)!.end
  return second !== undefined && end === second.start - 1 && end - first!.start >= 24 && !hasGap(words)
}

function cutName(words: Word[], [rest, ...others]: Cell[]): Cell[] {
  return [{ text: joined(words) + rest!.text, doubt: 'may go on in the next line' }, ...others]
}

function cellsOf(words: Word[], tracks: Track[]): Cell[] {
  const cells = placed(words, tracks)
  const unsure = firstUnsure(cells, tracks)
  const sure = unsure < tracks.length ? shifted(words, tracks) : undefined
  return (sure ?? cells).map((cell, at) =>
    sure || at < unsure
      ? { text: joined(cell) }
      : { text: joined(cell), doubt: 'is in a line that is not aligned with the headings' },
  )
}

/** A word goes to the heading above it. One between two headings goes with the words next to it. */
function placed(words: Word[], tracks: Track[]): Word[][] {
  const cells = tracks.map((): Word[] => [])
  for (let at = 0; at < words.length;) {
    const [right, left] = columnsOver(words[at]!, tracks)
    let end = at + 1
    let column = Math.min(right, tracks.length - 1)
    if (left < right && left >= 0 && right < tracks.length) {
      const isNear = (index: number): boolean => words[index]?.start === (words[index - 1]?.end ?? NaN) + 1
      while (isNear(end) && words[end]!.end <= tracks[right]!.start) end++
      const goesRight = isNear(end) && !tracks[right]!.starts.has(words[end]!.start)
      const [toLeft, toRight] = [
        words[at]!.start - tracks[left]!.reach.end,
        tracks[right]!.reach.start - words[end - 1]!.end,
      ]
      if (isNear(at) || (!goesRight && toLeft <= toRight)) column = left
    }
    while (at < end) cells[column]!.push(words[at++]!)
  }
  return cells
}

/** The first column from which on the line may be read differently, or the number of columns. */
function firstUnsure(cells: Word[][], tracks: Track[]): number {
  /** where the words begin that single spaces join to this cell */
  let run = 0
  let previous: { column: number; end: number; isLong: boolean } | undefined
  for (const [column, words] of cells.entries()) {
    const [first, last, track] = [words[0], words.at(-1), tracks[column]!]
    // A long cell may reach the next column by chance. If it does, the line is a cell short.
    if (!first && previous?.isLong && track.filled > 0) return run
    if (!first || !last) continue
    const isAligned = track.starts.has(first.start) || track.ends.has(last.end)
    const isJoined = previous !== undefined && first.start - previous.end < 2
    const wasJoined = previous !== undefined && run < previous.column
    if (isJoined && (!isAligned || previous!.column < column - 1 || first.text.startsWith('('))) return run
    if (wasJoined && !isAligned) return run
    if (!isJoined) run = column
    const isBelow = first.start < track.reach.end && track.reach.start < last.end
    if (!isBelow) return Math.min(run, previous?.column ?? 0)
    if (last.end > (tracks[column + 1]?.start ?? Infinity) || hasGap(words)) return run
    previous = { column, end: last.end, isLong: isJoined && track.joined * 2 <= track.filled }
  }
  return tracks.length
}

/** A date pads the day with a second space. */
const hasGap = (words: Word[]): boolean =>
  words.some((word, at) => word.start - (words[at - 1]?.end ?? word.start) > (/^\d$/.test(word.text) ? 2 : 1))

/** The cells of a line in which long cells push all later ones to the right, each by exactly as much. */
function shifted(words: Word[], tracks: Track[]): Word[][] | undefined {
  const cells: Word[][] = []
  let [shift, isConfirmed] = [0, false]
  for (const [at, word] of words.entries()) {
    const [before, track] = [words[at - 1], tracks[cells.length]]
    const gap = word.start - (before?.end ?? -2)
    const isPushed = before !== undefined && track !== undefined && before.end - shift >= track.start
    if (gap === 1 && !(isPushed && cells.at(-1)!.length === 1)) cells.at(-1)!.push(word)
    else if (!track) return undefined
    else {
      if (isPushed) [shift, isConfirmed] = [word.start - track.start, gap > 1 && word.start - before.end < 5]
      else if (track.starts.has(word.start - shift) || track.ends.has(word.end - shift)) isConfirmed = true
      else return undefined
      cells.push([word])
    }
  }
  return cells.length === tracks.length && shift > 0 && isConfirmed ? cells : undefined
}
