// Generates the text of a test record. It mixes punctuation, non-Latin scripts and long values, so that a replica that
// escapes, re-encodes, sorts or truncates it no longer matches.

/** What a product accepts in the field that holds the text. */
export interface ContentField {
  /** the maximum length in UTF-16 code units; a product that counts characters never counts more */
  longest: number
  /** matches text that the product does not accept */
  excluded?: RegExp
}

/** Most records are this short, so that the workload stays light. */
const usualLength = 96
/** Every 20th record, starting with the first, fills the whole field. */
const longEvery = 20

/** None is a command or a redirection to a file, in case a user's script lets a shell interpret it. */
const samples = [
  "it's",
  '管理节点',
  'x,y.',
  '"quoted"',
  'Größe',
  'a+b=c',
  String.raw`back\slash\n`,
  'Привет',
  'MixedCase',
  '<é>&amp;é',
  '😀',
  'user@example',
  '100%20%',
  // A combining accent, which Unicode normalization would merge with its letter.
  'cafe\u0301',
  'wait!',
  '{é:[2,1]}',
  'two  spaces',
  'under_score-dash',
  '$é#?/~',
  'العربية',
]

/** One line with no leading or trailing spaces. The same number always gives the same text. */
export function contentOf(number: number, { longest, excluded }: ContentField): string {
  const allowed = samples.filter(sample => !excluded?.test(sample))
  const isLong = number % longEvery === 1
  const length = isLong ? longest : Math.min(longest, usualLength)
  let text = `Haywire ${number}`
  for (let index = 0; ; index += 1) {
    const longer = `${text} ${index}${allowed[(number + index) % allowed.length]}`
    if (longer.length > length) return isLong ? text.padEnd(length, '.') : text
    text = longer
  }
}
