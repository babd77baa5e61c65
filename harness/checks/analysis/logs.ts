// Parses the log samples of a history, and its lists of fatal and expected lines.
import type { ScenarioView } from '../../check.ts'
import type { LogLists, LogPattern } from '../../logs.ts'
import { isRecord } from './evidence.ts'

export interface Logs {
  since: number
  startedAt: number
  logs: {
    log: string
    from: number
    to: number
    lines?: number
    dropped: number
    usualPerSecond?: number
    error: string | undefined
    notFound?: true
  }[]
  told: {
    t: number
    last: number | undefined
    log: string
    program: string
    priority: number
    text: string
    times: number
  }[]
  more: number
  noProductLog?: true
}

export function parseLogs(value: unknown): Logs | undefined {
  if (
    !isRecord(value) ||
    !areNumbers(value.since, value.startedAt, value.more) ||
    !Array.isArray(value.logs) ||
    !Array.isArray(value.told)
  )
    return undefined
  const logs = value.logs.filter(
    (log: unknown): log is Logs['logs'][number] =>
      isRecord(log) &&
      typeof log.log === 'string' &&
      areNumbers(log.from, log.to, log.dropped, log.lines ?? 0, log.usualPerSecond ?? 0) &&
      (log.error === undefined || typeof log.error === 'string'),
  )
  const entries = value.told.filter(
    (line: unknown): line is Logs['told'][number] =>
      isRecord(line) &&
      [line.log, line.program, line.text].every(text => typeof text === 'string') &&
      areNumbers(line.t, line.priority, line.times) &&
      (line.last === undefined || areNumbers(line.last)),
  )
  if (logs.length === 0 || logs.length < value.logs.length || entries.length < value.told.length) return undefined
  return {
    since: value.since as number,
    startedAt: value.startedAt as number,
    logs,
    told: entries,
    more: value.more as number,
    ...(value.noProductLog === true && { noProductLog: true }),
  }
}

/** Undefined if the scenario's begin event has no lists, or one of their patterns is invalid. */
export function listsOf({ begin }: ScenarioView): LogLists | undefined {
  const lists: unknown = begin?.logs
  if (!isRecord(lists) || !Array.isArray(lists.badNews) || !Array.isArray(lists.expected)) return undefined
  return [...(lists.badNews as unknown[]), ...(lists.expected as unknown[])].every(isPattern)
    ? (lists as unknown as LogLists)
    : undefined
}

function isPattern(value: unknown): value is LogPattern {
  if (
    !isRecord(value) ||
    typeof value.pattern !== 'string' ||
    typeof value.why !== 'string' ||
    (value.program !== undefined && typeof value.program !== 'string')
  )
    return false
  try {
    return [value.pattern, value.program ?? ''].every(text => new RegExp(text) instanceof RegExp)
  } catch {
    return false
  }
}

function areNumbers(...values: unknown[]): boolean {
  return values.every(value => typeof value === 'number' && Number.isFinite(value))
}
