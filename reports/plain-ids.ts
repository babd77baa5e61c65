// Shows plain ids for what a run has stored: in its sentences, and beside the ids in JSON.
import { displayId, plainIdsOf } from '../harness/history/stored-ids.ts'

const plainIds = { ...plainIdsOf('scenario'), ...plainIdsOf('check'), ...plainIdsOf('tolerance') }
const faults = Object.keys(plainIdsOf('fault'))

/** Not as a part of a path or of a longer name. */
const wholeWord = (ids: string[]): string => String.raw`(?<![\w/.-])(?:${ids.join('|')})(?![\w/-]|\.\w)`

const storedIds = new RegExp(wholeWord(Object.keys(plainIds)), 'g')
const storedFaults = new RegExp(wholeWord(faults), 'g')

/**
 * A command must keep its meaning. So the value of an option stays, and so does `--without` after a user's scenario,
 * which may have a check named like the plain id.
 */
const beforeArgument = /(?:--(?:target|yes|defect|build|variant|out|expected-failures)|\.[jt]s\b.* --without) $/

/** Several faults are named by ordinary words, as in "the address is configured on n1". */
const beforeFault = /(?:^|\(|\b(?:after|before|during|throughout|of) |(?: on \S+|\))(?:[,;]| and) )$/
const afterScenario = /\b[a-z]+\/[\w-]+: $/

/** One of Haywire's own sentences or commands, with plain ids. Not for evidence, which is shown as it was read. */
export function withPlainIds(text: string): string {
  return text
    .replaceAll(storedIds, (id, at: number) => (beforeArgument.test(lineBefore(text, at)) ? id : (plainIds[id] ?? id)))
    .replaceAll(storedFaults, (id, at: number, all: string) => {
      const before = lineBefore(all, at)
      const isOnNode = all.startsWith(' on ', at + id.length)
      const isFault = afterScenario.test(before) || (isOnNode && (!id.endsWith('ed') || beforeFault.test(before)))
      return isFault ? displayId('fault', id) : id
    })
}

/** A job or run is named by a scenario's id with a hyphen for the slash. Its folder keeps the stored name. */
export function plainRunName(name: string): string {
  return Object.entries(plainIdsOf('scenario')).reduce(
    (shown, [id, plain]) =>
      shown.replace(new RegExp(String.raw`\b${id.replace('/', '-')}(?=(?:-\d+)?$)`), plain.replace('/', '-')),
    withPlainIds(name),
  )
}

/** Indented JSON, in which each record of a scenario, check, fault or tolerance also has its `displayId`. */
export function jsonText(value: unknown): string {
  const withDisplayId = (_: string, part: unknown): unknown => {
    const plain = displayIdOf(Object(part) as Record<string, unknown>)
    return plain === undefined ? part : { ...(part as object), displayId: plain }
  }
  return JSON.stringify(value, withDisplayId, 2)
}

function lineBefore(text: string, at: number): string {
  return text.slice(text.lastIndexOf('\n', at) + 1, at)
}

function displayIdOf({ id, name, allows, check, fault }: Record<string, unknown>): string | undefined {
  if (typeof name === 'string' && allows !== undefined) return displayId('tolerance', name)
  if (typeof check === 'string') return displayId('check', check)
  if (typeof fault === 'string') return displayId('fault', fault)
  return typeof id === 'string' && id.includes('/') ? displayId('scenario', id) : undefined
}
