// Translates the syntax of grep and Perl that JavaScript accepts with another meaning, so that it would never match.

const posixClasses: Record<string, string> = {
  alnum: 'A-Za-z0-9',
  alpha: 'A-Za-z',
  blank: ' \\t',
  cntrl: '\\x00-\\x1f\\x7f',
  digit: '0-9',
  graph: '!-~',
  lower: 'a-z',
  print: ' -~',
  punct: '!-/:-@\\[-`{-~',
  space: '\\s',
  upper: 'A-Z',
  word: '\\w',
  xdigit: '0-9A-Fa-f',
}

const perlEscapes: Record<string, string> = { '\\A': '^', '\\Z': '$', '\\z': '$', '\\h': '[ \\t]', '\\K': '' }

/** Spells out classes such as `[[:digit:]]`, which have no useful meaning in JavaScript. */
export function withPosixClasses(pattern: string): string {
  return tokensOf(pattern)
    .map(token => token.replaceAll(/(?!^)\[:([a-z]+):\]/g, (all, name: string) => posixClasses[name] ?? all))
    .join('')
}

/**
 * The pattern itself, and what it means to grep or Perl if that differs. Use it only where a match is a failure:
 * elsewhere, reading `streaming\|sync` as "or" could pass a broken cluster.
 */
export function meaningsOf(pattern: string): string[] {
  const tokens = tokensOf(pattern)
  const isGrep = isForGrep(tokens)
  const translated = tokens.map((token, at) => {
    if (/^\[:[a-z]+:\]$/.test(token)) return withPosixClasses(`[${token}]`)
    if (tokens.includes('|') && /^\w{2}\\\|\w{2}$/.test(tokens.slice(at - 2, at + 3).join(''))) return '|'
    if (isGrep && /^\\[<>]/.test(token)) return '\\b'
    return isGrep && /^\\[|(){}+?]/.test(token) ? token.slice(1) : (perlEscapes[token] ?? token)
  })
  return [...new Set([pattern, translated.join('')])].filter(isPattern)
}

/** Whether it has no alternatives and needs syntax of Perl that cannot be translated, so that it would never match. */
export function needsPerl(pattern: string): boolean {
  const tokens = tokensOf(pattern)
  return !tokens.includes('|') && tokens.some(token => /^\\[QRpP]/.test(token))
}

export function isPattern(text: string): boolean {
  try {
    return new RegExp(text) instanceof RegExp
  } catch {
    return false
  }
}

/** Each escape, bracket expression and other character. */
function tokensOf(pattern: string): string[] {
  return pattern.match(/\\.|\[(?:\[:[a-z]+:\]|\\.|[^\]\\])*\]|./gs) ?? []
}

/** `PANIC\|FATAL` and `\<FATAL\>` are grep's. In `\| Leader` and `(\w+)\|primary`, the bar is that of a table. */
function isForGrep(tokens: string[]): boolean {
  if (tokens.some(token => /^(?:[(|+?{]|\\d)$/.test(token))) return false
  const pattern = tokens.join('')
  if (!tokens.includes('\\|')) return /\\<[\w ]+\\>/.test(pattern) && !pattern.includes('</')
  return !/(?: |\\s\*?)\\\|(?: |\\s)/.test(pattern) && pattern.split('\\|').every(part => /[\p{L}\d]{2}/u.test(part))
}
