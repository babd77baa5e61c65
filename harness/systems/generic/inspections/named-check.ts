// Reads one of the user's `checks` on its nodes, and says whether it holds.
import { asEvidence, withoutSecrets } from '../../../text/secrets-in-text.ts'
import { listed } from '../../../checks/analysis/say.ts'
import { note } from '../../../scenario/steps/notes.ts'
import type { PollResult } from '../../../time/eventually.ts'
import type { NamedCheck } from '../../../sources/keys.ts'
import { OnlyTimeouts, picturedNow } from '../../../sources/output.ts'
import { filledIn, refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import type { Sources } from './sources.ts'
import { quoted } from '../../../sources/text.ts'
import { displayed } from '../../../text/displayed-text.ts'
import { nothingChecked, whyEmptyProof } from '../../../sources/empty-proof.ts'
import { problemIn } from '../../../sources/judge.ts'
import { judgedOutput, sayEach } from '../../../sources/judged-lines.ts'
import { message } from '../../../message.ts'
import { placeName, placesOf, type Reach } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'

/** The nodes are known only when the check is read. */
const inWords = {
  HAYWIRE_NODE: '<the node>',
  HAYWIRE_ADDRESS: "<the node's address>",
  HAYWIRE_PRIMARY: '<the primary>',
  HAYWIRE_PRIMARY_ADDRESS: "<the primary's address>",
}

export function expectationOf({ exitCode, expect, absent, extract, primary, only }: NamedCheck): string {
  const parts = [
    ...(expect ?? []).map(quoted),
    ...(absent ?? []).map(words => `no ${quoted(words)}`),
    ...(primary === undefined ? [] : ['the name of the primary']),
    ...(extract === undefined ? [] : [`a match for ${extract}`]),
    ...(typeof exitCode === 'number' ? [`exit code ${exitCode}`] : []),
  ]
  const where = only === undefined ? '' : `${parts.length > 0 ? ' in ' : ''}a line that matches ${quoted(only)}`
  return parts.length > 0 || where
    ? filledIn((parts.length > 0 ? listed(parts) : '') + where, { variables: inWords })
    : message('reason.no-error', 'success, without an error')
}

/** Undefined if the check refers to the primary, and there is not exactly one. */
export async function placesFor(
  check: NamedCheck,
  { intact, impaired }: Reach,
  sources: Sources,
  signal: AbortSignal,
): Promise<Place[] | undefined> {
  if (!refersToPrimary(check)) return placesOf(check, intact)
  const primary = await sources.primaryAmong([intact, impaired], signal)
  return primary && placesOf(check, check.on === 'primary' ? [primary] : intact, primary)
}

/** Notes each output as evidence. */
export async function lookAtCheck(
  name: string,
  check: NamedCheck,
  { reach, sources }: { reach: Reach; sources: Sources },
  signal: AbortSignal,
): Promise<PollResult<undefined>> {
  const places = await placesFor(check, reach, sources, signal)
  if (!places?.length) {
    const observed = places ? 'there is no node to ask' : 'not exactly one node is primary (`isPrimary`)'
    return { value: undefined, satisfied: false, observed }
  }
  const results = await readEach(check, places, async place => {
    const output = await sources.read(`checks.${name}`, check, place, signal)
    const shown = asEvidence(sources.redacted(displayed(`${output.masked ?? output.text}\n${output.errors ?? ''}`)))
    const problem = problemIn(check, output, { place, shown, nodes: sources.target.nodes })
    const picture = problem === undefined ? output.picture : await picturedNow(output.picture)
    const judged = judgedOutput(check, output, { place, redacted: text => sources.redacted(text) })
    return { judged, where: placeName(check, place), place, output, shown, problem, picture }
  })
  const wrong = results.filter(({ problem }) => problem !== undefined)
  // A step keeps only its last notes.
  for (const { where, shown, judged, picture } of [...results.filter(result => !wrong.includes(result)), ...wrong])
    if (shown !== '' || picture) note(where, { title: `${name}: ${where}`, ...judged, ...(picture && { picture }) })
  const observed =
    wrong.length > 0 ? sayEach(wrong, ({ problem }) => problem) : sayEach(results, ({ judged }) => judged.said)
  if (wrong.length > 0 && wrong.every(({ output }) => output.timedOut)) throw new OnlyTimeouts(observed)
  for (const { where, place, output, shown } of wrong.length > 0 ? [] : results) {
    const { nodes } = sources.target
    const holdsOn = (text: string): boolean => problemIn(check, { text }, { place, shown, nodes }) === undefined
    const why = whyEmptyProof(check, output, { place, nodes, holdsOn, needsAll: check.absent !== undefined })
    if (why !== undefined) throw nothingChecked(`checks.${name}`, sources.redacted(`${where} ${why}`), shown)
  }
  const primary = places[0]?.primary
  return {
    value: undefined,
    satisfied: wrong.length === 0,
    observed: `${withoutSecrets(sources.redacted(observed))}${primary ? `, while ${primary.name} is primary` : ''}`,
  }
}

export { problemIn }
