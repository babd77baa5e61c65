// Redacts secrets from commands and their output, as consoles also print passphrases and option keys.
import { secretLabel as word } from './secret-labels.ts'
import { notSecret, qualifier, secretSettings } from './secrets-in-settings.ts'

const name = String.raw`[\w-]{0,80}${word}`
/** French has a no-break space before a colon. */
const blanks = String.raw`[ \t\u00A0\u202F\u3000]*`
const quoted = String.raw`\\"[^"\\\n]*\\"|"(?:\\.|[^"\\\n])*"?|'[^'\n]*'?`
const value = String.raw`(?:${quoted}|[^\s"'<>,;&|]+)`

/** The name of a variable that holds a secret: PGPASSWORD, MYSQL_PWD, REDISCLI_AUTH. */
const variable = String.raw`\w*(?:passw(?:or)?d|passphrase|secret|token|_pass|_pwd|cli_auth|api_?key|erlang_cookie)`
export const secretVariable = new RegExp(`^${variable}$`, 'i')

const optionOf = (programs: string, option: string): string =>
  String.raw`\b(?:${programs})(?![\w/])[^\n|;&]{0,200}?[ \t]${option}`

/** In `find /var/lib/mysql -print`, mysql is not the program. */
const findOption = String.raw`(?:rint[0f]?|ath|erm|rune)(?![^\s;|&)'"])`

/** In `grep requirepass redis.conf`, a file follows the name of the setting. */
const notSearchedFor = String.raw`(?<!grep(?: +-[\w-]+(?: \d+)?){0,5} +\^?)`

/** What precedes a password in the commands and settings of common cluster software. */
const beforePassword = [
  optionOf('(?:redis|valkey|keydb)-cli', '(?:-a|--pass) +'),
  optionOf(String.raw`mysql(?:admin|dump|sh)?|mariadb`, `-p(?!${findOption})`),
  optionOf(String.raw`pcs\b[^\n|;&]{0,80}? (?:local-)?auth`, '-p +'),
  optionOf('sshpass|mongo(?:sh)?|cqlsh|rabbitmqadmin|fence_[a-z]+', '-p +'),
  optionOf('ipmitool', '-P +'),
  optionOf('curl|etcdctl', String.raw`(?:-[a-zA-Z]*u|--user)[ =]*["']?[\w.@-]+:`),
  String.raw`\b${notSearchedFor}(?:requirepass|masterauth|auth_pass|sentinel-pass|auth-pass[ \t]+\S+)[ \t]+`,
  String.raw`\b(?:wsrep_sst_auth|default_pass|MYSQL_PWD|REDISCLI_AUTH|\w{0,20}ERLANG_COOKIE)[ \t]*=[ \t]*`,
  String.raw`\b[Aa]uthorization: (?:Bearer|Basic) `,
].join('|')

/** Secrets that are recognized by the text before them, which is the first group. */
const named: RegExp[] = [
  /(-----BEGIN [A-Z ]*PRIVATE KEY-----)[^]*?(?=-----|$)/g,
  ...secretSettings,
  // Pacemaker's fencing devices: name="passwd" value="…"
  new RegExp(String.raw`(name="${name}"\s+value=)"[^"\n]*"?`, 'gi'),
  // <Password item="1">…
  new RegExp(String.raw`(<${name}\b[^<>]*>)[^<]+`, 'gi'),
  new RegExp(String.raw`(<${name}\b[^<>]*>\s*<!\[CDATA\[)[^]*?(?=\]\]>|$)`, 'gi'),
  // Key: "…", "password":"…", PASSWORD=…, 密码：…
  new RegExp(String.raw`(${word}(?:\\?["'])?${blanks}[:：=]${blanks})${value}`, 'gi'),
  // --password …, idtoken …, install -p '…'; not a remark in parentheses
  new RegExp(
    String.raw`((?:${word}(?<=-[\w-]{0,80})|token)[ \t]+)(?!\([a-z]+ |\{\s|${notSecret}|(?:${qualifier}){1,4}…)${value}`,
    'gi',
  ),
  new RegExp(String.raw`( -p[ \t]*)(?:${quoted})`, 'g'),
  new RegExp(`(${beforePassword})${value}`, 'g'),
  // redis-cli config get requirepass
  /^((?: *\d+\) )?"?(?:requirepass|masterauth)"?\r?\n).+/gm,
  // https://user:…@host
  /(:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g,
]

/** Every line keeps its number, so that the lines that were judged can be marked in what is shown. */
export function withoutSecrets(text: string): string {
  return replaceSecrets(text, () => '…')
}

/** `mask` gets each line of a secret, with its quotes. `isName` keeps a word that only looks generated. */
export function replaceSecrets(
  text: string,
  mask: (secret: string) => string,
  isName?: (word: string) => boolean,
): string {
  const masked = (match: string, kept: string): string => kept + match.slice(kept.length).replace(/\S.*/g, mask)
  const known = named.reduce((rest, pattern) => rest.replace(pattern, masked), text)
  return known.replace(/[\w+/=-]{24,}/g, word =>
    isSecret(word) && /[A-Z]/.test(word) && /[a-z]/.test(word) && !isName?.(word) ? mask(word) : word,
  )
}

const inCommands = [
  new RegExp(`(?:${beforePassword})(${value})`, 'g'),
  // Corosync's `token=3000` is a timeout, and `--skip-password` takes no value.
  new RegExp(
    String.raw`(?:\b(?!token=\d{1,6}(?![^\s,;&|)'"]))${variable}=|--(?!no-|skip-|ask-|connect-expired-)[\w-]*(?:password|passphrase|secret|token) +)(${value})`,
    'gi',
  ),
  /:\/\/[^\s/:@]*:([^\s/@]+)@/g,
]

/**
 * The texts to redact for the passwords that are written in a command. A password such as `postgres` comes with the
 * text before it, because the same word elsewhere is a name.
 */
export function passwordsIn(command: string): string[] {
  return inCommands
    .flatMap(pattern => [...command.matchAll(pattern)])
    .flatMap(([phrase, written = '']) => {
      const password = written.replace(/^\\?["']|\\?["']$|\)+$/g, '')
      const isLiteral = written.startsWith("'") || !/[$`]|^[-/~]/.test(password)
      return password === '' || !isLiteral ? [] : isDistinctive(password) ? password : phrase
    })
}

/** Whether a password is unlikely to occur by chance, as a word, a number or a path. */
export function isDistinctive(password: string): boolean {
  return password.length >= 7 && !/^(?:[a-z]{1,12}|\d+|\/.*)$/i.test(password)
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
