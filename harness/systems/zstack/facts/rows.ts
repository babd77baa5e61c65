// Reads the rows in the sections of `zsha status`. A line that may say something about a node is never skipped.
import { isIP } from 'node:net'
import type { Target } from '../../../target/target.ts'
import { noAnswerIn } from '../../../text/no-answer.ts'
import { namesError } from '../../../text/word-lists.ts'
import { hasWords } from '../../../text/words.ts'
import { Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { wordingFor } from '../labels.ts'
import { complaint } from '../parse/status.ts'
import { isSame, type Sections } from './sections.ts'

export type Named = Pick<Target, 'nodes' | 'words'>

export interface Member {
  name: string | undefined
  address: string
  isAlive: boolean
  build: string | undefined
}

/** The other states in `virsh list` (virsh(1)). */
const notRunning = ['idle', 'paused', 'in shutdown', 'shut off', 'crashed', 'pmsuspended']
/** `MemberStatus.String()` in serf/serf.go of hashicorp/serf. */
const notAlive = ['none', 'leaving', 'left', 'failed']

/** The addresses or names of the nodes whose copy of the management VM runs. */
export function runningCopies(sections: Sections, target: Named): string[] {
  const { running } = wordingFor(target)
  const lines = sections.required('runningOn')
  const copies = rowsIn(lines, target, running, line => {
    const [node = '', state = ''] = pairIn(line) ?? []
    const runs = stateIn(state, running, notRunning)
    return runs !== undefined && isNode(node, target) ? { node, runs } : undefined
  })
  const nodes = copies.flatMap(({ node, runs }) => (runs ? node : []))
  const isBlind = nodes.length === 0 && sections.optional('services')?.every(line => complaint.test(line))
  if (nodes.length === 0) requireNoError(isBlind ? sections.lines : lines)
  return nodes
}

/** The nodes that run the HA services. */
export function serviceRows(sections: Sections, target: Named): { address: string; name: string }[] {
  const rows = rowsIn(sections.required('services'), target, [], line => {
    const [address = '', name = ''] = pairIn(line) ?? []
    return isIP(address) !== 0 && /^\w[\w.-]*$/.test(name) ? { address, name } : undefined
  })
  if (rows.length === 0) requireNoError(sections.lines)
  // The second word would be a state, not a name.
  const [twice] = rows.filter((row, index) => rows.findIndex(({ name }) => name === row.name) < index)
  if (twice) throw new Unreadable(`several nodes have ${quoted(twice.name)} in place of their name`)
  return rows
}

/** Consul's members. There are none if the node's own Consul does not respond. */
export function memberRows(lines: string[], target: Named): Member[] {
  const heading = lines.find(line => ['Address', 'Status'].every(word => columnOf(word, wordsOf(line)) >= 0))
  const rest = lines.filter(line => line !== heading)
  const members = rowsIn(rest, target, ['alive'], line => {
    const split = [cellsOf, wordsOf].find(cells => cells(line).length === cells(heading ?? '').length)
    const cell = (name: string): string | undefined => split?.(line)[columnOf(name, split(heading ?? ''))]
    const address = withoutPort(cell('Address') ?? '')
    const isAlive = stateIn(cell('Status') ?? '', ['alive'], notAlive)
    if (isAlive === undefined || isIP(address) === 0) return undefined
    return { name: cell('Node'), address, isAlive, build: cell('Build') }
  })
  if (heading !== undefined && members.length === 0) throw new Unreadable("the table of Consul's members is empty")
  return members
}

export function withoutPort(address: string): string {
  return isIP(address) === 0 ? address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') : address
}

export function isNode(word: string, { nodes }: Named): boolean {
  return isIP(word) !== 0 || nodes.some(({ name }) => name === word)
}

/** libvirt prints its errors in the node's language. */
export function isError(line: string): boolean {
  return namesError.test(line) || line.startsWith('错误')
}

export function addressesIn(text: string): string[] {
  return (text.match(/\d+(?:\.\d+){3}|[\da-f]*:[\da-f]*:[\da-f:]+/gi) ?? []).filter(word => isIP(word) !== 0)
}

/** Another line is skipped only beside rows, and if it has no node, no error and none of the `states`. */
function rowsIn<Row>(
  lines: string[],
  { nodes }: Named,
  states: readonly string[],
  read: (line: string) => Row | undefined,
): Row[] {
  const said = lines.filter(line => !complaint.test(line))
  const rows = said.flatMap(line => read(line) ?? [])
  const telling = [...states, ...nodes.map(({ name }) => name)].map(word => word.toLowerCase())
  const mayMatter = (line: string): boolean =>
    addressesIn(line).length > 0 || isError(line) || telling.some(word => hasWords(line.toLowerCase(), word))
  const unknown = said.find(line => read(line) === undefined && (rows.length === 0 || mayMatter(line)))
  if (unknown !== undefined) throw new Unreadable(`it does not understand the line ${quoted(unknown)}`)
  return rows
}

/** What is missing because of an error is not absent. */
export function requireNoError(lines: string[]): void {
  const error = lines.find(line => complaint.test(line) || noAnswerIn(line))
  if (error !== undefined) throw new Unreadable(`it shows the error ${quoted(error)}`)
}

/** `192.168.255.205 nfs-1`, or `172.20.14.215 : running`. */
function pairIn(line: string): string[] | undefined {
  return /^(\S+?)(?:\s*[:：=]\s+|\s+(?:[:：=|]|-+>?)\s*|[:：=](?=[^\s:]+$)|\s+)(\S.*?)[.,;!。]?$/.exec(line)?.slice(1)
}

/** Undefined if the word is neither. */
function stateIn(word: string, good: readonly string[], bad: string[]): boolean | undefined {
  if (good.some(known => isSame(word, known))) return true
  return bad.some(known => isSame(word, known)) ? false : undefined
}

const cellsOf = (line: string): string[] => line.split(/\s*[|\t]\s*|\s{2,}/)
const wordsOf = (line: string): string[] => line.split(/\s+/)

function columnOf(name: string, headings: string[]): number {
  const [place = -1, second] = headings.flatMap((heading, index) => (isSame(heading, name) ? index : []))
  return second === undefined ? place : -1
}
