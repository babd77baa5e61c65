// The entries of `checks` that must hold before Haywire injects a fault or writes test data.
import type { Access } from '../../../access.ts'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { sayEach } from '../../../sources/judged-lines.ts'
import type { NamedCheck } from '../../../sources/keys.ts'
import type { Answer } from '../../../sources/note.ts'
import { isPrecondition } from '../../../sources/placeholders.ts'
import { noPrimary } from '../../../sources/where.ts'
import { messageOf } from '../../../text/error-text.ts'
import { cutAtWord } from '../../../text/gist.ts'
import { oneLine } from '../on-nodes.ts'
import { mostTimeoutMs } from '../sampler/pace.ts'
import type { GenericTarget } from '../target.ts'
import { answersAt, placesFor } from './named-check.ts'
import { Sources } from './sources.ts'

/** One sentence for each that does not hold, or whose answer is unknown. */
export async function unmetPreconditions(
  access: Access<GenericTarget>,
  browser: KeptBrowser,
  signal: AbortSignal,
): Promise<string[]> {
  const sources = new Sources(access, browser, undefined, () => mostTimeoutMs / 1000)
  const unmet: string[] = []
  for (const [name, check] of Object.entries(access.target.checks ?? {})) {
    const why = isPrecondition(check) ? await whyUnmet(name, check, sources, signal) : undefined
    if (why !== undefined) unmet.push(`the precondition \`${name}\` ${why}`)
  }
  return unmet
}

/** Completes the sentence `the precondition …`; undefined if it holds. */
export async function whyUnmet(
  name: string,
  check: NamedCheck,
  sources: Sources,
  signal: AbortSignal,
): Promise<string | undefined> {
  try {
    const places = await placesFor(check, { intact: sources.target.nodes, impaired: [] }, sources, signal)
    if (!places) return `could not be checked: ${noPrimary}`
    const answers = await answersAt(name, check, { places, sources }, signal)
    const denials = answers.filter(({ answer }) => answer === false)
    if (denials.length > 0) return `does not hold: ${sayEach(denials, reasonIn)}`
    const unknown = answers.filter(({ answer }) => answer === null)
    return unknown.length > 0 ? `could not be checked: ${sayEach(unknown, reasonIn)}` : undefined
  } catch (error) {
    return `could not be checked: ${sources.redacted(messageOf(error))}`
  }
}

const shownCharacters = 600

/** The message of a failed command says what to do, so more of it is shown than for other checks. */
function reasonIn({ output: { failure }, shown, problem }: Answer): string | undefined {
  return failure !== undefined && shown !== '' ? `${failure}: ${cutAtWord(oneLine(shown), shownCharacters)}` : problem
}
