// Parses the output of `zsha status` and `zsha status-conf`.
import { isIP } from 'node:net'
import { outputOf, type Output } from '../../transcripts/prompts.ts'
import { linesOf, NotUnderstood, quoted, type Line } from '../../transcripts/transcript.ts'
import type { Target } from '../../../target/target.ts'
import { wordingFor, type ZstackWording } from '../labels.ts'

/** The output of `zsha status`. A field is null if its section was not printed. */
export interface ZshaStatus {
  /** Every node that reports a copy of the management VM. A healthy cluster has exactly one. */
  managementVm: { node: string; state: string }[]
  lastStart: string[]
  services: { address: string; name: string }[]
  /** Empty if this node's own consul does not respond. */
  members: ConsulMember[] | null
  managementAddress: string | null
  publicAddress: string | null
  /** Printed only by `status-conf`. */
  configuration: Record<string, unknown> | null
  /** `done.` if the shared volume works. */
  hostIo: string | null
  /** Errors in the output, such as consul's when it has no quorum. */
  errors?: string[]
}

export interface ConsulMember {
  node: string
  address: string
  /** `alive`, `left`, `failed` */
  status: string
  type: string
  build: string
  protocol: string
  datacenter: string
}

/** Parses the complete output of `zsha status` or `zsha status-conf`. Throws NotUnderstood if it is unexpected. */
export function parseStatus(printed: string, target: Pick<Target, 'words'> = {}): ZshaStatus {
  const wording = wordingFor(target)
  return statusOf(outputIn(printed, wording), wording)
}

/** Parses a saved transcript, which may be incomplete. Throws NotUnderstood if it is unexpected or truncated. */
export function parseRecordedStatus(transcript: string): ZshaStatus {
  const output = outputIn(transcript, usual)
  const status = statusOf(output, usual)
  if (!output.ended) requireEnd(output, status, /[\n\r]$/.test(transcript))
  return status
}

const usual = wordingFor({})
export const sectionNames = [
  'runningOn',
  'lastStart',
  'services',
  'members',
  'managementAddress',
  'publicAddress',
  'configuration',
  'hostIo',
] as const
export type SectionName = (typeof sectionNames)[number]

function outputIn(transcript: string, wording: ZstackWording): Output {
  return outputOf(
    linesOf(transcript),
    ({ text }) => titleOf(text, wording) === 'runningOn',
    `>>>${wording.runningOn[0]}`,
  )
}

function statusOf(output: Output, wording: ZstackWording): ZshaStatus {
  const errors = output.lines.filter(({ text }) => complaint.test(text))
  const sections = sectionsOf({ ...output, lines: output.lines.filter(line => !errors.includes(line)) }, wording)
  const printed = <T>(name: SectionName, read: (section: Section) => T): T | null => {
    const section = sections.get(name)
    return section ? read(section) : null
  }
  const always = (name: SectionName): Section => {
    const section = sections.get(name)
    if (section) return section
    throw new NotUnderstood(output.lines.at(-1)?.number ?? 1, `the transcript ends before >>>${wording[name][0]}`)
  }
  return {
    managementVm: always('runningOn').body.map(readVm),
    lastStart: always('lastStart').body.map(({ text }) => text),
    services: always('services').body.map(readService),
    members: printed('members', section => readMembers(section, always('services'))),
    managementAddress: printed('managementAddress', readAddress),
    publicAddress: printed('publicAddress', readAddress),
    configuration: printed('configuration', ({ heading, body }) => configurationIn(body, heading.number)),
    hostIo: printed('hostIo', ({ body }) => body.map(({ text }) => text).join('\n')),
    ...(errors.length > 0 ? { errors: errors.map(({ text }) => text) } : {}),
  }
}

/** Matches `Error querying Consul agent: …`, `[ERROR] …` and `错误：…`. No regular line of a section starts like that. */
export const complaint = /^(?:\[(?:error|warn(?:ing)?|fatal)\]|(?:error|fatal|错误)(?![a-z])[^:：]*[:：])/i

/** If no prompt follows, the output must end where some version of `zsha` ends it. */
function requireEnd({ command = '', lines }: Output, status: ZshaStatus, lineEnded: boolean): void {
  const title = lines.map(({ text }) => titleOf(text, usual)).findLast(title => title !== undefined)
  const last = lines.findLast(({ text }) => text !== '')
  if (!last || title === undefined) return
  const next = sectionAfter(title, last.text, command)
  if (next === undefined && (lineEnded || endsCompletely(title, status))) return
  const where = next === undefined ? `in ${quoted(last.text)}` : `before >>>${usual[next][0]}`
  throw new NotUnderstood(last.number, `the transcript ends ${where}; if it is complete, copy the next prompt, too`)
}

/** The section that must follow, or undefined if some version of `zsha` ends its output here. */
function sectionAfter(title: string, lastLine: string, command: string): SectionName | undefined {
  switch (title) {
    case 'services':
      // The version that prints `172.20.13.239 : nfs-1` ends here. With no services listed, the version is unknown.
      return titleOf(lastLine, usual) === undefined && !/\s:\s/.test(lastLine) ? 'members' : undefined
    case 'members':
      return 'managementAddress'
    case 'managementAddress':
      return 'publicAddress'
    case 'publicAddress':
      return command.includes('status-conf') ? 'configuration' : undefined
    default:
      return undefined
  }
}

/** Whether the last line is complete, although it has no line ending. */
function endsCompletely(title: string, { services, hostIo }: ZshaStatus): boolean {
  switch (title) {
    case 'services': {
      // Node names are usually similar, so a short one such as `nfs-` after `nfs-1` was truncated.
      const [last = '', ...others] = services.map(({ name }) => name).toReversed()
      return others.length > 0 && others.every(({ length }) => length <= last.length)
    }
    case 'publicAddress':
      return false
    case 'hostIo':
      // Rejects a truncated `done.`, and a partial prompt after it.
      return hostIo === 'done.' || !/^(?:d|do|don|done|done\.\n[^]*)$/.test(hostIo ?? '')
    default:
      return true
  }
}

interface Section {
  heading: Line
  /** The non-empty lines. */
  body: Line[]
  /** An empty line, another section or a prompt follows. */
  ended: boolean
}

/** The sections by name. Unknown sections, such as those of a Ceph cluster, are ignored later. */
function sectionsOf({ lines, ended }: Output, wording: ZstackWording): Map<string, Section> {
  const sections = new Map<string, Section>()
  let current: Section | undefined
  for (const line of lines) {
    const title = titleOf(line.text, wording)
    if (title !== undefined) {
      if (sections.has(title)) throw new NotUnderstood(line.number, `${quoted(line.text)} comes twice`)
      if (current) current.ended = true
      current = { heading: line, body: [], ended }
      sections.set(title, current)
    } else if (line.text !== '') current?.body.push(line)
    else if (current) current.ended = true
  }
  if (current && !current.ended && current.body.length === 0)
    throw new NotUnderstood(current.heading.number, `the transcript ends after ${quoted(current.heading.text)}`)
  return sections
}

/** The name of a known section, or the title of an unknown one. */
function titleOf(text: string, wording: ZstackWording): string | undefined {
  const title = /^>>> ?(\S.*)$/.exec(text)?.[1]
  const isIt = (name: SectionName): boolean => wording[name].some(known => known.toLowerCase() === title?.toLowerCase())
  return title && (sectionNames.find(isIt) ?? title)
}

function readVm(line: Line): ZshaStatus['managementVm'][number] {
  const [, node = '', state = ''] = matched(line, /^(\S+)\s+:\s*(\S.*)$/, 'a node and the state of its copy of the VM')
  return { node, state }
}

/** `192.168.255.205 nfs-1`, and `172.20.13.239 : nfs-1`. */
function readService(line: Line): ZshaStatus['services'][number] {
  const [, address = '', name = ''] = matched(line, /^(\S+?)(?:\s*:)?\s+(\S+)$/, "a node's address and name")
  return { address: addressOf(line, address), name }
}

/** Columns are found by their headings, because later versions of consul have more of them. */
const columns: [keyof ConsulMember, string][] = [
  ['node', 'Node'],
  ['address', 'Address'],
  ['status', 'Status'],
  ['type', 'Type'],
  ['build', 'Build'],
  ['protocol', 'Protocol'],
  ['datacenter', 'DC'],
]

function readMembers({ body: [head, ...rows], ended }: Section, services: Section): ConsulMember[] {
  // `consul members`: Error retrieving members: …; 0.7: Error connecting to Consul agent: …
  if (!head || /^Error \S+ing .*: /.test(head.text)) return []
  const heads = head.text.toLowerCase().split(/\s+/)
  const places = columns.map(([key, name]) => [key, heads.indexOf(name.toLowerCase())] as const)
  if (places.some(([, place]) => place < 0))
    throw new NotUnderstood(
      head.number,
      `expected the columns ${columns.map(([, name]) => name).join(' ')}, not ${quoted(head.text)}`,
    )
  const members = rows.map(({ number, text }) => {
    const cells = text.split(/\s+/)
    if (cells.length !== heads.length)
      throw new NotUnderstood(number, `expected a member in ${heads.length} columns, not ${quoted(text)}`)
    return Object.fromEntries(places.map(([key, place]) => [key, cells[place]])) as unknown as ConsulMember
  })
  // Every node that runs the HA services is a member, and a lost node stays in the list.
  if (!ended && members.length < services.body.length)
    throw new NotUnderstood(
      (rows.at(-1) ?? head).number,
      `the transcript ends after ${members.length} of at least ${services.body.length} members`,
    )
  return members
}

function readAddress({ heading, body: [line, more] }: Section): string {
  if (!line) return ''
  if (more) throw new NotUnderstood(more.number, `${quoted(more.text)} after the address of ${quoted(heading.text)}`)
  // Where the nodes are in several networks, the VM has an address for each: `172.20.198.3@nfs-1, 172.20.200.3@nfs-2`.
  for (const part of line.text.split(/,\s*/)) addressOf(line, part.replace(/@.*/, ''))
  return line.text
}

function addressOf(line: Line, text: string): string {
  if (isIP(text) === 0) throw new NotUnderstood(line.number, `expected an address, not ${quoted(line.text)}`)
  return text
}

/** Parses JSON that may contain `//` comments, as the manual's samples do. */
export function configurationIn(body: Line[], headingLine = 1): Record<string, unknown> {
  const text = body.map(line => line.text).join('\n')
  const json = text.replace(/("(?:[^"\\\n]|\\.)*")|\/\/.*/g, '$1')
  try {
    const configuration: unknown = JSON.parse(json)
    if (typeof configuration === 'object' && configuration !== null && !Array.isArray(configuration))
      return configuration as Record<string, unknown>
  } catch (error) {
    const { message } = error as Error
    const at = body[Number(/\(line (\d+) /.exec(message)?.[1] ?? 0) - 1] ?? body.at(-1)
    throw new NotUnderstood(
      at?.number ?? headingLine,
      `the configuration is not valid JSON: ${message.replace(/ in JSON at [^]*/, '')}`,
    )
  }
  throw new NotUnderstood(headingLine, `expected a configuration, not ${quoted(text)}`)
}

function matched(line: Line, pattern: RegExp, what: string): RegExpExecArray {
  const match = pattern.exec(line.text)
  if (!match) throw new NotUnderstood(line.number, `expected ${what}, not ${quoted(line.text)}`)
  return match
}
