// Packs columns of numbers for the page. Most samples take three bytes, which keeps a long report quick to open.

/** Whole numbers from 0 up, as LEB128 in base64. `unpackColumn` in page/data.js reads it. */
export type Column = string

export function column(numbers: number[]): Column {
  const bytes: number[] = []
  for (const number of numbers) {
    let rest = Number.isFinite(number) ? Math.max(0, Math.round(number)) : 0
    for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128))
    bytes.push(rest)
  }
  return Buffer.from(bytes).toString('base64')
}

/** Ascending times in ms, each stored as its distance from the one before, in units of 0.1 ms. */
export function timeColumn(times: number[]): Column {
  const tenths = times.map(t => Math.max(0, Math.round(t * 10)))
  return column(tenths.map((t, index) => t - (tenths[index - 1] ?? 0)))
}

/** Durations in ms, stored in units of 10 µs. */
export function durationColumn(durations: number[]): Column {
  return column(durations.map(ms => ms * 100))
}
