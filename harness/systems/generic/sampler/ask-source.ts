// Answers a question about a node's status from any source, in the terms of a shell command.
import { AccessError, type Access } from '../../../access.ts'
import { redactorFor } from '../../../access/secrets.ts'
import { nodeOf } from '../../../own-commands.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { longForm, readSource, type SourceResult } from '../../../source.ts'
import { type Source, conditionKeys } from '../../../target/keys/source.ts'
import { answerIn, roleIn, valueIn, healthIn, unjudged } from '../../../sources/judge.ts'
import { displayed } from '../../../text/displayed-text.ts'
import { quoted } from '../../../sources/text.ts'
import type { Ran } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import { hasWords } from '../../../text/words.ts'
import { selected, type Judgement, type Judging } from '../../../sources/conditions.ts'
import { withStrictScript } from '../../../sources/read-command.ts'
import { wantsMarkup } from '../../../sources/read-url.ts'
import { isExact } from '../../../values/exact-read.ts'
import { unlessSlow, UserPattern } from '../../../text/user-pattern.ts'

/** The reads of one sample of one node. Questions that differ only in what they look for share a read. */
export type Reads = Map<string, Promise<SourceResult>>

export interface Asking {
  about: 'holds' | 'whole' | 'upstream'
  /** the title of the evidence */
  name: string
  signal: AbortSignal
  timeoutMs: number
  reads: Reads
}

const codes = { yes: 0, no: 1, failed: 2, timedOut: 124, unknown: 125, rejected: 127 }

/** Rejects if the node cannot be reached. */
export async function askSource(access: Access, node: string, source: Source, asking: Asking): Promise<Ran> {
  const { about, name, signal, timeoutMs, reads } = asking
  const { target } = access
  const id = readingIdOf(source)
  const reading = reads.get(id) ?? readSource(source, { access, node, called: name, signal, limitMs: timeoutMs })
  reads.set(id, reading)
  const { output: read, shown } = await reading
  if (read.connection === 'lost' && reads.keys().next().value === id)
    throw new AccessError(read.timedOut ? 'timeout' : 'unreachable', `\`${name}\` for ${node} ${read.failure}`)
  note(reading, { title: `status on ${node}`, text: () => shown })
  // Each question decides for itself what an error message means.
  const output = read.complaint === undefined ? read : { ...read, failure: undefined }
  const judging = { place: { node: nodeOf(target, node) }, shown, nodes: target.nodes }
  const said = unlessSlow(() => judges[about](source, output, judging), unjudged)
  const { answer, problem } =
    about === 'upstream' &&
    said.answer &&
    mayBeError(source, output, said, { ...judging, target: target as GenericTarget })
      ? { answer: null, problem: `showed ${quoted(shown)} (if that means "no upstream", add \`expect\`)` }
      : said
  const redacted = redactorFor(target)
  if (answer) {
    const upstream = (): string =>
      said.exact ? upstreamIn(said.exact.values) : (valueIn(source, selected(read.text, source, judging)) ?? '')
    return { code: codes.yes, stdout: about === 'upstream' ? redacted(upstream()) : '', stderr: '' }
  }
  const unanswered = read.isRejected ? codes.rejected : read.timedOut ? codes.timedOut : codes.unknown
  const code = answer === null ? unanswered : about === 'upstream' ? codes.failed : codes.no
  return { code, stdout: '', stderr: '', problem: redacted(problem ?? ''), isAmbiguous: said.isAmbiguous }
}

/** Conditions also decide whether a pipeline fails with any of its parts, and what is read of a response or a page. */
function readingIdOf(source: Source): string {
  const how = Object.entries(source).filter(([key]) => !conditionKeys.includes(key))
  const { url, page, cell, field, xpath, absent, only, ignore } = source
  const tables = page && [cell, !field, !xpath, isExact(source), absent && [only, ignore]]
  return JSON.stringify([how, withStrictScript(source, {}).command, url && wantsMarkup(source), tables])
}

const judges: Record<Asking['about'], typeof answerIn> = {
  holds: roleIn,
  whole: healthIn,
  // If the selector or `extract` finds nothing in a good answer, the node has no upstream.
  upstream(source, output, judging) {
    const asked = isExact(source) ? source : { ...source, extract: undefined }
    const said = answerIn(asked, output, { ...judging, isValue: true })
    return said.exact?.isAbsent ? { answer: true, exact: said.exact } : said
  },
}

/** JSON's null is no upstream. */
function upstreamIn(values: { text: string }[]): string {
  return [...new Set(values.map(({ text }) => text))].filter(text => text !== 'null').join(' ')
}

/** Whether a console shows nothing that the target file knows: neither an upstream nor a role. */
function mayBeError(
  { expect, extract }: Source,
  output: SourceResult['output'],
  { exact }: Judgement,
  { target, ...judging }: Judging & { target: GenericTarget },
): boolean {
  const text = displayed(output.text)
  const isFound = exact ? !exact.isAbsent : extract === undefined || new UserPattern(extract, 'm').test(text)
  if (!output.lacksExitCode || expect || isFound || text.trim() === '') return false
  const role = longForm(target.onNodes.holds ?? {})
  if (isExact(role) && answerIn(role, output, judging).exact?.values.length) return false
  return ![...(role.expect ?? []), ...(role.absent ?? [])].some(words => hasWords(text, words))
}
