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

const perlEscapes: Record<string, string> = {
  '\\A': '^',
  '\\Z': '$',
  '\\z': '$',
  '\\h': '[ \\t]',
  '\\K': '',
  // A log line has lost its line break.
  '\\R': '(?:\\r?\\n|$)',
}

/** Spells out classes such as `[[:digit:]]`, which have no useful meaning in JavaScript. */
export function withPosixClasses(pattern: string): string {
  return tokensOf(pattern)
    .map(token =>
      token.startsWith('\\Q')
        ? token
        : token.replaceAll(/(?!^)\[:([a-z]+):\]/g, (all, name: string) => posixClasses[name] ?? all),
    )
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
    if (token.startsWith('\\Q')) return token.replaceAll(/^\\Q|\\E$/g, '').replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    if (token.startsWith('[')) return token.replaceAll(escapes, escape => rangesOf(escape) ?? escape)
    const ranges = rangesOf(token)
    if (ranges !== undefined) return `[${ranges}]`
    if (tokens.includes('|') && /^\w{2}\\\|\w{2}$/.test(tokens.slice(at - 2, at + 3).join(''))) return '|'
    if (isGrep && /^\\[<>]/.test(token)) return '\\b'
    return isGrep && /^\\[|(){}+?]/.test(token) ? token.slice(1) : (perlEscapes[token] ?? token)
  })
  // To JavaScript, `\Qa|b\E` has two alternatives, and `[\p{Lu}]` matches a `p`.
  const isPerl = tokens.some(token => /^\\Q.*\\E$|^\[.*\\[pP]\{/s.test(token))
  return [...new Set([...(isPerl ? [] : [pattern]), translated.join('')])].filter(isPattern)
}

/** Whether it has no alternatives and names an unknown Unicode property, so that it would never match. */
export function hasUnknownProperty(pattern: string): boolean {
  const tokens = tokensOf(pattern)
  return !tokens.includes('|') && tokens.some(token => /^\\p\{/i.test(token) && rangesOf(token) === undefined)
}

export function isPattern(text: string): boolean {
  return compiles(text, '')
}

function compiles(text: string, flags: string): boolean {
  try {
    return new RegExp(text, flags) instanceof RegExp
  } catch {
    return false
  }
}

const escapes = /\\[pP](?:\{[^}]*\}|[CLMNPSZ])|\\./gs
const anyToken = new RegExp(String.raw`\\Q.*?(?:\\E|$)|${escapes.source}|\[(?:\[:[a-z]+:\]|\\.|[^\]\\])*\]|.`, 'gs')

/** Each quotation, escape, bracket expression and other character. */
function tokensOf(pattern: string): string[] {
  return pattern.match(anyToken) ?? []
}

/**
 * The characters of a property such as `\p{Lu}`, up to U+FFFF, for a bracket expression. JavaScript knows properties
 * only with the flag `u`, which refuses common escapes such as `\:`.
 */
function rangesOf(escape: string): string | undefined {
  const [, letter, caret, name] = /^\\([pP])\{?(\^?)(?:Is)?([\w=]+)\}?$/.exec(escape) ?? []
  if (name === undefined) return undefined
  const members =
    [`\\p{${name}}`, `\\p{Script=${name}}`].find(one => compiles(one, 'u')) ?? posixClasses[name.toLowerCase()]
  if (members === undefined) return undefined
  const member = new RegExp(`[${(letter === 'P') === (caret === '') ? '^' : ''}${members}]`, 'u')
  const bits = Array.from({ length: 0x10000 }, (_, code) => Number(member.test(String.fromCharCode(code)))).join('')
  const written = (code: number): string => `\\u${code.toString(16).padStart(4, '0')}`
  return Array.from(
    bits.matchAll(/1+/g),
    ({ 0: run, index }) => `${written(index)}-${written(index + run.length - 1)}`,
  ).join('')
}

/** `PANIC\|FATAL` and `\<FATAL\>` are grep's. In `\| Leader` and `(\w+)\|primary`, the bar is that of a table. */
function isForGrep(tokens: string[]): boolean {
  if (tokens.some(token => /^(?:[(|+?{]|\\d)$/.test(token))) return false
  const pattern = tokens.join('')
  if (!tokens.includes('\\|')) return /\\<[\w ]+\\>/.test(pattern) && !pattern.includes('</')
  return !/(?: |\\s\*?)\\\|(?: |\\s)/.test(pattern) && pattern.split('\\|').every(part => /[\p{L}\d]{2}/u.test(part))
}
