// `zsha status` and `zsha status-conf` as typed data: where the management VM runs, and what the nodes say of
// themselves.
import { isIP } from 'node:net'
import { outputOf, type Output } from '../../transcripts/prompts.ts'
import { linesOf, NotUnderstood, quoted, type Line } from '../../transcripts/transcript.ts'
import type { Target } from '../../../target.ts'
import { wordingFor, type ZstackWording } from '../words.ts'

/** null: the section was not printed. */
export interface ZshaStatus {
  /** every node that says that it runs the management VM: more than one is a finding, none is one, too */
  managementVm: { node: string; state: string }[]
  lastStart: string[]
  services: { address: string; name: string }[]
  /** none where this node's own consul does not answer */
  members: ConsulMember[] | null
  managementAddress: string | null
  publicAddress: string | null
  /** of `status-conf` alone */
  configuration: Record<string, unknown> | null
  /** `done.` */
  hostIo: string | null
  /** errors that it printed on the way: without a majority consul tells it nothing */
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

/** Of a command that has ended, so that nothing of its output can be missing. Throws NotUnderstood. */
export function parseStatus(printed: string, target: Pick<Target, 'words'> = {}): ZshaStatus {
  const wording = wordingFor(target)
  return statusOf(outputIn(printed, wording), wording)
}

/** Of a recording, of which nobody knows how it was saved. Throws NotUnderstood, also where it was cut off. */
export function parseRecordedStatus(transcript: string): ZshaStatus {
  const output = outputIn(transcript, usual)
  const status = statusOf(output, usual)
  if (!output.ended) requireEnd(output, status, /[\n\r]$/.test(transcript))
  return status
}

const usual = wordingFor({})
const sectionNames = [
  'runningOn',
  'lastStart',
  'services',
  'members',
  'managementAddress',
  'publicAddress',
  'configuration',
  'hostIo',
] as const
type SectionName = (typeof sectionNames)[number]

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
    configuration: printed('configuration', readConfiguration),
    hostIo: printed('hostIo', ({ body }) => body.map(({ text }) => text).join('\n')),
    ...(errors.length > 0 ? { errors: errors.map(({ text }) => text) } : {}),
  }
}

/** `Error querying Consul agent: …`, `[ERROR] …`, `错误：…`: no line of any section begins so. */
const complaint = /^(?:\[(?:error|warn(?:ing)?|fatal)\]|(?:error|fatal|错误)(?![a-z])[^:：]*[:：])/i

/** Where no prompt follows, the output has to end as some version of `zsha` ends it. */
function requireEnd({ command = '', lines }: Output, status: ZshaStatus, lineEnded: boolean): void {
  const title = lines.map(({ text }) => titleOf(text, usual)).findLast(title => title !== undefined)
  const last = lines.findLast(({ text }) => text !== '')
  if (!last || title === undefined) return
  const next = sectionAfter(title, last.text, command)
  if (next === undefined && (lineEnded || isHealthy(title, status))) return
  const where = next === undefined ? `in ${quoted(last.text)}` : `before >>>${usual[next][0]}`
  throw new NotUnderstood(last.number, `the transcript ends ${where}; if it is whole, copy the next prompt, too`)
}

/** undefined where a version of `zsha` prints no more. */
function sectionAfter(title: string, lastLine: string, command: string): SectionName | undefined {
  switch (title) {
    case 'services':
      // `172.20.13.239 : nfs-1`: the version with the colon ends here. Without any service, nothing tells which it is.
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

/** Whether the last line says all that it can, though no line end was saved. */
function isHealthy(title: string, { services, hostIo }: ZshaStatus): boolean {
  switch (title) {
    case 'services': {
      // Names of nodes are much alike: `nfs-` after `nfs-1` was cut off.
      const [last = '', ...others] = services.map(({ name }) => name).toReversed()
      return others.length > 0 && others.every(({ length }) => length <= last.length)
    }
    case 'publicAddress':
      return false
    case 'hostIo':
      // `don`, and half a prompt after `done.`
      return hostIo === 'done.' || !/^(?:d|do|don|done|done\.\n[^]*)$/.test(hostIo ?? '')
    default:
      return true
  }
}

interface Section {
  heading: Line
  /** its lines that say something */
  body: Line[]
  /** something follows: an empty line, another section, a prompt */
  ended: boolean
}

/** By name. A section that is none of ours (a Ceph cluster's) is passed over. */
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

/** The section's name, or the title of one that is none of ours. */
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

/** By their heads, since later versions of consul have more columns. */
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
  // Who runs a service is a member, and stays in the list when it is lost.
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

/** JSON with the comments of the manual's samples. */
function readConfiguration({ heading, body }: Section): Record<string, unknown> {
  const text = body.map(line => line.text).join('\n')
  const json = text.replace(/("(?:[^"\\\n]|\\.)*")|\/\/.*/g, '$1')
  try {
    const configuration: unknown = JSON.parse(json)
    if (typeof configuration === 'object' && configuration !== null && !Array.isArray(configuration))
      return configuration as Record<string, unknown>
  } catch (error) {
    const { message } = error as Error
    const at = body[Number(/\(line (\d+) /.exec(message)?.[1] ?? 0) - 1] ?? body.at(-1) ?? heading
    throw new NotUnderstood(at.number, `the configuration is no whole JSON: ${message.replace(/ in JSON at [^]*/, '')}`)
  }
  throw new NotUnderstood(heading.number, `expected a configuration, not ${quoted(text)}`)
}

function matched(line: Line, pattern: RegExp, what: string): RegExpExecArray {
  const match = pattern.exec(line.text)
  if (!match) throw new NotUnderstood(line.number, `expected ${what}, not ${quoted(line.text)}`)
  return match
}
