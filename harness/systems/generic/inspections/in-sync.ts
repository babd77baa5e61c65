// Reads one `inSync` item on its nodes, and compares the nodes with each other and with the time before the faults.
import { listed } from '../../../checks/analysis/say.ts'
import { note } from '../../../scenario/steps/notes.ts'
import type { PollResult } from '../../../time/eventually.ts'
import type { ItemChange, SyncedItem } from '../../../sources/keys.ts'
import { NoEvidence, OnlyTimeouts, picturedNow } from '../../../sources/output.ts'
import type { Place } from '../../../sources/placeholders.ts'
import type { Sources } from './sources.ts'
import { changesBetween, digestOf, linesOf } from '../../../sources/synced-lines.ts'
import { quotedAgainst } from '../../../sources/text.ts'
import { nothingChecked, whyEmptyProof } from '../../../sources/empty-proof.ts'
import { placeName } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'

/** The lines that one or more places gave. */
export interface Copy {
  where: string
  lines: string[]
}

/** What the copies are compared with, besides each other. */
export interface Comparison {
  /** the lines that they must have */
  before?: string[] | undefined
  /** set if those are the result of the item's change */
  changedOn?: string
  /** set if they are the result of a command of the scenario */
  byCommand?: true
  /** the lines that they had before this command ran */
  formerly?: { lines: string[]; command: keyof ItemChange }
}

/** How many changed lines a message shows. The evidence has all. */
const shownChanges = 12

/** The value is the lines that all places gave. Notes the diffs, and the screenshots of pages, as evidence. */
export async function lookAtItem(
  name: string,
  item: SyncedItem,
  { places, sources, before, changedOn, byCommand, formerly }: Comparison & { places: Place[]; sources: Sources },
  signal: AbortSignal,
): Promise<PollResult<string[] | undefined>> {
  const results = await readEach(item, places, async place => {
    const output = await sources.readItem(name, item, place, signal)
    const context = { place, nodes: sources.target.nodes, redacted: (text: string) => sources.redacted(text) }
    const read = linesOf(item, output, context)
    const holdsOn = (text: string): boolean => 'lines' in linesOf(item, { text }, context)
    return {
      where: placeName(item, place),
      picture: item.confidential ? undefined : output.picture,
      timedOut: output.timedOut,
      doubt: whyEmptyProof(item, output, { ...context, holdsOn, needsAll: true }),
      ...read,
    }
  })
  const copies = results.filter(result => 'lines' in result)
  const differences = differencesAmong(
    copies,
    before,
    byCommand ? 'the result of the steps' : changedOn && `the change made on ${changedOn}`,
  )
  const problems = [
    ...results.flatMap(result => ('problem' in result ? sources.redacted(`${result.where} ${result.problem}`) : [])),
    ...differences.map(({ summary }) => summary),
  ]
  for (const { where, picture: later, ...read } of results) {
    const text = 'lines' in read ? sayLines(read.lines) : sources.redacted(read.problem)
    const picture = problems.length > 0 ? await picturedNow(later) : later
    note(where, { title: `${name}: ${where}`, text: () => text, ...(picture && { picture }) })
  }
  if (differences.length > 0)
    note('diff', { title: `${name}: diff`, text: () => differences.map(({ diff }) => diff).join('\n') })
  if (problems.length > 0 && problems.length === results.filter(({ timedOut }) => timedOut).length)
    throw new OnlyTimeouts(problems.join('; '))
  const [first] = copies
  if (first && copies.length === results.length) {
    // Login pages and errors may differ, by a token or a time.
    const doubted =
      problems.length === 0 || (!before && copies.every(({ doubt }) => doubt))
        ? copies.find(({ doubt }) => doubt)
        : undefined
    if (doubted)
      throw nothingChecked(
        `inSync.${name}`,
        sources.redacted(`${doubted.where} ${doubted.doubt}`),
        doubted.lines.join('\n'),
      )
    if (formerly && differencesAmong(copies, formerly.lines).length === 0)
      throw new NoEvidence(`\`inSync.${name}.change.${formerly.command}\` exited 0, but changed the item on no node`)
  }
  if (problems.length > 0 || !first)
    return { value: undefined, satisfied: false, observed: problems.join('; ') || 'there is no node to ask' }
  const observed = `${sayLines(first.lines)}, on ${listed(copies.map(({ where }) => where))}`
  const scope = copies.length === 1 ? '; only one copy was read, so no nodes were compared with each other' : ''
  return { value: first.lines, satisfied: true, observed: observed + scope }
}

/** Compares each distinct copy with `before`, or else with the most common one. */
export function differencesAmong(
  copies: Copy[],
  before: string[] | undefined,
  since = 'before the first fault',
): { summary: string; diff: string }[] {
  const distinct = [...Map.groupBy(copies, ({ lines }) => lines.join('\n')).values()]
    .toSorted((a, b) => b.length - a.length)
    .map(same => ({ where: listed(same.map(({ where }) => where)), lines: same[0]?.lines ?? [] }))
  const [reference, ...others] = before ? [{ where: since, lines: before }, ...distinct] : distinct
  return others.flatMap(({ where, lines }) => {
    const changes = changesBetween(reference?.lines ?? [], lines)
    if (changes.length === 0) return []
    const more = changes.length - shownChanges
    const shown = changes.slice(0, shownChanges).map(
      line =>
        line.charAt(0) +
        quotedAgainst(
          line.slice(1),
          changes.flatMap(other => (other[0] === line[0] ? [] : other.slice(1))),
        ),
    )
    const rest = more > 0 ? `, and ${more} more in the report` : ''
    return {
      summary: `${where} differed from ${reference?.where}: ${shown.join(' ')}${rest}`,
      diff: [`--- ${reference?.where}`, `+++ ${where}`, ...changes, ''].join('\n'),
    }
  })
}

function sayLines(lines: string[]): string {
  return `${lines.length} ${lines.length === 1 ? 'line' : 'lines'} with the digest ${digestOf(lines.join('\n'))}`
}
