// Masks what looks like a secret in a saved check, and keeps the shape of the text around it so that it still parses.
import { fields, pressed, sharedHeight, type Phrase } from '../../../harness/access/browser/phrases.ts'
import { htmlLayout } from '../../../harness/access/http/html-layout.ts'
import { htmlText, isHtml } from '../../../harness/access/http/html-text.ts'
import { allSecretsOf, textsIn } from '../../../harness/access/secrets.ts'
import type { Question } from '../../../harness/tape.ts'
import type { Target } from '../../../harness/target/target.ts'
import { isSecretLabel } from '../../../harness/text/secret-labels.ts'
import { isDistinctive, replaceSecrets, secretVariable } from '../../../harness/text/secrets-in-text.ts'
import { maskedByStructure, secretValuesIn } from '../../../harness/values/masked.ts'
import { replaceHiddenMembers } from '../../../harness/values/repeated-keys.ts'
import { widthOf } from '../../../harness/values/text/lines.ts'
import { redacted, redactJson, redactor } from '../../../reports/redact.ts'

const mask = '…'

/** Redacts these secrets from every text in the data. */
export function without<Data>(secrets: string[], data: Data): Data {
  return JSON.parse(redactJson(JSON.stringify(data), redactor(secrets))) as Data
}

/** Those that it refers to, and those that are written in it. Masked alike everywhere, commands still match. */
export function secretsInTarget(target: Target): string[] {
  const written: string[] = []
  const note = (secret: string): string => {
    written.push(secret.replace(/^\\?["']|\\?["']$/g, ''))
    return mask
  }
  for (const text of textsIn(target)) {
    replaceSecrets(text, note)
    maskedParameters(text, note)
    for (const [, cookies = ''] of text.matchAll(/(?:\bcookie: *| (?:-b|--cookie) +["']?)([^"'\n]+)/gi))
      for (const [value] of cookies.matchAll(/(?<==)[^\s;]+/g)) note(value)
  }
  const isLiteral = (text: string): boolean => isDistinctive(text) && /^[\w+][\w+/=.@#!%^*~?-]*$/.test(text)
  return [...allSecretsOf(target), ...written.filter(isLiteral), ...namedSecretsIn(target)]
}

/** The headers, variables and fields of a request that are named as secrets, and have a value instead of a reference. */
function namedSecretsIn(part: unknown): string[] {
  if (typeof part !== 'object' || part === null) return []
  const { headers, env, body } = part as { headers?: object; env?: object; body?: unknown }
  const sent = secretFieldsIn(typeof body === 'string' ? jsonIn(body) : body).filter(isDistinctive)
  const own = [...secretFieldsIn({ ...headers, ...env }), ...sent]
  const isReference = (value: string): boolean => /^(?:env:|file:|secret:|\$)|\$\{?HAYWIRE_/.test(value)
  return [...own.filter(value => !isReference(value)), ...Object.values(part).flatMap(namedSecretsIn)]
}

function secretFieldsIn(data: unknown, name = ''): string[] {
  if (typeof data === 'string') return isSecretName(name) ? [data] : []
  return Object.entries(Object(data) as object).flatMap(([key, part]) => secretFieldsIn(part, key))
}

/** A request may have a secret in another form, such as its hash. A recording and a replay mask it alike. */
export function maskedAsk({ at, ask }: Question): string {
  const plain = ask.replaceAll(encodeURIComponent(redacted), redacted)
  if (!/^https?:/.test(at)) return plain
  const [line = '', ...body] = plain.split('\n')
  return [maskedParameters(line), ...(body.length > 0 ? [maskedText(body.join('\n'))] : [])].join('\n')
}

/** The `mark` that ends a script's output must not be taken for a part of a secret before it. */
export function maskedAnswer<Answer>(answer: Answer, mark: string, further = (text: string): string => text): Answer {
  return maskedData(answer, text => text.split(mark).map(maskedText).map(further).join(mark))
}

/** Every text in the data, and the values of the keys that name a secret. */
function maskedData<Data>(data: Data, masked: (text: string) => string, name = ''): Data {
  if (typeof data === 'string') return (data !== '' && isSecretName(name) ? mask : masked(data)) as Data
  if (typeof data !== 'object' || data === null) return data
  if (Array.isArray(data)) return data.map((part: unknown) => maskedData(part, masked, name)) as Data
  return Object.fromEntries(Object.entries(data).map(([key, part]) => [key, maskedData(part, masked, key)])) as Data
}

export function maskedText(text: string): string {
  if (jsonIn(text) !== undefined) return maskedJson(replaceHiddenMembers(text, maskedJson))
  const structured = isHtml(text) ? maskedHtml(text) : (maskedByStructure({ text }, inItsForm) ?? text)
  const cookieless = maskedParameters(structured).replace(/(\b(?:set-)?cookie: *)\S.*/gi, `$1${mask}`)
  const originals = text.split('\n')
  return replaceSecrets(cookieless, inItsForm, isCamelCase)
    .split('\n')
    .map((line, index) => alignedLike(originals[index] ?? line, line))
    .join('\n')
}

function maskedJson(text: string): string {
  const json: unknown = JSON.parse(text)
  const masked = JSON.stringify(maskedData(json, maskedText))
  const kept = masked === JSON.stringify(json) ? text : masked
  return maskedByStructure({ text: kept }) ?? kept
}

/**
 * Keeps the positions in a row of a table, because its columns are found by them. A single space may or may not end a
 * column, so a mask before one is lengthened: padding would add a gap.
 */
function alignedLike(original: string, line: string): string {
  if (line === original || !/\S  /.test(original)) return line
  const padded = (cell: string, lacking: number): string => cell + ' '.repeat(lacking)
  const widened = (word: string, lacking: number): string =>
    word.includes(mask) && /\S $/.test(word) ? word.replace(mask, mask.repeat(lacking + 1)) : padded(word, lacking)
  return filled(original, filled(original, line, /(?<= )(?=\S)/, widened), /(?<=  )(?=\S)/, padded)
}

/** Gives `fill` each part but the last, with the width that it has lost, unless the lines split differently. */
function filled(original: string, line: string, at: RegExp, fill: (part: string, lacking: number) => string): string {
  const [before, parts] = [original.split(at), line.split(at)]
  if (before.length !== parts.length) return line
  const lacking = (part: string, index: number): number => Math.max(0, widthOf(before[index] ?? '') - widthOf(part))
  return [...parts.slice(0, -1).map((part, index) => fill(part, lacking(part, index))), parts.at(-1)].join('')
}

/** Also masks a value by the label before it, and a cell by the heading above it. */
export function maskedPage(phrases: readonly Phrase[]): Phrase[] {
  const heads = phrases.filter(({ role, text }) => role === 'columnheader' && isSecretName(text))
  return phrases.map((phrase, place) => {
    const { text, role, name = '', url } = phrase
    const isValue = text !== '' && ![...pressed, 'columnheader', 'heading'].includes(role)
    const isSecret =
      (fields.includes(role) && isSecretName(name)) ||
      isLabelOf(phrase, phrases[place - 1]) ||
      heads.some(head => isInColumn(phrase, head))
    return {
      ...phrase,
      text: isValue && isSecret ? mask : maskedText(text),
      ...(name !== '' && { name: maskedText(name) }),
      ...(url !== undefined && { url: maskedText(url) }),
    }
  })
}

function isLabelOf({ box }: Phrase, before: Phrase | undefined): boolean {
  if (!before || [...pressed, ...fields, 'columnheader'].includes(before.role) || !isSecretName(before.text))
    return false
  return sharedHeight(box, before.box) > -before.box.height
}

function isInColumn({ box, path }: Phrase, head: Phrase): boolean {
  const middle = box.x + box.width / 2
  const table = head.path.slice(0, -3)
  const isInTable = table.every((index, level) => path[level] === index)
  return isInTable && box.y > head.box.y && middle > head.box.x && middle < head.box.x + head.box.width
}

const sessionName = /(?:cookie|authorization|sess(?:ion)?[ _-]?(?:id|uuid)?|\bsid|\bjwt|[cx]srf|\bauth|\bpwd|ticket)$/i

/** In a list of settings, `key` is the name of one. */
function isSecretName(name: string): boolean {
  return !/^key$/i.test(name) && (isSecretLabel(name) || secretVariable.test(name) || sessionName.test(name))
}

/** In a URL or a form. */
function maskedParameters(text: string, masked = (_secret: string): string => mask): string {
  return text.replace(/((?:^|[?&;])([\w.-]{1,40})=)[^\s&;#"'<>]+/g, (whole, start: string, name: string) =>
    isSecretName(name) ? start + masked(whole.slice(start.length)) : whole,
  )
}

/** Hidden fields carry the tokens of a session. */
function maskedHtml(html: string): string {
  const shown = secretValuesIn({ text: htmlText(html).text, layout: htmlLayout(html) }).map(({ text }) => text)
  return redactor(shown)(html).replace(/<(?:input|meta)\b[^<>]*>/gi, tag =>
    /\btype=["']?(?:hidden|password)|\bname=["']?[\w-]*(?:token|[cx]srf|secret|key)/i.test(tag)
      ? tag.replace(/(\b(?:value|content)=)(?:"[^"]*"|'[^']*'|[^\s>]+)/gi, `$1"${mask}"`)
      : tag,
  )
}

/** A quoted text stays one, and so does a number, because the output around it may be JSON. */
function inItsForm(found: string): string {
  const [, secret = '', end = ''] = /^(.*?)([,;]?)$/s.exec(found) ?? []
  const [, quote = ''] = /^(\\?["']).*\1$/.exec(secret) ?? []
  if (secret === quote + quote || /^(?:true|false|null|[[\]{}]+)$/.test(secret)) return found
  return (/^\d+$/.test(secret) ? '0' : quote + mask + quote) + end
}

/** The name of a setting, such as `CallsToUnknownIPAddresses`. Half of the letters of a generated word are capitals. */
function isCamelCase(word: string): boolean {
  return /^[a-z]+$/i.test(word) && word.replaceAll(/[a-z]/g, '').length <= word.length * 0.3
}

function jsonIn(text: string): unknown {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined
  } catch {
    return undefined
  }
}
