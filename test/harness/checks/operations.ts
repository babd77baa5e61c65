// Literal operations of clients, for the checks on records, logins, calls and disks. Times are in seconds.
import type { Check, Verdict } from '../../../harness/check.ts'
import type { HistoryEvent, OpEvent } from '../../../harness/history/history.ts'
import { viewOf } from './literal.ts'

type Answer = Pick<OpEvent, 'phase' | 'value' | 'error' | 'contents'>
type Asked = Pick<OpEvent, 'f'> & Partial<Pick<OpEvent, 'client' | 'node' | 'value' | 'content'>>

let id = 1000

/** It is answered 0.1 s after it was sent. */
export function operation(seconds: number, { content, ...asked }: Asked, answer: Answer): HistoryEvent[] {
  const common = { type: 'op' as const, id: (id += 1), client: 'records-1', ...asked }
  return [
    { ...common, t: seconds * 1000, phase: 'invoke', ...(content && { content }) },
    { ...common, t: seconds * 1000 + 100, ...answer },
  ]
}

const answerOf = (phase: OpEvent['phase']): Answer => (phase === 'ok' ? { phase } : { phase, error: 'no' })

export const write = (seconds: number, value: string, phase: OpEvent['phase'] = 'ok', content?: string) =>
  operation(seconds, { f: 'write', value, ...(content && { content }) }, answerOf(phase))

/** The same for SSM, which calls the operation otherwise. */
export const create = (seconds: number, value: string, content?: string) =>
  write(seconds, value, 'ok', content).map(event => ({ ...event, f: 'create' }))

export const repeat = (seconds: number, value: string, phase: OpEvent['phase']) =>
  operation(seconds, { f: 'repeat', value }, answerOf(phase))

/** A record without content is listed only by its name. */
export function readBack(seconds: number, node: string, ...records: (string | [string, string])[]): HistoryEvent[] {
  const value = records.map(record => (typeof record === 'string' ? record : record[0])).sort()
  const contents = records.filter(record => typeof record !== 'string')
  return operation(seconds, { f: 'read', node }, { phase: 'ok', value, contents })
}

export const readRepeated = (seconds: number, ...value: string[]) =>
  operation(seconds, { f: 'read-repeated', node: 'clients' }, { phase: 'ok', value })

/** Taken at 1 s and checked again at 60 s. */
export function held(client: string, taken: unknown, revisited: unknown, node?: string): HistoryEvent[] {
  const where = { client, ...(node && { node }) }
  return [
    ...operation(1, { ...where, f: 'take' }, { phase: 'ok', value: taken }),
    ...(revisited === undefined ? [] : operation(60, { ...where, f: 'revisit' }, { phase: 'ok', value: revisited })),
  ]
}

export function checkOf(checks: readonly Check[], name: string): Check {
  const check = checks.find(check => check.name === name)
  if (!check) throw new Error(`there is no check ${name}`)
  return check
}

export const judge = (check: Check, ...events: HistoryEvent[][]): Verdict => check.judge(viewOf({}, ...events))

/** `pass: every record …` */
export const said = ({ verdict, why }: Verdict): string => `${verdict}: ${why}`

/** The outcome and the tolerances that were applied. */
export const applied = ({ verdict, tolerances = [] }: Verdict): string[] => [verdict, ...tolerances]
