// Puts the words of a space-aligned line into columns, and doubts each cell that the alignment does not settle.
import type { Cell } from '../layout.ts'
import { joined, overlap, runsOf, type Span, type Word } from './lines.ts'
import { columnsOver, type Track } from './tracks.ts'

const doubt = 'is in a line that is not aligned with its columns: use `extract`, or JSON output'

export function cellsOf(words: Word[], tracks: Track[]): Cell[] {
  const runs = runsOf(words)
  const isOneEach = runs.length === tracks.length && runs.every((run, at) => isOwn(run, tracks, at))
  const cells = isOneEach ? runs : placed(words, tracks)
  const unsure = Math.min(firstAdrift(cells, tracks), isOneEach ? Infinity : firstUnsure(cells, tracks))
  const pushed = unsure < tracks.length ? pushedCells(words, tracks) : undefined
  if (pushed) return pushed.map(cell => ({ text: joined(cell) }))
  const isUnclear = (at: number): boolean => at >= unsure || hasGap(cells[at])
  return cells.map((cell, at) => {
    const [track, next, nextTrack] = [tracks[at]!, cells[at + 1]?.[0], tracks[at + 1]!]
    // What starts before its heading, where no cell does, may be the end of the cell before it.
    const mayGoOn = next && isUnclear(at + 1) && next.start < nextTrack.start && !nextTrack.starts.has(next.start)
    const mayBeBeside = cell.length === 0 && (hasGap(cells[at - 1]) || hasGap(cells[at + 1]))
    // After a number below `#`, a second word is in a column that has no heading.
    const hasFlags = cell.length > 1 && track.end - track.start === 1
    return isUnclear(at) || mayGoOn || mayBeBeside || hasFlags ? { text: joined(cell), doubt } : { text: joined(cell) }
  })
}

/** A run of words is below its heading, or else nearer to it than to any other, and no part of it is another cell. */
function isOwn(run: Word[], tracks: Track[], at: number): boolean {
  const distance = (span: Span | undefined): number =>
    span ? Math.max(span.start - run.at(-1)!.end, run[0]!.start - span.end) : Infinity
  const [own, other] = [distance(tracks[at]), Math.min(distance(tracks[at - 1]), distance(tracks[at + 1]))]
  if (run.length > 1 && (other < 0 || run.slice(1).some(({ start }) => start === tracks[at]!.start))) return false
  return own < 0 || own < other
}

/** A word goes to the heading above it. One between two headings goes with the words next to it. */
function placed(words: Word[], tracks: Track[]): Word[][] {
  const cells = tracks.map((): Word[] => [])
  const isJoined = (at: number): boolean => words[at]?.start === (words[at - 1]?.end ?? NaN) + 1
  for (let at = 0; at < words.length;) {
    const [right, left] = columnsOver(words[at]!, tracks)
    const [before, after] = [tracks[left], tracks[right]]
    let end = at + 1
    let column = Math.min(right, tracks.length - 1)
    if (left < right && before && after) {
      while (isJoined(end) && words[end]!.end <= after.start) end++
      const isNearer = words[at]!.start - before.reach.end <= after.reach.start - words[end - 1]!.end
      const isOwnStart = isJoined(end) && after.starts.has(words[end]!.start)
      if (isJoined(at) || isOwnStart || (!isJoined(end) && isNearer)) column = left
    }
    while (at < end) cells[column]!.push(words[at++]!)
  }
  return cells
}

const spanOf = (words: Word[]): Span | undefined => words[0] && { start: words[0].start, end: words.at(-1)!.end }

/** If many cells are not aligned with their headings, the first of several words may be two cells. */
function firstAdrift(cells: Word[][], tracks: Track[]): number {
  const adrift = cells.map(spanOf).filter((cell, at) => {
    const track = tracks[at]!
    return cell && cell.start !== track.start && cell.end !== track.end && !isCentred(cell, track)
  })
  const first = cells.findIndex((words, at) => at > 0 && words.length > 1)
  return first > 0 && adrift.length >= Math.max(3, cells.length / 2) ? first : Infinity
}

/** Where a cell is empty or has a gap, the others may have moved. One of them may just be indented, as in a tree. */
function firstMoved(cells: Word[][], tracks: Track[]): number | undefined {
  const loose = cells
    .map(spanOf)
    .flatMap((cell, at) => (cell && at > 0 && !isAligned(cell, tracks[at]!) && !isCentred(cell, tracks[at]!) ? at : []))
  const [first] = loose
  if (first === undefined || cells.some(hasGap)) return first
  const isIndented = loose.length === 1 && cells[first]![0]!.start > tracks[first]!.start
  return isIndented || cells.every(words => words.length > 0) ? undefined : first
}

/** The first column from which on the line may be read differently. */
function firstUnsure(cells: Word[][], tracks: Track[]): number {
  const spans = cells.map(spanOf)
  const moved = firstMoved(cells, tracks)
  /** the first of the cells that only single spaces separate from this one */
  let run = 0
  /** the first cell that reaches the next, or is indented, unlike those of other lines: any doubt goes back to it */
  let odd = spans[0] && !isAligned(spans[0], tracks[0]!) ? 0 : Infinity
  let previous: { column: number; end: number; isReached: boolean } | undefined
  for (const [column, cell] of spans.entries()) {
    const [words, track, next] = [cells[column]!, tracks[column]!, tracks[column + 1]]
    // A long cell may reach the start of the next column by chance. If it does, the line is a cell short.
    if (!cell && previous?.isReached && track.filled > 0) return odd
    if (!cell) continue
    const isJoined = previous !== undefined && cell.start - previous.end < 2
    if (!isJoined) run = column
    const isPartOfPrevious =
      isJoined && (previous!.column < column - 1 || hasGap(cells[column - 1]) || words[0]!.text.startsWith('('))
    const isPushed =
      (isJoined || previous?.isReached) && !(track.isLeft ? track.starts.has(cell.start) : isAligned(cell, track))
    // One of several words may be that of the empty cell beside them.
    const mayFillNext = words.length > 1 && next && !spans[column + 1] && overlap(words.at(-1)!, next.reach)
    const mayFillPrevious =
      words.length > 1 && column > 0 && !spans[column - 1] && cell.start < track.start && cell.end !== track.end
    if (!overlap(cell, track.reach)) return Math.min(odd, run, previous?.column ?? 0)
    if (column === moved || mayFillPrevious) return Math.min(odd, run, (previous?.column ?? -1) + 1)
    if (isPartOfPrevious || isPushed || mayFillNext || (next && cell.end > next.start)) return Math.min(odd, run)
    const isReached = isJoined && track.joined * 2 <= track.filled + 1
    if (isReached) odd = Math.min(odd, column - 1)
    previous = { column, end: cell.end, isReached }
  }
  return Infinity
}

const isAligned = (cell: Span, track: Track): boolean => track.starts.has(cell.start) || track.ends.has(cell.end)

const isCentred = (cell: Span, track: Track): boolean => Math.abs(cell.start + cell.end - track.start - track.end) <= 2

/** A date pads the day with a second space, a tree pads its branches, and `FULL/  -` pads its missing half. */
function hasGap(words: Word[] = []): boolean {
  return words.some((word, at) => {
    const before = words[at - 1]
    const isDay = /^\d$/.test(word.text) && /^\p{L}{3}$/u.test(before?.text ?? '') && at < words.length - 1
    const isHalf = word.text === '-' && /\p{L}\/$/u.test(before?.text ?? '')
    return before !== undefined && before.text !== '│' && word.start - before.end > (isDay || isHalf ? 2 : 1)
  })
}

/** The cells of a line in which long cells push all later ones to the right, each by exactly as much. */
function pushedCells(words: Word[], tracks: Track[]): Word[][] | undefined {
  const cells: Word[][] = []
  let [shift, isConfirmed] = [0, false]
  for (const [at, word] of words.entries()) {
    const [before, track] = [words[at - 1], tracks[cells.length]]
    const gap = word.start - (before?.end ?? -2)
    const isPushed = before !== undefined && track !== undefined && before.end - shift >= track.start
    if (gap === 1 && !(isPushed && cells.at(-1)!.length === 1 && !word.text.startsWith('('))) cells.at(-1)!.push(word)
    else if (!track) return undefined
    else {
      if (isPushed) [shift, isConfirmed] = [word.start - track.start, gap > 1 && gap < 5]
      else if (track.starts.has(word.start - shift) || track.ends.has(word.end - shift)) isConfirmed = true
      else return undefined
      cells.push([word])
    }
  }
  return cells.length === tracks.length && shift > 0 && isConfirmed ? cells : undefined
}
