// Parses a product's `show license all`: its registration, licence usage and compliance.
import { NotUnderstood, quoted } from '../../transcripts/transcript.ts'

export interface ProductLicensing {
  /** REGISTERED, UNREGISTERED, UNREGISTERED - REGISTRATION FAILED */
  status: string
  /** why the last registration failed */
  failure?: string
  smartAccount?: string
  virtualAccount?: string
  instanceName?: string
  /** The time of its last answered report, such as `2021-Jun-20 18:39:00`. */
  lastContact?: string
  /** AUTHORIZED, OUT OF COMPLIANCE */
  authorization: string
  transport: string
  url?: string
  usage: Record<string, { count: number; status: string }>
}

/** Throws NotUnderstood for any other output. */
export function parseShowLicenseAll(transcript: string): ProductLicensing {
  const sections = sectionsOf(transcript)
  const registration = fieldsOf(sections.Registration ?? [])
  const transport = fieldsOf(sections.Transport ?? [])
  const authorization = fieldsOf(sections['License Authorization'] ?? []).Status
  const usage = sections['License Usage'] ?? underlinedUsage(transcript)
  if (
    registration.Status === undefined ||
    authorization === undefined ||
    transport.Type === undefined ||
    usage === undefined
  )
    throw new NotUnderstood(
      1,
      `expected the sections Registration, License Authorization, Transport and License Usage of \`show license ` +
        `all\`; got ${quoted(transcript)}`,
    )
  const licences = usageOf(usage)
  const [name, last] = Object.entries(licences).at(-1) ?? []
  // An underlined section is complete, because another heading follows it.
  if (sections['License Usage'] && last?.status === '')
    throw new NotUnderstood(1, `the transcript ends before the status of ${name}`)
  return {
    status: registration.Status,
    ...optional('failure', registration.Failure),
    ...optional('smartAccount', registration['Smart Account']),
    ...optional('virtualAccount', registration['Virtual Account']),
    ...optional('instanceName', registration['Product Instance Name']),
    ...optional('lastContact', registration['Last Contact']),
    authorization,
    transport: transport.Type,
    ...optional('url', transport.URL),
    usage: licences,
  }
}

/** The lines of each section, by heading. */
function sectionsOf(transcript: string): Record<string, string[]> {
  const sections: Record<string, string[]> = {}
  let current: string[] | undefined
  for (const line of transcript.replaceAll('\r', '').split('\n')) {
    const heading = /^(\S[^:]*):\s*$/.exec(line)?.[1]
    if (heading !== undefined) current = sections[heading] = []
    else if (line.startsWith('  ')) current?.push(line)
  }
  return sections
}

/** IOS XE and ASA underline this heading, and do not indent the licences below it. Returns them indented. */
function underlinedUsage(transcript: string): string[] | undefined {
  const [, usage] = /^License Usage *\n *=+ *\n([^]*?)^\S.*\n *=+ *$/m.exec(transcript.replaceAll('\r', '')) ?? []
  return usage?.split('\n').map(line => `  ${line}`)
}

function fieldsOf(lines: string[]): Record<string, string> {
  return Object.fromEntries(
    lines.flatMap(line => {
      const [, name, value] = /^ {2}([^:]+): (.*)$/.exec(line) ?? []
      return name === undefined || value === undefined ? [] : [[name, value.trim()]]
    }),
  )
}

function usageOf(lines: string[]): ProductLicensing['usage'] {
  const usage: ProductLicensing['usage'] = {}
  let licence: { count: number; status: string } | undefined
  for (const line of lines) {
    const name = /^ {2}(\S.*):\s*$/.exec(line)?.[1]
    if (name !== undefined) usage[name] = licence = { count: 0, status: '' }
    const [, field, value = ''] = /^ {4}(Count|Status): (.*)$/.exec(line) ?? []
    if (licence && field === 'Count') {
      if (!/^\d+$/.test(value)) throw new NotUnderstood(1, `the count ${quoted(value)} of a licence is not a number`)
      licence.count = Number(value)
    }
    if (licence && field === 'Status') licence.status = value.trim()
  }
  return usage
}

function optional<K extends string>(key: K, value: string | undefined): Partial<Record<K, string>> {
  return value === undefined || value === '' || value === '--' ? {} : ({ [key]: value } as Partial<Record<K, string>>)
}
