// Parses a product's `show license all`: its registration, licence usage and compliance. Only headings and labels count,
// because IOS XE, ASA and Unified CM indent and punctuate them differently.
import { attemptToRead, Unreadable } from '../../../unreadable.ts'
import { linesOf, NotUnderstood, quoted } from '../../transcripts/transcript.ts'
import { agreed, among, plain } from './wording.ts'

export interface ProductLicensing {
  /** REGISTERED, UNREGISTERED, UNREGISTERED - REGISTRATION FAILED; USING POLICY if the product does not register */
  status: string
  /** why the last registration failed */
  failure?: string
  smartAccount?: string
  virtualAccount?: string
  instanceName?: string
  /** The time of its last answered report, such as `2021-Jun-20 18:39:00`. */
  lastContact?: string
  /** AUTHORIZED, OUT OF COMPLIANCE; empty if the product shows none */
  authorization: string
  /** Empty if the product shows none. */
  transport: string
  url?: string
  usage: Record<string, { count: number; status: string }>
}

/** Smart Licensing Using Policy has no registration. */
export const usingPolicy = 'USING POLICY'

/** Throws NotUnderstood for any other output. */
export function parseShowLicenseAll(transcript: string): ProductLicensing {
  const facts = attemptToRead(() => ({ status: registrationIn(transcript), usage: usageIn(transcript) }))
  if (facts instanceof Unreadable) throw new NotUnderstood(1, `${facts.message}; got ${quoted(transcript)}`)
  const account = facts.status === usingPolicy ? 'Account Information' : 'Registration'
  const field = (section: string, label: string): string | undefined => valuesIn(transcript, section, label)[0]
  return {
    ...facts,
    ...optional('failure', field('Registration', 'Failure')),
    ...optional('smartAccount', field(account, 'Smart Account')),
    ...optional('virtualAccount', field(account, 'Virtual Account')),
    ...optional('instanceName', field('Registration', 'Product Instance Name')),
    ...optional('lastContact', field('Registration', 'Last Contact')),
    authorization: field('License Authorization', 'Status') ?? '',
    transport: field('Transport', 'Type') ?? '',
    ...optional('url', field('Transport', 'URL')),
  }
}

/** The Smart Agent may add a reason after a dash: `UNREGISTERED - REGISTRATION FAILED`. Throws `Unreadable`. */
export function registrationIn(transcript: string): string {
  const [policy = ''] = valuesIn(transcript, 'Smart Licensing Using Policy', 'Status')
  if (plain(policy) === 'enabled') return usingPolicy
  const said = agreed(valuesIn(transcript, 'Registration', 'Status'), 'it has no Status below Registration')
  const status = said.toUpperCase().replace(/\.$/, '')
  if (!/^(?:REGISTERED|UNREGISTERED|REGISTERING|RESERVATION IN PROGRESS)(?:$| [-–] )/.test(status))
    throw new Unreadable(`the status ${quoted(said)} is neither REGISTERED nor UNREGISTERED`)
  return status
}

/** Throws `Unreadable` unless every licence has its count, or the product says that it uses none. */
export function usageIn(transcript: string): ProductLicensing['usage'] {
  const lines = textsOf(transcript)
  const start = lines.findIndex(line => among(line, ['License Usage']))
  if (start < 0) throw new Unreadable('it has no section License Usage')
  const end = lines.findIndex((_, index) => index > start && isRule(lines[index + 1]))
  const section = lines.slice(start + 1, end < 0 ? undefined : end).filter(line => !isRule(line))
  // Without an underlined heading after it, only the last field shows that the output is whole.
  if (end < 0 && isRule(lines[start + 1])) throw new Unreadable('it ends within the section License Usage')
  const licences = licencesIn(section)
  if (end < 0 && licences.length > 0 && licences.at(-1)?.fields.has('status') === false)
    throw new Unreadable(`it ends before the status of ${licences.at(-1)?.name}`)
  const saysNone = section.some(line => plain(line) === 'no licenses in use')
  if (licences.length === 0 && !saysNone)
    throw new Unreadable('License Usage lists no licence with a Count, and does not say that none is in use')
  const usage = new Map<string, ProductLicensing['usage'][string]>()
  for (const { name, fields } of licences) {
    const count = (usage.get(name)?.count ?? 0) + countOf(fields.get('count') ?? '')
    usage.set(name, { count, status: fields.get('status') ?? '' })
  }
  return Object.fromEntries(usage)
}

export function countOf(text: string): number {
  if (!/^\d+$/.test(text)) throw new Unreadable(`the count ${quoted(text)} of a licence is not a number`)
  return Number(text)
}

interface Entry {
  name: string
  fields: Map<string, string>
}

/** Any line that is no field begins an entry. It is a licence if it has one of a licence's fields. */
function licencesIn(section: string[]): Entry[] {
  const entries: Entry[] = [{ name: '', fields: new Map() }]
  for (const line of section) {
    const field = fieldIn(line)
    const entry = entries.at(-1) as Entry
    if (!field) entries.push({ name: line.replace(/ ?:$/, ''), fields: new Map() })
    else if (field.label === 'count' && entry.fields.has('count'))
      throw new Unreadable(`${quoted(entry.name)} has two counts`)
    else if (!entry.fields.has(field.label)) entry.fields.set(field.label, field.value)
  }
  // A remark within a licence, such as `Reservation:`, splits it, and leaves a part without a description or a count.
  return entries.filter(
    ({ name, fields }) =>
      fields.has('count') || fields.has('description') || (/\(.*\)$/.test(name) && fields.has('status')),
  )
}

/** The values of a label between a heading and the next one. */
function valuesIn(transcript: string, heading: string, label: string): string[] {
  const lines = textsOf(transcript)
  const isHeading = (line: string, index: number): boolean =>
    line.endsWith(':') || isRule(lines[index + 1]) || among(line, headings) !== undefined
  return lines.flatMap((line, start) => {
    if (!among(line, [heading])) return []
    const end = lines.findIndex((other, index) => index > start && isHeading(other, index))
    const fields = lines.slice(start + 1, end < 0 ? undefined : end).flatMap(other => fieldIn(other) ?? [])
    return fields.flatMap(field => (field.label === plain(label) ? field.value : []))
  })
}

const headings = ['Registration', 'License Authorization', 'Utility', 'Transport', 'License Usage']

function fieldIn(line: string): { label: string; value: string } | undefined {
  const [, label, value] = /^([\p{L} -]+?) ?[:=] ?(\S.*)$/u.exec(line) ?? []
  return label === undefined || value === undefined ? undefined : { label: plain(label), value }
}

function isRule(line = ''): boolean {
  return /^(?:={3,}|-{3,})$/.test(line)
}

function textsOf(transcript: string): string[] {
  return linesOf(transcript).flatMap(({ text }) => text.replaceAll(/\s+/g, ' ').trim() || [])
}

function optional<K extends string>(key: K, value: string | undefined): Partial<Record<K, string>> {
  return value === undefined || ['--', '<none>'].includes(value) ? {} : ({ [key]: value } as Partial<Record<K, string>>)
}
