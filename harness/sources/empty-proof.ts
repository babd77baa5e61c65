// Recognizes output that satisfies a check without showing the cluster: a login page, an error, or half a page.
import { displayed } from '../text/displayed-text.ts'
import { deniedAccess, errorStart, httpFailure, httpRefusal, loginWords } from '../text/word-lists.ts'
import type { NamedCheck } from './keys.ts'
import { nearMissIn } from './near-misses.ts'
import type { Output } from './output.ts'
import { nodeIn, quoted, singleLineOf } from './text.ts'
import { comparisonsIn, problemIn, selected, type Judging, printedIn, spellingsOf } from './conditions.ts'
import { isUndecodable, undecodable } from './non-answers.ts'
import { expectsText } from '../source.ts'
import { cutNumberIn } from './cut-numbers.ts'
import { contradictionOf } from './contradictions.ts'
import { filledIn } from './placeholders.ts'
import { saySkipped } from '../values/selection.ts'
import { unmatchedLabel } from '../values/unmatched-label.ts'
import { hasWords } from '../text/words.ts'

/** Why the output proves nothing although it is as expected. It completes the sentence `node-1 …`. */
export function whyEmptyProof(source: NamedCheck, output: Output, judging: Judging): string | undefined {
  const { text, errors = '', incomplete, lacksExitCode } = output
  const { expect, absent, primary, only, exitCode, acceptStatus } = source
  const { shown, isAction, isValue, isBesideExactRead, place } = judging
  if (passesOnLoginPage(source, output, judging))
    return 'has a login page that passes too: log in, and set `expect` to a text that appears only after the login'
  for (const { holds } of comparisonsIn(source, output, judging))
    if (typeof holds === 'object') return `showed ${sayShown(shown)}, but ${holds.unclear}`
  const doubt = isAction
    ? undefined
    : (whyPartlyExtracted(source, output, judging) ?? whyContradicted(source, output, judging))
  if (doubt !== undefined) return doubt
  // Any text of a console may be an error message. What an action has done is proven separately.
  if (lacksExitCode && !expectsText(source) && !isAction && !isValue && !isBesideExactRead) return provesNothing(shown)
  // The rest concerns what would also hold if a part of the output were missing.
  if (!absent && !isValue) return undefined
  if (isUndecodable(selected(text, source, { place }))) return undecodable(output)
  const missed = spellingsOf(source, output, judging)
    .map(one => nearMissIn(one, source, place))
    .find(Boolean)
  if (missed !== undefined) return missed
  // The lines that `only` has found show that their part of the page has loaded, but not that a list has no more.
  if (incomplete !== undefined && (only === undefined || output.lacksRows)) return incomplete
  if ((expect ?? primary ?? only ?? acceptStatus) !== undefined || exitCode || !isError(text.trim() || errors))
    return undefined
  return `printed the error ${quoted(shown)}, but reported success: fix it, and add \`expect\``
}

export function provesNothing(shown: string): string {
  return `showed ${sayShown(shown)}, which proves nothing without \`expect\``
}

function whyPartlyExtracted(source: NamedCheck, { text }: Output, judging: Judging): string | undefined {
  const { extract, expect, number } = source
  const { place, isValue } = judging
  if (extract === undefined || !(number ?? expect ?? isValue)) return undefined
  const rules = (number ?? []).map(rule => filledIn(rule, place))
  const lines = selected(text, source, { place })
  const cut = cutNumberIn(lines, extract, rules)
  if (cut) return `showed ${quoted(cut)}, of which \`extract\` takes only a part: take all of it, as with (\\S+)`
  const skipped = isValue ? undefined : unmatchedLabel(lines, extract)
  return skipped && saySkipped(skipped)
}

/** A degraded primary is still a primary. */
function whyContradicted(source: NamedCheck, output: Output, judging: Judging): string | undefined {
  const { expect = [] } = source
  const { place, isRole, isValue } = judging
  const mayBeUnhealthy = Boolean(isRole || isValue)
  const text = selected(printedIn(output), source, judging)
  const wanted = expect.map(words => filledIn(words, place))
  const found = wanted
    .map(words => contradictionOf(words, text, { mayBeUnhealthy }))
    .find(beside => beside !== undefined && !wanted.some(words => hasWords(words, beside)))
  return found && `showed ${quoted(found)}, which seems to say the opposite: if that is right, expect all of it`
}

function sayShown(shown: string): string {
  return shown.trim() === '' ? 'nothing' : quoted(singleLineOf(shown))
}

function passesOnLoginPage(source: NamedCheck, { text, loginPage }: Output, judging: Judging): boolean {
  const { place, nodes, isValue } = judging
  // A source that expects nothing holds on any page, also on the login page that it has passed.
  if (loginPage === undefined || (!expectsText(source) && loginPage !== text)) return false
  // A public page may show the cluster beside a login form, and a check may be about the form itself.
  const others = nodes.filter(node => node.name !== place.node?.name && nodeIn(loginPage, [node]))
  if (source.primary !== undefined || loginWords.test(String(source.expect)) || others.length > (place.node ? 0 : 1))
    return false
  const hasValue = !isValue || loginPage === text || selected(loginPage, source, { place }).trim() !== ''
  return hasValue && problemIn(source, { text: loginPage }, judging) === undefined
}

function isError(output: string): boolean {
  const lines = displayed(output).trim().split('\n')
  const [first = ''] = lines
  return lines.length <= 3 && [errorStart, deniedAccess, httpRefusal, httpFailure].some(pattern => pattern.test(first))
}
