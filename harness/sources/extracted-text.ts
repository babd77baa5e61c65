// Decides whether a text of `expect` is about the value of `extract`, or about another part of the output.

/**
 * It is about another part if it could never be in that value: a word beside a pattern for a number, or a field with
 * its own label, such as `role: master`, beside a pattern for one word.
 */
export function isAboutValue(words: string, extract: string): boolean {
  const atoms = atomsOfGroup(extract)
  if (!atoms) return true
  const fits = (character: string): boolean => atoms.some(atom => atom.test(character))
  const isWordBesideNumber = /^\p{L}/u.test(words) && !(words.match(/\p{L}/gu) ?? []).some(fits)
  const isLongerField = /^\p{L}[^:=]*[:=] ?\S/u.test(words) && !Array.from(words).every(fits)
  return !isWordBesideNumber && !isLongerField
}

/** What each character of the first group may be. Undefined if the group has more than classes and literals. */
function atomsOfGroup(pattern: string): RegExp[] | undefined {
  const tokens = pattern.match(/\\.|\[(?:\\.|[^\]\\])*\]|\(\?(?:[:=!]|<[=!])|\(\?<\w+>|./gs) ?? []
  const start = tokens.findIndex(token => /^\((?:\?<\w+>)?$/.test(token))
  const atoms: RegExp[] = []
  let depth = 0
  for (const token of start < 0 ? [] : tokens.slice(start)) {
    if (/^\\[^dDsSwWb\W]/.test(token) || token === '(?') return undefined
    if (token.startsWith('(')) depth += 1
    else if (token === ')') depth -= 1
    else if (!/^(?:[*+?{}|^$]|\\b)$/.test(token)) atoms.push(new RegExp(token))
    if (depth === 0) return atoms
  }
  return undefined
}
