// Formats times and counts the same way in every report.
import { sayMs, saySeconds } from '../harness/time/duration.ts'
import { message, nested } from '../harness/message.ts'
import { sayShare, type Share, type Tally } from '../harness/presentation.ts'
import { limitName } from '../harness/target/limit-names.ts'
import { readable } from '../harness/units.ts'
import type { OtherOutage } from './run-file.ts'

/** An outage with its error bar: `412 ms ± 14 ms`. */
export function sayOutage(ms: number, errorMs: number): string {
  if (ms === 0) return `none observed (± ${precise(errorMs)})`
  return `${precise(ms)} ± ${precise(errorMs)}`
}

/** The suffix for an outage that is partial, is counted from a later time, or began or ended after the heal. */
export function sayCounted({
  countedFrom,
  beforeHealMs,
  endedByHeal,
  exempt,
  share,
}: {
  countedFrom?: string
  beforeHealMs?: number
  endedByHeal?: true
  exempt?: string
  share?: Share
}): string {
  const partial = share ? `, in which ${sayShare(share)} attempts failed` : ''
  if (exempt) return `${partial}; expected until the heal, because ${exempt}`
  if (endedByHeal) return `${partial}; it outlasted the fault`
  const start = countedFrom === undefined ? partial : `${partial}, counted from when ${countedFrom}`
  if (beforeHealMs !== undefined)
    return `${start}; it began after the heal, and the fault itself caused ${beforeHealMs > 0 ? precise(beforeHealMs) : 'none'}`
  return start
}

/** `10.00 s ± 100 ms after the heal of FAULT (tolerated, recoveryGap limit 15 s)`. `after` names the fault. */
export function sayOtherOutage(outage: OtherOutage, after = 'the fault'): string {
  const { ms, errorMs, afterHeal, affects, service, tolerated, boundMs, limitName: name = 'outageMs' } = outage
  const limit = boundMs === undefined ? 'no limit set' : `${limitName(name)} limit ${sayMs(boundMs)}`
  const whose = (affects === 'writes' ? ' for writes' : '') + (service === undefined ? '' : ` at ${service}`)
  return (
    `${sayOutage(ms, errorMs)}${whose} after ${afterHeal ? 'the heal of ' : ''}` +
    `${after}${sayCounted(outage)} (${tolerated ? 'tolerated, ' : ''}${limit})`
  )
}

/** The same in short, for the outputs that are translated. */
export function sayFurtherOutage({ ms, tolerated, boundMs }: OtherOutage): string {
  const time = precise(ms)
  if (!tolerated || boundMs === undefined) return message('case.further-outage', 'Further outage: {time}', { time })
  const limit = sayMs(boundMs)
  return message('case.tolerated-outage', 'Further outage: {time} (tolerated, limit {limit})', { time, limit })
}

/** Adds the event that an outage is counted from, if it has one, to a text about it. The result can be translated. */
export function withStart(text: string, { countedFrom }: { countedFrom?: string | undefined }): string {
  if (countedFrom === undefined) return text
  return message('case.counted-from', '{text}, counted from when {what}', {
    text: nested(text),
    what: nested(countedFrom),
  })
}

/** Milliseconds below one second, otherwise seconds. */
export function precise(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`
  return saySeconds(ms, ms < 60_000 ? 2 : 1)
}

/** `1 check`, `1,204 checks` */
export function count(number: number, thing: string): string {
  return `${number.toLocaleString('en')} ${thing}${number === 1 ? '' : 's'}`
}

/** The number of writes that clients attempted. */
export function triedIn({ acknowledged, refused, unknown }: Tally): number {
  return acknowledged + refused + unknown
}

/** A limit, in the unit that its name ends in. */
export function sayLimit(name: string, limit: number): string {
  if (name.endsWith('Ms')) return sayMs(limit)
  const figure = readable(limit)
  return name.endsWith('PerSecond')
    ? message('reason.per-second', '{figure} per second', { figure })
    : name.endsWith('Mb')
      ? `${figure} MB`
      : `${name} ${figure}`
}

/** A reason in one line. Of several lines, keeps the first (the expectation) and the last (the last observation). */
export function inShort({ why, short = why }: { why: string; short?: string }): string {
  const [first = '', ...more] = short.trim().split('\n')
  const last = more.at(-1)
  return last === undefined ? first : `${first} … ${last.trim()}`
}

/** A time with the digits that matter in a summary: `412 ms`, `4.3 s`, `540 s`. */
export function roughly(ms: number): string {
  if (ms < 1000) return precise(ms)
  return `${ms < 100_000 ? Number((ms / 1000).toFixed(1)) : Math.round(ms / 1000)} s`
}

/** `a, b, c, …` */
export function sayFirst(items: string[], most = 3): string {
  return [...items.slice(0, most), ...(items.length > most ? ['…'] : [])].join(', ')
}

/** What people see instead of a stage's id, in every output. */
export const stageNames = {
  steady: 'before',
  fault: 'fault',
  observe: 'during',
  heal: 'heal',
  settle: 'recovery',
  judge: 'verdict',
}

export function sayStage(stage: string): string {
  return (stageNames as Record<string, string>)[stage] ?? stage
}

/** The state that a fault is in from each of its events on. */
export const faultStates = { requested: 'injecting', proven: 'injected', healed: 'undoing', 'proven-healed': 'undone' }

export function sayBytes(bytes: number): string {
  if (bytes < 1000) return `${bytes} B`
  return bytes < 1_000_000 ? `${(bytes / 1000).toFixed(1)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`
}
