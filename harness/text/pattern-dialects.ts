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

const perlEscapes: Record<string, string> = { '\\A': '^', '\\Z': '$', '\\z': '$', '\\h': '[ \\t]' }

/** The same regular expression in JavaScript's syntax. One that is already in it is returned unchanged. */
export function inJavaScriptSyntax(pattern: string): string {
  const tokens = tokensOf(pattern)
  const isGrep = isForGrep(tokens)
  return tokens
    .map(token => {
      if (token.startsWith('['))
        return token.replaceAll(/(?!^)\[:([a-z]+):\]/g, (all, name: string) => posixClasses[name] ?? all)
      if (isGrep && /^\\[<>]/.test(token)) return '\\b'
      return isGrep && /^\\[|(){}+?]/.test(token) ? token.slice(1) : (perlEscapes[token] ?? token)
    })
    .join('')
}

/** What to write instead, if it has syntax of another dialect that cannot be translated. */
export function dialectMistakeIn(pattern: string): string | undefined {
  const tokens = tokensOf(pattern)
  const foreign = tokens.find(token => /^\\[KQRpP]|^\[:[a-z]+:\]$/.test(token))
  if (foreign) return foreign.startsWith('[') ? `has ${foreign}: write [${foreign}]` : `must not use Perl's ${foreign}`
  return tokens.includes('|') && /\w{2}\\\|\w{2}/.test(pattern)
    ? 'has both | and \\| between words: write | for "or", and [|] for the character'
    : undefined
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
