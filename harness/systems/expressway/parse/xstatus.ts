// Parses `xStatus` output into nested blocks, keeping the console's names.
import { linesOf, NotUnderstood, quoted, trimmed, type Line } from '../../transcripts/transcript.ts'
import { valueOf } from './value.ts'

export interface XStatus {
  [name: string]: string | XStatus
}

type Block = Map<string, string | Block>

/**
 * Reads every block from `*s NAME: /` to `*s/end`, also of several commands. Throws NotUnderstood, also for a
 * transcript that was cut off in a block.
 */
export function parseXStatus(transcript: string): XStatus {
  const lines = linesOf(transcript)
  const status: Block = new Map()
  /** the blocks that the next line may belong to, the innermost last; none between two commands */
  let open: { indent: number; block: Block }[] = []
  for (const line of lines) {
    const { text } = line
    if (/^\s*\*s\/end\s*$/i.test(text)) open = []
    else if (/^\s*\*s\s/i.test(text)) {
      if (open.length > 0) throw new NotUnderstood(line.number, `${quoted(text.trim())} before *s/end`)
      const block = add(status, { number: line.number, text: text.replace(/\*s\s/i, '') })
      open = [{ indent: text.search(/\S/), block: block ?? new Map() }]
    } else if (text.trim() !== '' && (open.length > 0 || (status.size > 0 && /^\s/.test(text)))) {
      const indent = text.search(/\S/)
      while (indent <= (open.at(-1)?.indent ?? -1)) open.pop()
      const parent = open.at(-1)
      if (!parent) throw new NotUnderstood(line.number, `${quoted(text.trim())} is in no block, by its indentation`)
      const block = add(parent.block, line)
      if (block) open.push({ indent, block })
    }
  }
  if (open.length > 0) throw new NotUnderstood(lines.length, 'the transcript ends before *s/end')
  if (status.size === 0) throw new NotUnderstood(1, 'expected a line like `*s Alternates: /`: there is none')
  return asObject(status)
}

/** Returns the new block, or undefined if the line has a value. */
function add(parent: Block, line: Line): Block | undefined {
  const { number, text } = trimmed(line)
  const [, name, printed = '/'] = /^(\S.*?):(?:\s+(.+))?$/.exec(text) ?? []
  if (name === undefined) throw new NotUnderstood(number, `expected a name and a value, not ${quoted(text)}`)
  if (parent.has(name)) throw new NotUnderstood(number, `${quoted(name)} comes twice in its block`)
  const block = printed === '/' ? (new Map() as Block) : undefined
  parent.set(name, block ?? valueOf(printed, number))
  return block
}

function asObject(block: Block): XStatus {
  return Object.fromEntries(
    Array.from(block, ([name, value]) => [name, typeof value === 'string' ? value : asObject(value)]),
  )
}
