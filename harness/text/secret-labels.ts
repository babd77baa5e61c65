// The labels under which commands, consoles, responses and pages show a secret, in the languages of the reports.

/** A file that has such a secret in plain text is refused. So this part must not grow: files that load would not. */
const refused = 'pass ?(?:word|phrase|code)|secret|token'

/** In French and Italian, what the secret is for follows its name: `Clé privée`, `Password di amministrazione`. */
const purpose = String.raw`(?: [^\s:：=,;"<>]{1,30}){0,3}?`

const byLanguage = {
  en: String.raw`${refused}|passwd|phash|community(?:[ -]?(?:name|string))?|credentials?|key|\b(?:psk|pin)\b`,
  zh: '密码|密碼|口令|密钥|秘钥|私钥|令牌|凭据|凭证|团体[名字]',
  fr: String.raw`(?:mots?[ _-]?de[ _-]?passe|phrase (?:de passe|secrète)|\bclé|\bclef|\bjeton|communauté)${purpose}`,
  it:
    String.raw`(?:parola d['’]ordine|frase segreta|\bchiave|\bsegreto|credenziali|comunità|` +
    String.raw`(?:password|token) (?:di|del\S{0,30}|amministratore|utente))${purpose}`,
  de: 'passwort',
}

/** A pattern for the end of such a label, to be used with the flag `i`. */
export const secretLabel = `(?:${Object.values(byLanguage).join('|')})`

const wholeLabel = new RegExp(String.raw`${secretLabel}(?: \d+| again| confirmation| \(.*\))?[\s:：*]*$`, 'i')

export function isSecretLabel(label: string): boolean {
  return wholeLabel.test(label)
}

/** Whether the answer to this question, or the value of this field, must be given as `env:` or `file:`. */
export function needsSecretReference(label: string): boolean {
  return new RegExp(refused, 'i').test(label)
}
