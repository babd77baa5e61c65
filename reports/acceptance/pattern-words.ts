// A pattern for what a console or a page shows, in the words that those who sign can read: `/^Active as \S+/` is “Active as …”.

/** The other characters of a pattern than those that stand for themselves. */
const signs = /[\\^$*+?|()[\]{}]/

/** Replaces each pattern in a text; one without any words of its own is `otherwise`. */
export function withoutPatterns(text: string, otherwise = '…'): string {
  return text.replaceAll(/(?<![^\s[(])\/((?:[^/\\\n]|\\.)+)\/[a-z]*(?=$|[\s,;\])])/g, (whole, pattern: string) =>
    signs.test(pattern) ? (wordsOf(pattern) ?? otherwise) : whole,
  )
}

/** The same of what was expected, which may be a pattern as a whole. */
export function expectedWords(expected: string, otherwise: string): string {
  const text = withoutPatterns(expected, otherwise)
  return /^\^|\.\*|\\d/.test(text) ? (wordsOf(text) ?? otherwise) : text
}

function wordsOf(pattern: string): string | undefined {
  const open = pattern
    .replaceAll(/\\s[*+?]?/g, ' ')
    .replaceAll(/\((?:\?:)?(?:[^()\\]|\\.)*\)\?/g, '…')
    .replaceAll(/(?:\[\^?\]|\[(?:[^\]\\]|\\.)+\]|\\[dwDSW])[*+]?\??|(?<!\\)\.[*+]\??/g, '…')
    .replaceAll(/\((?:\?:)?((?:[^()\\]|\\.)*)\)/g, (_, either: string) => either.replaceAll('|', ' / '))
    .replace(/^\^/, '')
    .replace(/\$$/, '')
  if (signs.test(open.replaceAll(/\\[^\w\s]/g, ''))) return undefined
  const text = open.replaceAll(/\\([^\w\s])/g, '$1').replaceAll(/(?:\.{3})?…(?:\s*(?:…|\.{3}))*/g, '…')
  return /\p{L}{2}/u.test(text) ? text.replaceAll(/\s+/g, ' ').trim() : undefined
}
