// Rewrites regular expressions as readable text: `/^Active as \S+/` becomes “Active as …”.

/** The special characters of a regular expression. */
const signs = /[\\^$*+?|()[\]{}]/

/** Replaces each pattern in a text. A pattern without literal words becomes `otherwise`. */
export function withoutPatterns(text: string, otherwise = '…'): string {
  return text.replaceAll(/(?<![^\s[(])\/((?:[^/\\\n]|\\.)+)\/[a-z]*(?=$|[\s,;\])])/g, (whole, pattern: string) =>
    signs.test(pattern) ? (wordsOf(pattern) ?? otherwise) : whole,
  )
}

/** Like `withoutPatterns`, for an expectation, which may be a bare pattern without slashes. */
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
