// Finds the timestamp that a program wrote into its own log line.

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const monthName = `(?<month>${months.join('|')})`
const time = String.raw`(?<time>\d\d:\d\d:\d\d)(?:[.,](?<fraction>\d+))?`
const zone = String.raw`(?:Z| ?[+-]\d\d:?\d\d| UTC)?`
const formats = [
  // 2026-11-20T14:25:08.120Z, 2026/11/20 14:25:08
  String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)[T ] ?(?<time>\d?\d:\d\d:\d\d)(?:[.,](?<fraction>\d+))?`,
  // 20 Nov 2026 14:25:08.120, 20/Nov/2026:14:25:08
  String.raw`(?<day>\d\d?)[ /]${monthName}[ /](?<year>\d{4})[ :]${time}`,
  // Nov 20 14:25:08
  String.raw`${monthName} +(?<day>\d\d?) ${time}`,
].map(format => new RegExp(`${format}${zone} ?`))

/** A timestamp that begins later in a line is part of the message. */
const latestStart = 40
/** Every time zone is a multiple of this from UTC. */
const zoneStepMs = 15 * 60_000
const farthestZoneMs = 14 * 60 * 60_000
/** How far a timestamp may be from the time of its line, which covers one that has only whole seconds. */
const agreesMs = 2000

/**
 * Gives each line the time of its timestamp, or that of the line before it. The time zone is the one that puts the
 * first timestamp into the period. Undefined if there is no such zone.
 */
export function datedByStamps<Line extends { t: number; text: string }>(
  lines: Line[],
  { from, to }: { from: number; to: number },
  startMs: number,
): Line[] | undefined {
  const times = lines.map(({ text }) => stampIn(text, startMs)?.ms)
  const first = (times.find(ms => ms !== undefined) ?? Number.NaN) - startMs
  const fits = (zoneMs: number): boolean =>
    Math.abs(zoneMs) <= farthestZoneMs && first - zoneMs >= from - agreesMs && first - zoneMs <= to
  const zoneMs = [0, Math.floor((first - from + agreesMs) / zoneStepMs) * zoneStepMs].find(fits)
  if (zoneMs === undefined) return undefined
  let t = first - zoneMs
  return lines.map((line, index) => {
    const stamped = (times[index] ?? Number.NaN) - startMs - zoneMs
    if (stamped >= from - agreesMs && stamped <= to) t = stamped
    return { ...line, t }
  })
}

/** Drops a timestamp that only repeats the line's time. One that disagrees stays, because it shows a wrong clock. */
export function withoutStamp(text: string, wallMs: number): string {
  const stamp = stampIn(text, wallMs)
  if (!stamp || Math.abs(stamp.ms - wallMs) > agreesMs) return text
  const rest = `${text.slice(0, stamp.start)}${text.slice(stamp.end)}`.replace(/^\[\] ?/, '')
  return rest.trim() === '' ? text : rest
}

/** `ms` reads the timestamp as UTC. `nearMs` supplies the year if it has none. */
function stampIn(text: string, nearMs: number): { ms: number; start: number; end: number } | undefined {
  const head = text.slice(0, 2 * latestStart)
  for (const format of formats) {
    const found = format.exec(head)
    if (!found?.groups || found.index > latestStart) continue
    const { year = new Date(nearMs).getUTCFullYear(), month = '', day, time = '', fraction = '0' } = found.groups
    const monthIndex = months.includes(month) ? months.indexOf(month) : Number(month) - 1
    const ms = Date.UTC(Number(year), monthIndex, Number(day), ...time.split(':').map(Number))
    return {
      ms: ms + Math.floor(Number(`0.${fraction}`) * 1000),
      start: found.index,
      end: found.index + found[0].length,
    }
  }
  return undefined
}
