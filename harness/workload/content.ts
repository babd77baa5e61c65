// The text that a record holds: punctuation, other scripts and long values in an order of its own, so that a replica
// that escapes, recodes, sorts or truncates it no longer matches.

/** What a product accepts in the field that holds the text. */
export interface ContentField {
  /** in UTF-16 code units, which no product counts as fewer than its characters */
  longest: number
  /** matches text that the product does not accept */
  excluded?: RegExp
}

/** Most records are this short, so that the workload stays light. */
const usualLength = 96
/** The first record, and one in so many after it, fills the field. */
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
  // The accent is a character of its own, which Unicode normalization would merge with its letter.
  'cafe\u0301',
  'wait!',
  '{é:[2,1]}',
  'two  spaces',
  'under_score-dash',
  '$é#?/~',
  'العربية',
]

/** One line without spaces at its ends. The same number gives the same text. */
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
