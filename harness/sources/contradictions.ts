// Recognizes an expected text that appears only beside something that seems to say the opposite.
import {
  badState,
  countedNodes,
  denyingValue,
  emptyValue,
  falseValue,
  intention,
  outOf,
  unmetCondition,
} from '../text/word-lists.ts'
import { afterLabel, cross, hasWords, spacedPattern, withoutDenials } from '../text/words.ts'

/**
 * Such a place in the text, as `quorum lost` for `quorum`, unless the words also appear without one. A role or a value
 * `mayBeUnhealthy`, so only an intention or a cross denies it.
 */
export function contradictionOf(
  words: string,
  text: string,
  { mayBeUnhealthy }: { mayBeUnhealthy: boolean },
): string | undefined {
  const wanted = spacedPattern(words)
  const beside = [
    intention + wanted,
    ...(/[✓✔✅]/u.test(words) ? [] : [String.raw`${cross}[ \t]*${wanted}`, String.raw`${wanted}[ \t]*${cross}`]),
  ]
  if (!mayBeUnhealthy)
    beside.push(
      String.raw`${wanted}(?:${afterLabel}| - | ?[([]| )(?:${badState})(?![\w:=-]| \w)`,
      String.raw`${wanted} ?\(!+\)`,
      ...shortCounts(wanted),
      ...deniedLabels(wanted),
    )
  const pattern = new RegExp(beside.join('|'), 'gimu')
  const affirmed = withoutDenials(text, words)
  return hasWords(affirmed.replaceAll(pattern, '_'), words) ? undefined : affirmed.match(pattern)?.[0]
}

/** Patterns for the words as a label whose value denies them. */
function deniedLabels(wanted: string): string[] {
  const label = String.raw`${wanted}(?<=\p{L})`
  const [type, status] = [`"type": ?"${wanted}"`, unmetCondition]
  return [
    String.raw`${label}${afterLabel}(?:${denyingValue}|${emptyValue})(?![\w-]|[.,]\d| \p{L})`,
    // A table of two columns.
    String.raw`^[ \t|]*${label}[ \t|([-]+(?:${denyingValue})[ \t|)\]]*$`,
    // The value has the next line, as in a definition list or a table of one column.
    String.raw`(?:^[ \t|]*${label}|${label}"?:)[ \t|]*\n(?:[-+=]+\n)?[ \t|]*(?:${falseValue})[ \t|,}]*$`,
    // A condition of Kubernetes.
    String.raw`${type},\s*${status}|${status},\s*${type}`,
  ]
}

/** Patterns for `1/3 nodes healthy` and `0 healthy, 2 down`. A number alone may name a slot or port, as in `0/1 up`. */
function shortCounts(wanted: string): string[] {
  const count = String.raw`(?<![\w./-])(?:0|(?<part>\d+)(?: ${outOf} |/)(?:0|(?!\k<part> )\d+))`
  return [
    `${count} ${countedNodes}${wanted}`,
    String.raw`(?<![\w./-])0 ${wanted}(?=, \d+ \p{L})|(?<=\d \p{L}+, )0 ${wanted}`,
  ]
}
