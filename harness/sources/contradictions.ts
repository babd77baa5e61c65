// Recognizes an expected text that appears only beside something that seems to say the opposite.
import { afterLabel, cross, hasWords, spacedPattern, withoutDenials } from '../text/words.ts'

const failure = String.raw`fail(?:ed|ure)?|lost|down|error|broken|expired|stale|degraded|pending|unknown`
const denial = String.raw`no?|false|off|disabled|never|${failure}`
const intention =
  String.raw`\b(?:(?:failed|unable|waiting|trying) to (?:\w+ )?|waiting for |` +
  String.raw`(?:lost|partially|partly|previously|formerly|becoming) )`

/**
 * Such a place in the text, as `quorum lost` for `quorum`, unless the words also appear without one. If the source has
 * further conditions, the words may be only a label that shows that the command has worked.
 */
export function contradictionOf(
  words: string,
  text: string,
  { mayBeLabel, mayBeUnhealthy }: { mayBeLabel: boolean; mayBeUnhealthy: boolean },
): string | undefined {
  const wanted = spacedPattern(words)
  const beside = [
    intention + wanted,
    ...(/[✓✔✅]/u.test(words) ? [] : [String.raw`${cross}[ \t]*${wanted}`, String.raw`${wanted}[ \t]*${cross}`]),
  ]
  if (!mayBeUnhealthy) beside.push(String.raw`${wanted}(?:${afterLabel}| - | ?[([]| )(?:${failure})(?![\w:=-]| \w)`)
  const asLabel = [
    String.raw`${wanted}(?<=\p{L})${afterLabel}(?:${denial}|not .*|0|f|null|none)(?![\w-]|[.,]\d| \p{L})`,
    // A table of two columns.
    String.raw`^[ \t|]*${wanted}(?<=\p{L})[ \t|([-]+(?:${denial})[ \t|)\]]*$`,
  ]
  const pattern = new RegExp([...beside, ...(mayBeLabel ? [] : asLabel)].join('|'), 'gimu')
  const affirmed = withoutDenials(text, words)
  return hasWords(affirmed.replaceAll(pattern, '_'), words) ? undefined : affirmed.match(pattern)?.[0]
}
