// Recognizes output that satisfies a check without showing the cluster: a login page, an error, or half a page.
import type { TargetNode } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import type { NamedCheck, SyncedItem } from './keys.ts'
import { missedAsPattern } from './near-misses.ts'
import { NoEvidence, type Output } from './output.ts'
import type { Place } from './placeholders.ts'
import { nodeIn, quoted } from './text.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'

export const loginWords = /\b(?:log|sign)[ -]?[io]n\b|登录|anmeld|connexion|accedi/i

/** Why the output proves nothing although it is as expected. It completes the sentence `node-1 …`. */
export function whyEmptyProof(
  source: NamedCheck & Pick<SyncedItem, 'only'>,
  { text, errors = '', loginPage, incomplete }: Output,
  { place, nodes, holdsOn, needsAll }: Reading,
): string | undefined {
  const { expect, primary, only, exitCode, acceptStatus } = source
  // A public page may show the cluster beside a login form, and a check may be about the form itself.
  const isMeant = (page: string): boolean =>
    primary !== undefined ||
    loginWords.test(String(expect)) ||
    nodes.filter(node => node.name !== place.node?.name && nodeIn(page, [node])).length > (place.node ? 0 : 1)
  if (loginPage !== undefined && holdsOn(loginPage) && !isMeant(loginPage))
    return 'has a login page that passes too: log in, and set `expect` to a text that appears only after the login'
  if (!needsAll) return undefined
  const missed = source.absent && missedAsPattern(source, { text, errors }, place)
  if (missed) return missed
  if (incomplete !== undefined && only === undefined) return incomplete
  if ((expect ?? primary ?? only ?? acceptStatus) !== undefined || exitCode) return undefined
  return isError(text.trim() || errors) ? 'printed an error, but reported success: fix it, and add `expect`' : undefined
}

export function nothingChecked(key: string, why: string, shown: string): NoEvidence {
  return new NoEvidence(withoutSecrets(`\`${key}\` has checked nothing. ${why}. It showed ${quoted(shown)}`))
}

interface Reading {
  place: Place
  nodes: readonly TargetNode[]
  /** whether the check would hold on this text */
  holdsOn(text: string): boolean
  /** it would also hold if a part of the output were missing, as `absent` and a comparison do */
  needsAll: boolean
}

const errorStart = /^\W*(?:[\w./-]+: )?(?:error|err|fatal|usage)\b(?![-.]| ?=|\W*(?:0|none|null|false)\b|":\s*"")/i
const denial = /(?:permission|access) denied|connection refused|authentication (?:required|failed)|not logged in/i

function isError(output: string): boolean {
  const lines = displayed(output).trim().split('\n')
  const [first = ''] = lines
  return lines.length <= 3 && (errorStart.test(first) || denial.test(first))
}
