// Keeps the comments of Prometheus text from being judged: they describe every value, whichever a metric has.

/** `conditions` are the texts and patterns of a source. If one is written for such a comment, all of them stay. */
export function withoutMetricComments(text: string, conditions: (string | undefined)[]): string {
  return conditions.some(one => /# ?(?:HELP|TYPE|$)|^\^?(?:HELP|TYPE)\b/.test(one ?? ''))
    ? text
    : text.replaceAll(/^# (?:HELP|TYPE) [a-zA-Z_:][\w:]* .*\n?/gm, '')
}
