// Redacts secrets from commands and their output, as consoles also print passphrases and option keys.

const word = '(?:passw(?:or)?d|passphrase|passcode|secret|token|community(?:name)?|credentials?|key)'
const name = String.raw`[\w-]*${word}`
const quoted = String.raw`\\"[^"\\\n]*\\"|"(?:\\.|[^"\\\n])*"?|'[^'\n]*'?`
const value = String.raw`(?:${quoted}|[^\s"'<>,;&|]+)`

/** Secrets that are recognized by the text before them. */
const named: [RegExp, string][] = [
  [/(-----BEGIN [A-Z ]*PRIVATE KEY-----)[^-]*/g, '$1…'],
  // Pacemaker's fencing devices: name="passwd" value="…"
  [new RegExp(String.raw`(name="${name}"\s+value=)"[^"\n]*"?`, 'gi'), '$1…'],
  // <Password item="1">…
  [new RegExp(String.raw`(<${name}\b[^<>]*>)[^<]+`, 'gi'), '$1…'],
  // Key: "…", "password":"…", PASSWORD=…
  [new RegExp(String.raw`(${word}(?:\\?["'])?[ \t]*[:=][ \t]*)${value}`, 'gi'), '$1…'],
  // --password …, idtoken …, install -p '…'
  [new RegExp(String.raw`((?:${word}(?<=-[\w-]*)|token)[ \t]+)${value}`, 'gi'), '$1…'],
  [new RegExp(String.raw`( -p[ \t]*)(?:${quoted})`, 'g'), '$1…'],
  // https://user:…@host
  [/(:\/\/[^\s/:@]+:)[^\s/@]+(?=@)/g, '$1…'],
]

export function withoutSecrets(text: string): string {
  const known = named.reduce((rest, [pattern, instead]) => rest.replace(pattern, instead), text)
  return known.replace(/[\w+/=-]{24,}/g, word =>
    isSecret(word) && /[A-Z]/.test(word) && /[a-z]/.test(word) ? '…' : word,
  )
}

/** Whether a word looks generated: long, with a random mix of letters and digits. */
export function isSecret(word: string): boolean {
  if (!/^[\w+/=-]{24,}$/.test(word)) return false
  const turns = [...word.matchAll(/[a-z](?=[A-Z\d])|[A-Z](?=[a-z\d])|\d(?=[a-zA-Z])/g)].length
  return turns >= word.length / 4
}

/** How many characters of a long output are kept at its start and end. */
const head = 24_000
const tail = 12_000
/** Extra context at each cut, so that a secret there is still recognized by the text before it. */
const margin = 500

/** Prepares output as evidence: redacts secrets, and omits the middle if it is long. */
export function asEvidence(printed: string): string {
  const text = printed.replace(/^\s*\n/, '').trimEnd()
  if (text.length <= head + tail) return withoutSecrets(text)
  const begins = withoutSecrets(text.slice(0, head + margin)).slice(0, head)
  const ends = withoutSecrets(text.slice(-tail - margin)).slice(-tail)
  return `${begins}\n\n… ${(text.length - head - tail).toLocaleString('en')} characters left out …\n\n${ends}`
}
